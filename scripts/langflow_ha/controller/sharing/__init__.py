"""`langflow-ha shares`, and the way to a node that `teams` and `users link` use too."""
