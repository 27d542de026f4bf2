---
__status_page_asks: >-
  {{ status_page_served and (status_page_alertmanagers + status_page_prometheus_urls) | length > 0
     and status_page_alertmanager_password | length > 0 }}
