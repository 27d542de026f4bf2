"""What drills run on a node. They bring it with `archive.as_source`, because they also observe sites of an earlier kit, or of none."""
