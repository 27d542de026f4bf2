---
active_balancer_file: /run/langflow-ha/active
active_balancer_ready_port: 8407
active_balancer_https_port: 443
active_balancer_detection_seconds: 15
active_balancer_drain_seconds: 330
