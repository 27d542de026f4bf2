"""Browser check through the VIP: log in, open a flow and run it in the playground."""
