---
# For tests/test_code.py.
langflow_code_interpreters: true
langflow_mcp_allowed_packages: ["@modelcontextprotocol/server-everything"]
