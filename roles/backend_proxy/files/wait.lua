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

-- A primary that lost power stays "up" for some seconds, until its checks have failed. A client that HAProxy is
-- connecting to it at that moment would be cut off, hence the probe.
local function accepts(server)
    local socket = core.tcp()
    socket:settimeout(PROBE_SECONDS)
    local connected = socket:connect(server:get_addr())
    socket:close()
    return connected
end

-- A late answer to the last check does not count against the only server that is up. An answer that rejects it does.
local function may_be_primary(server, alone)
    local status = server:get_stats().check_status or ""
    return status:find("L7OK") or alone and not (status:find("L7STS") or status:find("L7RSP"))
end

-- After a switchover the old primary is still "up" too, and soon runs again as a read-only standby. So connections pass only when
-- exactly one server can be the primary, and the others are marked down.
local function primary_accepts(txn)
    local up, candidates = {}, {}
    for name, server in pairs(core.backends.postgresql.servers) do
        if txn.f:srv_is_up("postgresql/" .. name) ~= 0 then
            table.insert(up, server)
        end
    end
    for _, server in ipairs(up) do
        if may_be_primary(server, #up == 1) and accepts(server) then
            table.insert(candidates, server)
        end
    end
    if #candidates ~= 1 then
        return false
    end
    for _, server in ipairs(up) do
        if server ~= candidates[1] then
            server:check_force_down()
        end
    end
    return true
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
