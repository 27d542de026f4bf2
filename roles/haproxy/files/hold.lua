-- Queues API requests while there is no database primary, and during a planned switchover, so that they
-- do not fail. HAProxy 3.0 cannot wait and check again by itself (3.2 has "http-request pause").
local STEP_MS = 100
local MOST_SECONDS = 30
local OUTAGE_SECONDS = tonumber(os.getenv("LANGFLOW_HA_DATABASE_WAIT_SECONDS"))
local MOST_WAITING = tonumber(os.getenv("LANGFLOW_HA_MAX_WAITING"))
local held_until = 0
-- True once no LangFlow was ready during this hold. The switchover is then over as soon as one is ready again.
local dipped = false
-- Weak keys: a request that HAProxy aborts while it waits drops out of the count.
local waiting = setmetatable({}, { __mode = "k" })

local function now()
    local time = core.now()
    return time.sec + time.usec / 1e6
end

local function in_switchover(txn)
    if now() >= held_until then
        return false
    end
    local ready = txn.f:nbsrv("langflow")
    dipped = dipped or ready == 0
    if dipped and ready > 0 then
        held_until = 0
    end
    return held_until > 0
end

-- A backend proxy must report the outage itself (L7STS, a wrong status). A balancer that only cannot reach the proxies must keep
-- serving.
local function no_primary(txn)
    if OUTAGE_SECONDS == 0 or txn.f:nbsrv("database") > 0 then
        return false
    end
    for _, server in pairs(core.backends.database.servers) do
        if (server:get_stats().check_status or ""):find("L7STS") then
            return true
        end
    end
    return false
end

-- Seconds since the last proxy lost its primary.
local function outage_age()
    return core.backends.database:get_stats().lastchg
end

local function too_many_waiting()
    local count = 0
    for _ in pairs(waiting) do
        count = count + 1
    end
    return count >= MOST_WAITING
end

core.register_action("wait_while_held", { "http-req" }, function(txn)
    local request = {}
    while true do
        local outage = no_primary(txn)
        if not outage and not in_switchover(txn) then
            break
        elseif (outage and outage_age() > OUTAGE_SECONDS) or (not waiting[request] and too_many_waiting()) then
            txn:set_var("txn.shed", true)
            break
        end
        waiting[request] = true
        txn:set_var("txn.held", true)
        core.msleep(STEP_MS)
    end
    waiting[request] = nil
end)

-- Registers an admin socket command whose effect expires, in case its caller never undoes it.
local function for_some_seconds(words, usage, act)
    core.register_cli(words, table.concat(words, " ") .. " SECONDS : " .. usage .. "; 0 ends it", function(applet, _, _, argument)
        local seconds = tonumber(argument)
        if seconds == nil or seconds < 0 or seconds > MOST_SECONDS then
            applet:send(table.concat(words, " ") .. " takes seconds, 0 to " .. MOST_SECONDS .. "\n")
            return
        end
        act(seconds, applet)
    end)
end

for_some_seconds({ "hold", "requests" }, "queue API requests for at most this many seconds", function(seconds)
    held_until = now() + seconds
    dipped = false
end)

-- Before the VIP leaves this balancer, every response closes its connection, so that the client's next request goes to the new
-- owner. HAProxy by itself does this only when it stops.
for_some_seconds({ "leave", "clients" }, "close connections after each response for this many seconds", function(seconds, applet)
    applet:set_var("proc.leaving_until", os.time() + math.ceil(seconds))
end)
