"""The drill `careless-flow`, whose fault is an ordinary user's flow instead of a script on a node."""
