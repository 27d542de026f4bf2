"""Node health agent: gather, decide, act. Standard library only."""
