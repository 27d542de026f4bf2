---
langflow_extra_environment: {ROLLING_RESTART: "1"}
