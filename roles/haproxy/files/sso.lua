-- Exchanges a browser's session cookie for the provider's ID token by asking oauth2-proxy. The request itself never passes
-- through oauth2-proxy, so streams, queues and body limits are the same as for every other client.
--
-- Neither the session nor its tokens keep a name across renewals. So a sign-in gets one, with its time, in a further cookie, and
-- LangFlow ends the login by that name. The cookie is signed together with the session, so it can be neither left out nor exchanged.
local PORT = tonumber(os.getenv("LANGFLOW_HA_SSO_PORT"))
local LOGIN_KEY = os.getenv("LANGFLOW_HA_SSO_LOGIN_KEY")
local LOGIN_COOKIE = "__Host-langflow_login"
local SESSION_COOKIE = "^__Host%-langflow_sso[_%d]*="
local DELETED = "=; Path=/; Secure; Max-Age=0"
local ANSWER_SECONDS = 10
local RENEWAL_KEPT_SECONDS = 30
local SIGNED_OUT = "__Host-langflow_signed_out=1"

-- Keyed by session cookie: pending requests to oauth2-proxy, and recent renewals. Some providers end a session when a refresh token is used twice,
-- so all requests with the same cookie must share one renewal.
local questions = {}

local function now()
    return core.now().sec
end

-- Returns the session's cookies, the value of the login's, and the other cookies. oauth2-proxy splits a long session into numbered cookies.
local function split_cookies(txn)
    local session, signed, others = {}, "", {}
    for _, header in pairs(txn.http:req_get_headers()["cookie"] or {}) do
        for cookie in header:gmatch("[^; ][^;]*") do
            if cookie:find(LOGIN_COOKIE .. "=", 1, true) == 1 then
                signed = cookie:sub(#LOGIN_COOKIE + 2)
            else
                table.insert(cookie:match(SESSION_COOKIE) and session or others, cookie)
            end
        end
    end
    table.sort(session)
    return table.concat(session, "; "), signed, table.concat(others, "; ")
end

local function sign(txn, login, session)
    return login .. "." .. txn.c:hex(txn.c:hmac(login .. "; " .. session, "sha256", LOGIN_KEY))
end

-- Returns the login's Set-Cookie header for the session that these headers set, or nil if they set none.
local function login_cookie(txn, login, headers)
    local session, attributes = {}, nil
    for _, header in pairs(headers) do
        local cookie, rest = header:match("^(" .. SESSION_COOKIE:sub(2) .. "[^;]+)(.*)")
        if cookie then
            session[#session + 1], attributes = cookie, rest
        end
    end
    table.sort(session)
    return attributes and LOGIN_COOKIE .. "=" .. sign(txn, login, table.concat(session, "; ")) .. attributes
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

-- Adds a deletion for each of the session's cookies that the headers leave alone.
local function delete_rest(session, headers)
    local named = {}
    for _, header in ipairs(headers) do
        named[header:match("^[^=]*")] = true
    end
    for name in session:gmatch("([^; =]+)=[^;]*") do
        headers[#headers + 1] = not named[name] and name .. DELETED or nil
    end
    return headers
end

local function set_cookies(txn, cookies)
    for number, cookie in ipairs(cookies) do
        txn:set_var("txn.sso_cookie_" .. number, cookie)
    end
end

core.register_action("sso_session", { "http-req" }, function(txn)
    local session, signed, others = split_cookies(txn)
    if session == "" then
        return
    end
    -- The cookie holds the refresh token, which LangFlow does not need.
    txn.http:req_del_header("cookie")
    if others ~= "" then
        txn.http:req_add_header("cookie", others)
    end
    local login = signed:match("^(%d+%-[%x-]+)%.")
    -- Lua compares strings of this length byte by byte, so their digests are compared instead.
    local genuine = login and txn.c:sha2(signed, 256) == txn.c:sha2(sign(txn, login, session), 256)
    -- A slow response can bring a renewed session back after the logout, so a marker invalidates it until the next sign-in.
    -- A page that is sent to sign in drops its cookies too, because a leftover part would not fit the next signature.
    local logs_out = txn.f:method() == "POST" and txn.f:path() == "/api/v1/logout"
    if logs_out or others:find(SIGNED_OUT, 1, true) or (not genuine and txn:get_var("req.sso_page")) then
        set_cookies(txn, delete_rest(session, { LOGIN_COOKIE .. DELETED }))
        txn:set_var("txn.sso_logout", logs_out)
        if logs_out and genuine then
            -- The name ends the session even while the provider is down. The token ends its own copies.
            txn.http:req_set_header("x-langflow-login", login)
            local answer = not txn.f:req_fhdr("authorization") and ask_once(session)
            if answer and answer.token then
                txn:set_var("req.sso_token", answer.token)
            end
        end
        return
    elseif not (genuine and txn:get_var("req.sso_needed")) then
        return
    end
    local answer = ask_once(session)
    if not answer or answer.status >= 500 then
        txn:set_var("req.sso_unavailable", true)
        return
    end
    if answer.token then
        txn:set_var("req.sso_token", answer.token)
        txn.http:req_set_header("x-langflow-login", login)
    end
    -- A renewal can change the number of the session's cookies, and the signature covers only the new ones.
    local renewed = login_cookie(txn, login, answer.cookies)
    set_cookies(txn, renewed and delete_rest(session, { renewed, table.unpack(answer.cookies) }) or answer.cookies)
end)

core.register_action("sso_begin", { "http-res" }, function(txn)
    local time = core.now()
    local login = string.format("%d-%s", time.sec * 1000 + time.usec // 1000, txn.f:uuid())
    local cookie = login_cookie(txn, login, txn.http:res_get_headers()["set-cookie"] or {})
    if cookie then
        txn.http:res_add_header("set-cookie", cookie)
    end
end)
