-- Exchanges a browser's session cookie for the provider's ID token by asking oauth2-proxy. The request itself never passes
-- through oauth2-proxy, so streams, queues and body limits are the same as for every other client.
local PORT = tonumber(os.getenv("LANGFLOW_HA_SSO_PORT"))
local ANSWER_SECONDS = 10
local RENEWAL_KEPT_SECONDS = 30
local SIGNED_OUT = "__Host-langflow_signed_out=1"

-- Keyed by session cookie: pending requests to oauth2-proxy, and recent renewals. Some providers end a session when a refresh token is used twice,
-- so all requests with the same cookie must share one renewal.
local questions = {}

local function now()
    return core.now().sec
end

-- Returns the session's cookies and the other cookies. oauth2-proxy splits a long session into numbered cookies.
local function split_cookies(txn)
    local session, others = {}, {}
    for _, header in pairs(txn.http:req_get_headers()["cookie"] or {}) do
        for cookie in header:gmatch("[^; ][^;]*") do
            table.insert(cookie:match("^__Host%-langflow_sso[_%d]*=") and session or others, cookie)
        end
    end
    return table.concat(session, "; "), table.concat(others, "; ")
end

-- Returns nil unless the answer is complete.
local function read_answer(socket)
    local answer = { status = tonumber((socket:receive("*l") or ""):match("^HTTP/1%.%d (%d+)")), cookies = {} }
    while answer.status do
        local line = socket:receive("*l")
        if not line or line == "" then
            return line and answer
        end
        answer.token = line:match("^Authorization: (.+)") or answer.token
        answer.cookies[#answer.cookies + 1] = line:match("^Set%-Cookie: (.+)")
    end
end

-- Tries again while oauth2-proxy restarts.
local function ask(session)
    local deadline = now() + ANSWER_SECONDS
    repeat
        local socket = core.tcp()
        socket:settimeout(ANSWER_SECONDS)
        local answer = socket:connect("127.0.0.1", PORT)
            and socket:send("GET /oauth2/auth HTTP/1.0\r\ncookie: " .. session .. "\r\n\r\n")
            and read_answer(socket)
        socket:close()
        if answer then
            return answer
        end
        core.msleep(200)
    until now() >= deadline
end

local function ask_once(session)
    for key, old in pairs(questions) do
        if old.expires < now() then
            questions[key] = nil
        end
    end
    local question = questions[session]
    if not question then
        question = { expires = now() + RENEWAL_KEPT_SECONDS }
        questions[session] = question
        question.answer = ask(session)
        question.done = true
        if not (question.answer and question.answer.token and question.answer.cookies[1]) then
            questions[session] = nil
        end
    end
    while not question.done and now() <= question.expires do
        core.msleep(5)
    end
    return question.answer
end

local function set_cookies(txn, cookies)
    for number, cookie in ipairs(cookies) do
        txn:set_var("txn.sso_cookie_" .. number, cookie)
    end
end

core.register_action("sso_session", { "http-req" }, function(txn)
    local session, others = split_cookies(txn)
    if session == "" then
        return
    end
    -- The cookie holds the refresh token, which LangFlow does not need.
    txn.http:req_del_header("cookie")
    if others ~= "" then
        txn.http:req_add_header("cookie", others)
    end
    -- A slow response can bring a renewed session back after the logout, so a marker invalidates it until the next sign-in.
    local logs_out = txn.f:method() == "POST" and txn.f:path() == "/api/v1/logout"
    if logs_out or others:find(SIGNED_OUT, 1, true) then
        local cookies = { logs_out and SIGNED_OUT .. "; Path=/; Secure; HttpOnly; SameSite=Lax; Max-Age=2592000" or nil }
        for name in session:gmatch("([^; =]+)=[^;]*") do
            cookies[#cookies + 1] = name .. "=; Path=/; Secure; Max-Age=0"
        end
        return set_cookies(txn, cookies)
    elseif not txn:get_var("req.sso_needed") then
        return
    end
    local answer = ask_once(session)
    if not answer or answer.status >= 500 then
        txn:set_var("req.sso_unavailable", true)
        return
    end
    if answer.token then
        txn:set_var("req.sso_token", answer.token)
    end
    set_cookies(txn, answer.cookies)
end)
