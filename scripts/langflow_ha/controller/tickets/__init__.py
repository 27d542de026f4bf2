"""The commands for everyday tickets: shares, flows, API keys, usage and the audit trail."""
