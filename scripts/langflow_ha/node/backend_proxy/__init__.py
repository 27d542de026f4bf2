"""The programs that the backend proxy calls."""
