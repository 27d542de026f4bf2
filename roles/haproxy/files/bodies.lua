-- Limits on request bodies. LangFlow reads a whole body into memory before it checks the login, and HAProxy's own rules
-- see only the announced length and the first buffer.
local function setting(name)
    return tonumber(os.getenv("LANGFLOW_HA_" .. name))
end

local MAX_BYTES = setting("MAX_BODY_BYTES")
local SMALL_BYTES = setting("SMALL_BODY_BYTES")
local LARGE_TOTAL_BYTES = setting("LARGE_BODIES_BYTES")
local MIN_RATE = setting("MIN_BODY_RATE")
local MAX_SILENCE = setting("BODY_SILENCE_SECONDS")
local MAX_SENDING = setting("BODIES_PER_ADDRESS")
local MAX_WAIT = setting("BODY_WAIT_SECONDS")
local INNER_PORT = setting("INNER_PORT")
local MAX_LOGIN_CHECKS = 32
local MAX_REFUSAL_BYTES = 4096
local LOGIN_CHECK_SECONDS = 10
local TOKEN_HEADERS = { authorization = true, cookie = true }
local NOT_FORWARDED = {
    connection = true, expect = true, upgrade = true,
    ["accept-encoding"] = true, ["content-length"] = true, ["transfer-encoding"] = true,
    ["x-langflow-name"] = true, ["x-langflow-address"] = true, ["x-langflow-port"] = true,
}

-- Weak keys: an entry cannot outlive its request, even if HAProxy never calls end_analyze.
local bodies = setmetatable({}, { __mode = "k" })
local login_checks = setmetatable({}, { __mode = "k" })

local function now()
    local time = core.now()
    return time.sec + time.usec / 1e6
end

local function sum(entries, weight)
    local total = 0
    for entry in pairs(entries) do
        total = total + weight(entry)
    end
    return total
end

-- A filter can only fail a request with "400 Bad request" (its own reply would be cut off). haproxy.cfg rewrites that response
-- from these variables.
local function refuse(txn, status, detail)
    txn:set_var("txn.refusal", status)
    txn:set_var("txn.refusal_detail", detail)
    return act.INVALID
end

