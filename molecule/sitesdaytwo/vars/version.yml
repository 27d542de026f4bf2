---
langflow_version: 1.12.8
