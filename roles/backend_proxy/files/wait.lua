-- New connections to PostgreSQL wait here while there is no primary. LangFlow tests a pooled connection before each use
-- and reconnects, so a request that has reached LangFlow, or a flow that is running, pauses instead of failing.
local STEP_MS = 50
local PROBE_SECONDS = 0.5
local WAIT_SECONDS = tonumber(os.getenv("LANGFLOW_HA_DATABASE_WAIT_SECONDS"))
local outage_began = nil

local function now()
    local time = core.now()
    return time.sec + time.usec / 1e6
end

-- An old primary stays "up" until three checks have failed, and by then it may run again as a read-only standby. So while several
-- servers are up, wait until only one has passed its last check, and mark the others down.
local function primary(txn)
    local up, passed = {}, {}
    for name, server in pairs(core.backends.postgresql.servers) do
        if txn.f:srv_is_up("postgresql/" .. name) ~= 0 then
            table.insert(up, server)
        end
    end
    if #up < 2 then
        return up[1]
    end
    for _, server in ipairs(up) do
        if (server:get_stats().check_status or ""):find("L7OK") then
            table.insert(passed, server)
        end
    end
    if #passed ~= 1 then
        return nil
    end
    for _, server in ipairs(up) do
        if server ~= passed[1] then
            server:check_force_down()
        end
    end
    return passed[1]
end

-- A primary that lost power stays "up" for some seconds. A client that HAProxy is connecting to it at that moment would be cut
-- off, hence the probe.
local function primary_accepts(txn)
    local server = primary(txn)
    if not server then
        return false
    end
    local socket = core.tcp()
    socket:settimeout(PROBE_SECONDS)
    local connected = socket:connect(server:get_addr())
    socket:close()
    return connected
end

core.register_action("wait_for_primary", { "tcp-req" }, function(txn)
    while not primary_accepts(txn) do
        outage_began = outage_began or now()
        -- The wait is bounded for the outage as a whole: after it, clients fail at once.
        if now() >= outage_began + WAIT_SECONDS then
            return
        end
        core.msleep(STEP_MS)
    end
    outage_began = nil
end)
