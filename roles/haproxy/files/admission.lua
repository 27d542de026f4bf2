-- Admission control: sets each server's maxconn from the lag of its LangFlow's event loop or database, and bounds the queues.
-- The lag is the latency of a probe of /health (roles/langflow/files/langflow_health_checks.py).
-- Unlike the latency of runs, it does not depend on how long a flow waits for a model.
-- A busy node is probed less often, because each probe costs LangFlow some milliseconds of CPU time.
local STEP_MS, BUSY_STEP_MS = 250, 750
local TARGET = tonumber(os.getenv("LANGFLOW_HA_TARGET_LAG_MS")) / 1000
local MOST = tonumber(os.getenv("LANGFLOW_HA_MAX_IN_FLIGHT"))
local PROBE_TIMEOUT = 5 * TARGET
-- For this long after a high lag, a node counts as busy and its limits grow slowly.
local BUSY_SECONDS = 3
local CLUSTER_BUSY_SECONDS = 10
local STANDING_SECONDS = 1.5
local AVERAGE_SECONDS = 8
local SHORTEST_QUEUE, LONGEST_QUEUE = 6, 48
-- A node is starved once its limit for runs has been at the minimum for this share of the recent time, which takes about 10 s.
local STARVED_SHARE = 0.7
local STARVED_WAIT_SECONDS = 2

-- The API tolerates more lag than runs do, so runs are shed first.
--   burst:  how many more requests an idle node accepts at once
--   probed: with fewer requests than this, the lag is not worth a probe
local RUNS = { backends = { "langflow_runs", "langflow_runs_alive" }, target = TARGET, least = 2, burst = 16, probed = 2 }
local API = { backends = { "langflow", "langflow_alive" }, target = 4 * TARGET, least = 4, burst = 32, probed = 6 }
local CLASSES = { RUNS, API }

-- Keyed by the suffix of a pool's backends, which is "" on a site without pools. A tenant counts as a pool.
-- Each of a pool's nodes has the last lag, the end of the busy period, and three moving averages: the runs in flight
-- while it does not lag, the runs started per second, and the share of time at the minimum limit.
local pools = {}

local function pool_of(txn)
    local tenant, pool = txn:get_var("txn.tenant"), txn:get_var("txn.pool")
    return pools[tenant and "." .. tenant or pool and "_" .. pool or ""]
end

