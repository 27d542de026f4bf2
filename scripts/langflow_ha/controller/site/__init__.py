"""Access to a site: its inventory, its secrets' formats, SSH to its nodes and the options that select it."""
