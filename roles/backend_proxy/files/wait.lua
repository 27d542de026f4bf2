-- New connections to PostgreSQL wait here while there is no primary. LangFlow tests a pooled connection before each use
-- and reconnects, so a request that has reached LangFlow, or a flow that is running, pauses instead of failing.
-- A primary that is only busy keeps its sessions.
local STEP_MS = 50
local PROBE_SECONDS = 0.5
local WAIT_SECONDS = tonumber(os.getenv("LANGFLOW_HA_DATABASE_WAIT_SECONDS"))
local WATCH_MS, ANSWER_SECONDS = 500, 3
-- Half of Patroni's shortest lease.
local LATE_SECONDS = 10
-- The first message of PostgreSQL's protocol, which is answered without a login.
local SSL_REQUEST = string.pack(">I4I4", 8, 80877103)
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
    return status:find("L7OK")
        or alone and not (status:find("L7STS") or status:find("L7RSP") or status:find("PROCERR"))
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

-- The kernel accepts connections for a frozen PostgreSQL too.
local function answers(server)
    local socket = core.tcp()
    socket:settimeout(ANSWER_SECONDS)
    local answer = socket:connect(server:get_addr()) and socket:send(SSL_REQUEST) and socket:receive(1)
    socket:close()
    return answer
end

-- The name of the only server that is up, if its last check timed out.
local function late_primary()
    local up, late = 0, nil
    for name, server in pairs(core.backends.postgresql.servers) do
        local stats = server:get_stats()
        if stats.status:find("^UP") then
            up, late = up + 1, (stats.check_status or ""):find("TOUT") and name
        end
    end
    return up == 1 and late
end

-- Patroni competes with all of PostgreSQL's sessions for the CPU, so its checks time out under overload. Cutting the sessions
-- would fail every request in flight, and their reconnects would make the next checks late as well.
core.register_task(function()
    local late_since = nil
    while core.backends.postgresql do
        local name = late_primary()
        local server = name and core.backends.postgresql.servers[name]
        late_since = server and (late_since or now())
        -- A check may have ended during the probe.
        if server and now() < late_since + LATE_SECONDS and answers(server) and late_primary() == name then
            server:check_force_up()
        end
        core.msleep(WATCH_MS)
    end
end)
