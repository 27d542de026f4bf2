"""Tools for developing and trying out the kit: labs, the demo, benchmarks and the manual's generators."""