-- The headers that name a random LangFlow of the request's tenant or pool that is ready, or else one that is alive.
local function some_langflow(txn)
    local tenant, pool = txn:get_var("txn.tenant"), txn:get_var("txn.pool")
    local suffix = tenant and "." .. tenant or pool and "_" .. pool or ""
    for _, backend in ipairs({ "langflow_runs" .. suffix, "langflow_runs_alive" .. suffix }) do
        local up = {}
        for name, server in pairs(core.backends[backend].servers) do
            -- Not srv_is_up, which ignores the checks that a server only tracks.
            local status = server:get_stats().status
            if not status:find("^DOWN") and not status:find("^MAINT") then
                local address, port = server:get_addr():match("^%[?(.-)%]?:(%d+)$")
                up[#up + 1] = ("x-langflow-name: %s\r\nx-langflow-address: %s\r\nx-langflow-port: %s\r\n"):format(name, address, port)
            end
        end
        if #up > 0 then
            return up[math.random(#up)]
        end
    end
end

-- LangFlow's HTTP status for the request's credentials, or nil if it does not answer or cannot check them.
local function whoami(txn, left_out)
    local lines = { "GET /api/v1/users/whoami?" .. (txn.f:query() or "") .. " HTTP/1.1", "connection: close" }
    for name, values in pairs(txn.http:req_get_headers()) do
        for _, value in pairs((NOT_FORWARDED[name] or left_out[name]) and {} or values) do
            lines[#lines + 1] = name .. ": " .. value
        end
    end
    -- Without a LangFlow's name, the frontend inner asks the other site. If only the writing site checked, its refusal could be
    -- lost when it closes the connection during the upload.
    local target, socket = txn:get_var("txn.forwarded") and "" or some_langflow(txn), core.tcp()
    socket:settimeout(LOGIN_CHECK_SECONDS)
    local line = target and socket:connect("127.0.0.1", INNER_PORT) and socket:send(table.concat(lines, "\r\n") .. "\r\n" .. target .. "\r\n")
        and socket:receive("*l")
    local status = line and tonumber(line:match("^HTTP/1%.%d (%d+)"))
    local refusal = (status == 401 or status == 403) and socket:receive(MAX_REFUSAL_BYTES) or ""
    socket:close()
    -- The balancer answers 503 for a LangFlow that it cannot reach. The texts mean that the database has failed.
    if status and status >= 502 or refusal:find('"Token authentication failed"') or refusal:find('"API key authentication failed"') then
        return nil
    end
    return status
end

local function login_status(txn)
    local status = whoami(txn, {}) or whoami(txn, {})
    local has_key = txn.sf:req_fhdr("x-api-key") ~= "" or txn.sf:url_param("x-api-key") ~= ""
    if status == 401 and has_key then
        -- OpenAI's clients add a dummy token. Their route ignores it, but whoami then does not try the key.
        status = whoami(txn, TOKEN_HEADERS) or whoami(txn, TOKEN_HEADERS)
        return status == 403 and 401 or status
    elseif status == 403 and not has_key and txn.sf:req_cook("refresh_token_lf") ~= "" then
        -- A browser drops the login cookie when its token expires.
        return 401
    end
    return status
end

-- Waits until fewer than `limit` of the entries have this value in `field`. Returns false if that takes too long.
local function wait_for_room(entries, field, value, limit)
    local deadline = now() + MAX_WAIT
    while sum(entries, function(entry) return entry[field] == value and 1 or 0 end) >= limit do
        if now() >= deadline then
            return false
        end
        core.msleep(math.random(50, 150))
    end
    return true
end

-- Runs for bodies that are, or may become, larger than SMALL_BYTES.
core.register_action("check_login", { "http-req" }, function(txn)
    local check, status = { tenant = txn:get_var("txn.tenant") }, nil
    if wait_for_room(login_checks, "tenant", check.tenant, MAX_LOGIN_CHECKS) then
        login_checks[check] = true
        status = login_status(txn)
        login_checks[check] = nil
    end
    if status == 200 then
        txn:set_var("txn.logged_in", true)
    elseif status ~= 401 and status ~= 403 then
        return refuse(txn, 503, "LangFlow is busy or not available right now. Try again in a few seconds.")
    elseif status == 401 and (txn:get_var("txn.body_length") or 0) > SMALL_BYTES then
        -- A browser renews an expired token only after a 401.
        return refuse(txn, 401, "Could not validate credentials")
    end
end)

-- A body stays unfinished while its request is queued, so a burst would exceed MAX_SENDING. The filter cannot wait.
core.register_action("wait_to_send", { "http-req" }, function(txn)
    wait_for_room(bodies, "sender", txn.f:src(), MAX_SENDING)
end)

local Body = { id = "LangFlow body limits", flags = filter.FLT_CFG_FL_HTX }
Body.__index = Body

function Body:new()
    return setmetatable({ received = 0 }, Body)
end

-- Returns status and detail when the body, at `bytes`, is past a limit.
function Body:resize(bytes)
    if bytes > MAX_BYTES then
        return 413, "The request body is larger than " .. MAX_BYTES .. " bytes."
    elseif bytes <= SMALL_BYTES then
        return
    elseif not self.logged_in then
        return 413, "A request body larger than " .. SMALL_BYTES .. " bytes needs a login or an API key."
    elseif not self.large or bytes > self.large then
        -- Reserve in steps, so that a body of unknown length does not recompute the total for every buffer.
        self.large = math.min(bytes + (self.announced and 0 or SMALL_BYTES), MAX_BYTES)
        if sum(bodies, function(body) return body.large or 0 end) > LARGE_TOTAL_BYTES then
            return 429, "Too many large uploads at once. Try again in a few seconds."
        end
    end
end

function Body:stop(txn, status, detail)
    bodies[self] = nil
    refuse(txn, status, detail)
    return filter.ERROR
end

-- http_payload cannot fail a request, but http_end can. HAProxy calls it in the same pass, before anything more is sent,
-- so LangFlow sees a broken connection and never a shortened body.
function Body:interrupt(txn, message, status, detail)
    self.result = self:stop(txn, status, detail)
    message:set_eom()
    return message:input()
end

function Body:http_end()
    return self.result or filter.CONTINUE
end

function Body:http_headers(txn, message)
    if message:is_resp() then
        -- What follows a protocol switch is a WebSocket, not a body.
        if txn.f:status() == 101 then
            filter.unregister_data_filter(self, txn.req)
            bodies[self] = nil
        end
        return
    end
    -- A body that has arrived whole can still be past a limit that is lower than the buffer's size.
    if message:eom() and txn:get_var("txn.large_bodies") ~= 1 then
        return
    end
    self.announced, self.logged_in = txn:get_var("txn.body_length"), txn:get_var("txn.logged_in")
    self.sender = not message:eom() and not txn:get_var("txn.unlimited") and txn.f:src() or nil
    self.seconds_left = MAX_SILENCE
    bodies[self] = true
    if self.sender and sum(bodies, function(body) return body.sender == self.sender and 1 or 0 end) > MAX_SENDING then
        return self:stop(txn, 429, "Too many uploads from your address at once. Try again in a few seconds.")
    end
    local status, detail = self:resize(self.announced or 0)
    if status then
        return self:stop(txn, status, detail)
    end
    filter.register_data_filter(self, message.channel)
end

-- "timeout client" handles a client that stalls. Do not use filter.wake_time for that: HAProxy never clears the timer, and if it
-- expires after the body's end, HAProxy spins until its watchdog kills it.
function Body:http_payload(txn, message)
    local arrived = message:input()
    self.received = self.received + arrived
    -- HAProxy counts the end of a chunked body as one more byte.
    local status, detail = self:resize(self.announced or self.received - 1)
    if status then
        return self:interrupt(txn, message, status, detail)
    end
    -- Each byte earns time at the minimum rate, up to MAX_SILENCE.
    local waited = self.reading_since and now() - self.reading_since or 0
    self.seconds_left = math.min(self.seconds_left - waited + arrived / MIN_RATE, MAX_SILENCE)
    -- HAProxy may stop reading while it has unsent data: in a queue, between attempts to connect, and if LangFlow reads slowly.
    -- That time is not the sender's. This function is called again as soon as all has been sent.
    self.reading_since = arrived + message:output() == 0 and now() or nil
    if message:eom() then
        self.sender = nil
    elseif self.seconds_left <= 0 then
        return self:interrupt(txn, message, 408, "The request did not arrive in time.")
    end
    return arrived
end

-- LangFlow holds a body until it has answered.
function Body:end_analyze(_, channel)
    if channel:is_resp() then
        bodies[self] = nil
    end
end

core.register_filter("body_limits", Body, function(class) return class end)
