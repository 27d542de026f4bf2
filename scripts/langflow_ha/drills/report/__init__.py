"""The drill report: one HTML page generated from the records."""
