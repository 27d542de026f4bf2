-- Tells whether the LangFlow behind a TLS port accepts connections. inbound.cfg.j2 gives the reason.
local PORT_OFFSET = 8
local PROBE_SECONDS = 0.5

core.register_action("probe_langflow", { "tcp-req" }, function(txn)
    local socket = core.tcp()
    socket:settimeout(PROBE_SECONDS)
    txn:set_var("txn.listens", socket:connect(txn.f:dst(), txn.f:dst_port() - PORT_OFFSET) ~= nil)
    socket:close()
end)
