-- Copies the weight that a node's health agent reports to the servers that track that node. HAProxy's "track" passes on
-- up and down but not the weight, and an agent check in every backend would cost each agent dozens of connections a
-- second.
local STEP_MS = 200

-- Tenants, whose backends have a dot, have no agent check.
local function follows_agent(backend)
    return backend:match("^langflow_[%w_]+$") and backend ~= "langflow_alive"
end

local function copy(name, weight)
    for backend, proxy in pairs(core.backends) do
        local server = follows_agent(backend) and proxy.servers[name]
        if server then
            server:set_weight(tostring(weight))
        end
    end
end

core.register_task(function()
    local servers, copied = core.backends.langflow.servers, {}
    while true do
        for name, server in pairs(servers) do
            local weight = server:get_weight()
            if weight ~= copied[name] then
                copy(name, weight)
                copied[name] = weight
            end
        end
        core.msleep(STEP_MS)
    end
end)
