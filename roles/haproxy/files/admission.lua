-- Admission control: sets each server's maxconn from the lag of its LangFlow's event loop. HAProxy queues the requests
-- above that limit and sheds them after "timeout queue". The lag is the latency of /health. Unlike the latency of runs,
-- it does not depend on how long a flow waits for a model.
local STEP_MS = 200
local TARGET = tonumber(os.getenv("LANGFLOW_HA_TARGET_LAG_MS")) / 1000
local MOST = tonumber(os.getenv("LANGFLOW_HA_MAX_IN_FLIGHT"))

-- The API tolerates more lag than runs do, so runs are shed first.
--   burst: how many more requests an idle node accepts at once
--   busy:  with fewer requests than this, the lag is not worth a probe
local CLASSES = {
    { backends = { "langflow_runs", "langflow_runs_alive" }, target = TARGET, least = 2, burst = 16, busy = 2 },
    { backends = { "langflow", "langflow_alive" }, target = 2 * TARGET, least = 4, burst = 32, busy = 6 },
}
local PROBE_TIMEOUT = 5 * TARGET

local lags = {}

-- Pure. The limit stays close to the requests in flight, so it takes effect as soon as the lag rises.
local function next_limit(class, limit, in_flight, lag)
    if lag > 2 * class.target then
        limit = math.min(limit, in_flight) * 3 // 4
    elseif lag > class.target then
        limit = math.min(limit, in_flight + 1) - 1
    elseif lag > class.target / 4 then
        limit = math.max(limit, in_flight) + 1
    else
        limit = math.max(limit, in_flight) + class.burst // 4
    end
    return math.max(class.least, math.min(limit, in_flight + class.burst, MOST))
end

local function now()
    local time = core.now()
    return time.sec + time.usec / 1e6
end

local function probe(address)
    local began, socket = now(), core.tcp()
    socket:settimeout(PROBE_TIMEOUT)
    local answered = socket:connect(address)
        and socket:send("GET /health HTTP/1.1\r\nhost: langflow\r\nconnection: close\r\n\r\n")
        and socket:receive("*l")
    socket:close()
    return answered and now() - began or PROBE_TIMEOUT
end

-- A node's requests of one class: in flight, ever started, and in flight by backend.
local function count(class, name)
    local in_flight, started, by_backend = 0, 0, {}
    for _, backend in ipairs(class.backends) do
        local stats = core.backends[backend].servers[name]:get_stats()
        in_flight, started, by_backend[backend] = in_flight + stats.scur, started + stats.stot, stats.scur
    end
    return in_flight, started, by_backend
end

local function control(name, address)
    local limits, seen = {}, {}
    while true do
        local began = now()
        -- A balancer without traffic sends no probes.
        local busy = lags[name] > TARGET
        for _, class in ipairs(CLASSES) do
            local in_flight, started = count(class, name)
            busy = busy or math.max(in_flight, started - (seen[class] or 0)) >= class.busy
            seen[class] = started
        end
        lags[name] = busy and probe(address) or 0
        for _, class in ipairs(CLASSES) do
            local in_flight, _, by_backend = count(class, name)
            limits[class] = next_limit(class, limits[class] or class.burst, in_flight, lags[name])
            -- maxconn counts per backend, and 0 would mean no limit.
            for backend, own in pairs(by_backend) do
                local share = math.max(1, limits[class] - (in_flight - own))
                core.backends[backend].servers[name]:set_maxconn(tostring(share))
            end
        end
        core.msleep(math.max(10, STEP_MS - math.floor(1000 * (now() - began))))
    end
end

core.register_init(function()
    for name, server in pairs(core.backends.langflow.servers) do
        lags[name] = 0
        local address = server:get_addr()
        core.register_task(function() control(name, address) end)
    end
end)

-- For requests that are answered before their flow runs. They hold no slot meanwhile, so maxconn cannot limit them.
core.register_fetches("every_node_lags", function(txn)
    for name, lag in pairs(lags) do
        if lag <= 2 * TARGET and txn.f:srv_is_up("langflow_runs_alive/" .. name) ~= 0 then
            return false
        end
    end
    return true
end)
