---
shared_settings_file: /etc/langflow-ha/shared-settings.json
