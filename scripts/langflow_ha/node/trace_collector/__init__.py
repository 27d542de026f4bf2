"""Read the stored traces."""
