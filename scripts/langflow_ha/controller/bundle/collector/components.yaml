---
# The collector's components. `go run go.opentelemetry.io/collector/cmd/builder@v0.161.0 --config components.yaml
# --skip-compilation` writes main.go, components.go, go.mod and go.sum beside it.
dist:
  module: langflow-ha/collector
  name: langflow-ha-collector
  description: OpenTelemetry Collector with what the kit needs of it
  version: 0.161.0
  output_path: .
receivers:
  - gomod: go.opentelemetry.io/collector/receiver/otlpreceiver v0.161.0
processors:
  - gomod: go.opentelemetry.io/collector/processor/memorylimiterprocessor v0.161.0
exporters:
  - gomod: go.opentelemetry.io/collector/exporter/otlphttpexporter v0.161.0
  - gomod: github.com/open-telemetry/opentelemetry-collector-contrib/exporter/fileexporter v0.161.0
extensions:
  - gomod: github.com/open-telemetry/opentelemetry-collector-contrib/extension/storage/filestorage v0.161.0
# The configuration is a local file, so http is not needed. The collector does not start without env.
providers:
  - gomod: go.opentelemetry.io/collector/confmap/provider/fileprovider v1.67.0
  - gomod: go.opentelemetry.io/collector/confmap/provider/envprovider v1.67.0
