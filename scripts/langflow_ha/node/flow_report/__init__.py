"""Report what another LangFlow release does to the stored flows. See docs/flow-report.md."""
