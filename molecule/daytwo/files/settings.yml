---
haproxy_maxconn: 4100
postgresql_extra_parameters: {work_mem: 8MB}
langflow_extra_environment: {DAY_TWO: "1"}