-- The limit stays close to the requests in flight, so it takes effect as soon as the lag rises.
local function next_limit(class, limit, in_flight, lag, busy)
    if lag > class.target then
        limit = math.min(limit, in_flight + 1) - 1
    elseif not busy then
        limit = math.max(limit, in_flight) + class.burst // 4
    elseif lag < class.target / 2 then
        limit = math.max(limit, in_flight + class.burst // 8)
    end
    return math.max(class.least, math.min(limit, in_flight + class.burst, MOST))
end

-- A queue as long as the runs in flight makes a run wait about as long as a run takes (Little's law). Quick flows are therefore
-- shed early, and flows that wait for a model anyway may queue longer.
-- On starved nodes, even the shortest queue takes so long that clients give up, and their runs then waste the CPU that is left.
local function longest_queue(average_runs, runs_per_second, starved)
    local length = math.max(SHORTEST_QUEUE, math.min(average_runs, LONGEST_QUEUE))
    return starved and math.max(1, math.min(length, runs_per_second * STARVED_WAIT_SECONDS // 1)) or length
end

-- A burst of flows that wait for a model also brings the limit down, but such a node has held more runs without lagging.
local function is_starved(node)
    return node.at_minimum > STARVED_SHARE and node.runs <= RUNS.least + 1
end

local function moving_average(average, value, seconds)
    return average + (value - average) * math.min(1, seconds / AVERAGE_SECONDS)
end

local function now()
    local time = core.now()
    return time.sec + time.usec / 1e6
end

local function probe(address)
    local began, socket = now(), core.tcp()
    socket:settimeout(PROBE_TIMEOUT)
    local answered = socket:connect(address)
        and socket:send("GET /health HTTP/1.1\r\nhost: langflow\r\ncache-control: no-cache\r\nconnection: close\r\n\r\n")
        and socket:receive("*l")
    socket:close()
    return answered and now() - began or PROBE_TIMEOUT
end

-- A node's requests by class: in flight, ever started, and in flight by backend.
local function count(pool, name)
    local counts = {}
    for _, class in ipairs(CLASSES) do
        local own = { in_flight = 0, started = 0, by_backend = {} }
        for _, kind in ipairs(class.backends) do
            local backend = kind .. pool.suffix
            local stats = core.backends[backend].servers[name]:get_stats()
            own.in_flight, own.started = own.in_flight + stats.scur, own.started + stats.stot
            own.by_backend[backend] = stats.scur
        end
        counts[class] = own
    end
    return counts
end

-- A balancer without traffic sends no probes.
local function worth_a_probe(before, counts, busy)
    for class, own in pairs(counts) do
        local requests = math.max(own.in_flight, own.started - before[class].started)
        if requests >= (busy and 1 or class.probed) then
            return true
        end
    end
    return false
end

local function control(pool, name, address)
    local node, limits, counts = pool.nodes[name], {}, count(pool, name)
    while true do
        local began, before = now(), counts
        counts, node.lag = count(pool, name), 0
        if worth_a_probe(before, counts, began < node.busy_until) then
            node.lag = probe(address)
            counts = count(pool, name)
        end
        if node.lag > TARGET then
            node.busy_until = now() + BUSY_SECONDS
        end
        local busy = now() < node.busy_until
        for class, own in pairs(counts) do
            limits[class] = next_limit(class, limits[class] or class.burst, own.in_flight, node.lag, busy)
            -- maxconn counts per backend, and 0 would mean no limit.
            for backend, in_flight in pairs(own.by_backend) do
                local share = math.max(1, limits[class] - (own.in_flight - in_flight))
                core.backends[backend].servers[name]:set_maxconn(tostring(share))
            end
        end
        core.msleep(math.max(10, (busy and BUSY_STEP_MS or STEP_MS) - math.floor(1000 * (now() - began))))
        local seconds = now() - began
        -- Runs that pile up in a lagging node must not lengthen the queue as well.
        if node.lag <= TARGET then
            node.runs = moving_average(node.runs, counts[RUNS].in_flight, seconds)
        end
        -- "clear counters all" resets the count.
        node.rate = moving_average(node.rate, math.max(0, counts[RUNS].started - before[RUNS].started) / seconds, seconds)
        node.at_minimum = moving_average(node.at_minimum, busy and limits[RUNS] == RUNS.least and 1 or 0, seconds)
    end
end

local function add_pool(suffix)
    local pool = { suffix = suffix, nodes = {}, busy_until = 0, api_queue_empty_at = 0 }
    pools[suffix] = pool
    for name, server in pairs(core.backends["langflow" .. suffix].servers) do
        local address = server:get_addr()
        pool.nodes[name] = { lag = 0, busy_until = 0, runs = 0, rate = 0, at_minimum = 0 }
        core.register_task(function() control(pool, name, address) end)
    end
end

core.register_init(function()
    for backend in pairs(core.backends) do
        local suffix = backend:match("^langflow_shed([_.]%w+)$")
        if suffix then
            add_pool(suffix)
        end
    end
    if not pools._editor and not pools._runner then
        add_pool("")
    end
end)

-- The share of the pool's live nodes for which a condition holds.
local function share_of_nodes(txn, holds)
    local pool, live, matching = pool_of(txn), 0, 0
    for name, node in pairs(pool.nodes) do
        if txn.f:srv_is_up("langflow_runs_alive" .. pool.suffix .. "/" .. name) ~= 0 then
            live, matching = live + 1, matching + (holds(node) and 1 or 0)
        end
    end
    return matching / math.max(1, live)
end

local function queued(txn, class)
    local total = 0
    for _, backend in ipairs(class.backends) do
        total = total + txn.f:queue(backend .. pool_of(txn).suffix)
    end
    return total
end

-- Requests that waited for a database failover (hold.lua) are released together. Their number is already bounded, and the
-- queues that they find are no sign of overload.
local function was_held(txn)
    return txn:get_var("txn.held") ~= nil
end

-- A burst may queue, but a queue that does not empty only makes every request late (as in CoDel).
local function api_queue_stands(txn)
    if queued(txn, API) == 0 or was_held(txn) then
        pool_of(txn).api_queue_empty_at = now()
    end
    return now() - pool_of(txn).api_queue_empty_at > STANDING_SECONDS
end

-- While most nodes are busy, their readiness checks time out in turn and say nothing about their health.
core.register_fetches("most_nodes_busy", function(txn)
    if share_of_nodes(txn, function(node) return now() < node.busy_until end) > 0.5 then
        pool_of(txn).busy_until = now() + CLUSTER_BUSY_SECONDS
    end
    return now() < pool_of(txn).busy_until
end)

-- For requests that are answered before their flow runs. They hold no slot meanwhile, so maxconn cannot limit them.
core.register_fetches("all_nodes_overloaded", function(txn)
    return share_of_nodes(txn, function(node) return node.lag > 2 * TARGET end) == 1
end)

core.register_fetches("api_queue_is_full", function(txn)
    return api_queue_stands(txn) and queued(txn, API) >= SHORTEST_QUEUE
end)

core.register_fetches("run_queue_is_full", function(txn)
    local average, rate = 0, 0
    for _, node in pairs(pool_of(txn).nodes) do
        average, rate = average + node.runs, rate + node.rate
    end
    local starved = share_of_nodes(txn, is_starved) > 0.5
    return api_queue_stands(txn) or not was_held(txn) and queued(txn, RUNS) >= longest_queue(average, rate, starved)
end)
