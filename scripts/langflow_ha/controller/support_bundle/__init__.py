"""One archive with a site's status, versions, configuration and recent logs."""
