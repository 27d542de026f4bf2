"""The node's side of `langflow-ha shares`, `teams` and `users link`."""
