"""Ship the journal to the site's log stores, masking secrets before they leave the node."""
