"""What a process writes to the journal, and what it keeps out of it."""
