"""Build the artefacts that nodes install from: LangFlow's wheels, MinIO, VictoriaLogs and the OpenTelemetry Collector."""
