---
argument_specs:
  main:
    short_description: Export NVIDIA GPU metrics on nodes that have a GPU
    options:
      gpu_metrics_enabled:
        description: Whether to detect GPUs and export their metrics. Nothing is installed on a node without a GPU.
        type: bool
        default: false
      gpu_metrics_command:
        description: Path of nvidia-smi, which comes with the driver.
        type: path
        default: /usr/bin/nvidia-smi
      gpu_metrics_interval:
        description: Seconds between GPU polls.
        type: int
        default: 15
      gpu_metrics_textfile_directory:
        description: Directory of the node exporter's textfile collector.
        type: path
        default: /var/lib/prometheus/node-exporter
