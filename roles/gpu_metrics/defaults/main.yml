---
# If false, the role removes an existing installation.
gpu_metrics_enabled: false
gpu_metrics_command: /usr/bin/nvidia-smi
# Seconds between GPU polls.
gpu_metrics_interval: 15
gpu_metrics_textfile_directory: /var/lib/prometheus/node-exporter
