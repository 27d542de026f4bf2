-- Admission control: sets each server's maxconn from the lag of its LangFlow's event loop or database, and bounds the queues.
-- The lag is the latency of a probe of /health (langflow_ha/inside/web/health_checks.py).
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
-- A burst is what arrives within BURST_SECONDS of an empty queue, if no run was shed for CALM_SECONDS. Lag cannot tell
-- a burst from overload, because a burst causes lag too. Three times the capacity adds a wait of twice BURST_SECONDS,
-- once, on any hardware.
local BURST_QUEUE, BURST_SECONDS, CALM_SECONDS = 200, 3, 10
local HANDSHAKE_SECONDS = 10
-- Storing a background run costs CPU time too. This many are accepted while most nodes lag.
local BACKGROUND_BURST = 1000
-- A node that has answered nothing for this long may be frozen. Its readiness checks take as long to fail.
local SILENT_SECONDS = 3
-- After this long without a request, a pool's statistics are no longer read.
local IDLE_SECONDS = 5
-- A node is starved once its limit for runs has been at the minimum for this share of the recent time, which takes about 10 s.
local STARVED_SHARE = 0.7
local STARVED_WAIT_SECONDS = 2

-- The API tolerates more lag than runs do, so runs are shed first.
--   burst:  how many more requests an idle node accepts at once
--   probed: with fewer requests than this, the lag is not worth a probe
local RUNS = { backends = { "langflow_runs", "langflow_runs_alive" }, target = TARGET, least = 2, burst = 16, probed = 2 }
local API = {
    backends = { "langflow", "langflow_alive", "langflow_weighted" },
    target = 4 * TARGET, least = 4, burst = 32, probed = 6,
}
-- Webhooks and background runs, which their request only stores. The minimum keeps them flowing while their runs cause
-- lag.
local SUBMISSIONS = {
    backends = { "langflow_runs_submit", "langflow_runs_submit_alive" },
    target = TARGET, least = 8, burst = 8, probed = 2,
}
local CLASSES = { RUNS, API, SUBMISSIONS }
-- The backends with the health checks. A tenant has its own, and pools share those without a suffix.
local READY, ALIVE = "langflow", "langflow_alive"

-- Keyed by the suffix of a pool's backends, which is "" on a site without pools. A tenant counts as a pool.
-- Each of a pool's nodes has the last lag, the end of the busy period, and three moving averages: the runs in flight
-- while it does not lag, the runs started per second, and the share of time at the minimum limit.
local pools = {}

local function now()
    local time = core.now()
    return time.sec + time.usec / 1e6
end

local function pool_of(txn)
    local tenant, name = txn:get_var("txn.tenant"), txn:get_var("txn.pool")
    local pool = pools[tenant and "." .. tenant or name and "_" .. name or ""]
    pool.used_at = now()
    return pool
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
-- The same holds for a slow node that serves alone, because SHORTEST_QUEUE is sized for three.
local function longest_queue(average_runs, runs_per_second, starved, alone)
    local start_soon = runs_per_second * STARVED_WAIT_SECONDS // 1
    local shortest = alone and math.max(RUNS.least, math.min(start_soon, SHORTEST_QUEUE)) or SHORTEST_QUEUE
    local length = math.max(shortest, math.min(average_runs, LONGEST_QUEUE))
    return starved and math.max(1, math.min(length, start_soon)) or length
end

-- A burst of flows that wait for a model also brings the limit down, but such a node has held more runs without lagging.
local function is_starved(node)
    return node.at_minimum > STARVED_SHARE and node.runs <= RUNS.least + 1
end

local function moving_average(average, value, seconds)
    return average + (value - average) * math.min(1, seconds / AVERAGE_SECONDS)
end

local function probe(node)
    local began, socket = now(), core.tcp()
    socket:settimeout(PROBE_TIMEOUT)
    -- This verifies no certificate, but sends no secret either. Port 0 means the port in the address.
    local connected = socket:connect_ssl(node.address, 0)
    local answered = connected
        and socket:send("GET /health HTTP/1.1\r\nhost: langflow\r\ncache-control: no-cache\r\nconnection: close\r\n\r\n")
        and socket:receive("*l")
    socket:close()
    node.lag = answered and now() - began or PROBE_TIMEOUT
    node.answered_at = answered and now() or connected and node.answered_at or 0
end

