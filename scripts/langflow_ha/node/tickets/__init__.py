"""The node's side of the commands that look up and change what LangFlow's database holds."""
