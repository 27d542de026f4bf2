---
argument_specs:
  main:
    short_description: Moves traffic between the balancers behind an external load balancer
    options:
      active_balancer_file:
        type: path
        default: /run/langflow-ha/active
        description: The health agent's marker of the active balancer.
      active_balancer_ready_port:
        type: int
        default: 8407
        description: Port of HAProxy's readiness URL.
      active_balancer_https_port:
        type: int
        default: 443
        description: Port whose connections a drain waits for.
      active_balancer_detection_seconds:
        type: int
        default: 15
        description: Time that the external load balancer needs to follow the readiness URL.
      active_balancer_drain_seconds:
        type: int
        default: 330
        description: How long a drain waits for open connections.
