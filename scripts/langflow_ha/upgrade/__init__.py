"""Inputs to a LangFlow upgrade decision: the pending migrations, and whether two versions can run side by side."""