-- The names of a class's backends. During an upgrade, this script can meet a configuration that lacks some.
local function backends_of(class, suffix)
    local names = {}
    for _, kind in ipairs(class.backends) do
        names[#names + 1] = core.backends[kind .. suffix] and kind .. suffix or nil
    end
    return names
end

-- A node's requests by class: in flight, ever started, ever answered, and in flight by backend.
local function count(pool, name)
    local counts = {}
    for _, class in ipairs(CLASSES) do
        local own = { in_flight = 0, started = 0, answered = 0, by_backend = {} }
        for _, backend in ipairs(pool.backends[class]) do
            local stats = core.backends[backend].servers[name]:get_stats()
            own.in_flight, own.started = own.in_flight + stats.scur, own.started + stats.stot
            own.answered = own.answered + stats.hrsp_2xx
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

local function control(pool, name)
    local node, limits, counts = pool.nodes[name], {}, count(pool, name)
    while true do
        local began, before = now(), counts
        counts = count(pool, name)
        if worth_a_probe(before, counts, began < node.busy_until) then
            probe(node)
            counts = count(pool, name)
        else
            node.lag = 0
        end
        if node.lag > TARGET then
            node.busy_until = now() + BUSY_SECONDS
        end
        local busy = now() < node.busy_until
        for class, own in pairs(counts) do
            if own.answered > before[class].answered then
                node.answered_at = now()
            end
            if own.in_flight > 0 or busy then
                pool.used_at = now()
            end
            limits[class] = next_limit(class, limits[class] or class.burst, own.in_flight, node.lag, busy)
            -- maxconn counts per backend, and 0 would mean no limit.
            for backend, in_flight in pairs(own.by_backend) do
                local share = math.max(1, limits[class] - (own.in_flight - in_flight))
                core.backends[backend].servers[name]:set_maxconn(tostring(share))
            end
        end
        core.msleep(math.max(10, (busy and BUSY_STEP_MS or STEP_MS) - math.floor(1000 * (now() - began))))
        while now() > pool.used_at + IDLE_SECONDS do
            core.msleep(STEP_MS)
        end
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

-- If only one of a pool's nodes serves, their names in the order of preference. The setting has entries
-- SUFFIX=NAME,NAME.
local function standby_order(suffix)
    local order = {}
    for owner, names in (os.getenv("LANGFLOW_HA_STANDBY_ORDER") or ""):gmatch("(%S*)=(%S+)") do
        for name in (owner == suffix and names or ""):gmatch("[^,]+") do
            order[#order + 1] = name
        end
    end
    return order
end

local function add_pool(suffix)
    local pool = {
        suffix = suffix, nodes = {}, backends = {}, standby_order = standby_order(suffix), used_at = now(),
        busy_until = 0, api_queue_empty_at = 0, burst_until = 0, shed_at = 0, background_runs = 0, background_at = 0,
    }
    pools[suffix] = pool
    for _, class in ipairs(CLASSES) do
        pool.backends[class] = backends_of(class, suffix)
    end
    for name, server in pairs(core.backends["langflow" .. suffix].servers) do
        pool.nodes[name] = {
            name = name, address = server:get_addr(), checked_suffix = suffix:match("^%..+") or "",
            lag = 0, busy_until = 0, answered_at = 0, runs = 0, rate = 0, at_minimum = 0,
        }
        core.register_task(function() control(pool, name) end)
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

-- srv_is_up ignores the checks that a server only tracks, so in langflow_sticky it shows just a drain.
-- HAProxy overwrites the slash in the string that it is given, so each fetch needs a new one.
local function is_usable(txn, node, checks)
    local server = node.checked_suffix .. "/" .. node.name
    return txn.f:srv_is_up(checks .. server) ~= 0 and txn.f:srv_is_up("langflow_sticky" .. server) ~= 0
        and txn.f:srv_uweight(READY .. server) > 0
end

local function is_busy(node)
    return now() < node.busy_until
end

-- The first node in the standby order that is READY or ALIVE.
local function first_node(txn, checks)
    local pool = pool_of(txn)
    for _, name in ipairs(pool.standby_order) do
        if is_usable(txn, pool.nodes[name], checks) then
            return pool.nodes[name]
        end
    end
end

-- An active node that is only busy keeps its traffic, because no standby knows its builds. A silent one fails over as
-- usual.
local function busy_active_node(txn)
    local node = first_node(txn, ALIVE)
    return node and is_busy(node) and now() < node.answered_at + SILENT_SECONDS and node
end

-- The share of the nodes that get requests for which a condition holds. Standbys get none.
local function share_of_nodes(txn, holds)
    local active = busy_active_node(txn) or first_node(txn, READY) or first_node(txn, ALIVE)
    local live, matching = 0, 0
    for _, node in pairs(active and { active } or pool_of(txn).nodes) do
        if is_usable(txn, node, ALIVE) then
            live, matching = live + 1, matching + (holds(node) and 1 or 0)
        end
    end
    return matching / math.max(1, live)
end

local function queued(txn, class)
    local total = 0
    for _, backend in ipairs(pool_of(txn).backends[class]) do
        total = total + txn.f:queue(backend)
    end
    return total
end

local function executing(txn)
    local pool, total = pool_of(txn), 0
    for _, backend in ipairs(pool.backends[RUNS]) do
        for name in pairs(pool.nodes) do
            total = total + txn.f:srv_conn(backend .. "/" .. name)
        end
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
    local pool = pool_of(txn)
    if #pool.standby_order > 0 then
        return busy_active_node(txn) and true or false
    elseif share_of_nodes(txn, is_busy) > 0.5 then
        pool.busy_until = now() + CLUSTER_BUSY_SECONDS
    end
    return now() < pool.busy_until
end)

core.register_fetches("active_node_misses_checks", function(txn)
    local node = busy_active_node(txn)
    return node and not is_usable(txn, node, READY) or false
end)

-- Whether the backends of the ready nodes and of the live nodes would choose among the same ones.
core.register_fetches("live_nodes_are_ready", function(txn)
    local active = first_node(txn, ALIVE)
    if active then
        return active == first_node(txn, READY)
    end
    for _, node in pairs(pool_of(txn).nodes) do
        if is_usable(txn, node, READY) ~= is_usable(txn, node, ALIVE) then
            return false
        end
    end
    return true
end)

-- For builds, which are answered before their flow runs. They hold no slot meanwhile, so maxconn cannot limit them.
core.register_fetches("all_nodes_overloaded", function(txn)
    return share_of_nodes(txn, function(node) return node.lag > 2 * TARGET end) == 1
end)

core.register_fetches("api_queue_is_full", function(txn)
    return api_queue_stands(txn) and queued(txn, API) >= SHORTEST_QUEUE
end)

core.register_fetches("submission_queue_is_full", function(txn)
    return not was_held(txn) and queued(txn, SUBMISSIONS) >= BURST_QUEUE
end)

-- Counts the background runs that meet busy nodes. The count starts again when none has for CALM_SECONDS.
core.register_fetches("too_many_background_runs", function(txn)
    local pool = pool_of(txn)
    if share_of_nodes(txn, is_busy) <= 0.5 then
        return false
    end
    pool.background_runs = now() < pool.background_at + CALM_SECONDS and pool.background_runs + 1 or 1
    pool.background_at = now()
    return pool.background_runs > BACKGROUND_BURST
end)

-- On a busy client or balancer, the TLS handshakes of a burst take seconds. A connection's first request therefore
-- counts from when the connection was opened.
local function arrived_at(txn)
    local first = txn.f:fc_http_major() == 1 and txn.f:http_first_req() ~= 0
    local opened_ms = first and txn:get_var("sess.opened_ms")
    -- Only the age carries over: now() falls behind the system clock with every stall or clock step.
    local age = opened_ms and (txn.f:date(0, "ms") - opened_ms) / 1000 or 0
    return now() - math.max(0, math.min(age, HANDSHAKE_SECONDS))
end

core.register_fetches("run_queue_is_full", function(txn)
    local pool, waiting, average, rate = pool_of(txn), queued(txn, RUNS), 0, 0
    for _, node in pairs(pool.nodes) do
        average, rate = average + node.runs, rate + node.rate
    end
    local starved = share_of_nodes(txn, is_starved) > 0.5
    local calm, alone = not starved and now() > pool.shed_at + CALM_SECONDS, #pool.standby_order > 0
    if waiting == 0 and calm then
        pool.burst_until = now() + BURST_SECONDS
    end
    -- A single node still starts a burst when its first clients come back, and lags too much for the average to follow.
    if alone and calm then
        average = math.max(average, executing(txn))
    end
    local in_burst = arrived_at(txn) < pool.burst_until
    local longest = in_burst and BURST_QUEUE or longest_queue(average, rate, starved, alone)
    local full = api_queue_stands(txn) or not was_held(txn) and waiting >= longest
    if full then
        pool.shed_at, pool.burst_until = now(), in_burst and 0 or pool.burst_until
    end
    return full
end)
