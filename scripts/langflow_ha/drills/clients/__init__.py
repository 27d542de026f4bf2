"""The clients that load a site during a drill, and verify and remove what they wrote."""
