"""The code inside Patroni's process. A change to it restarts Patroni."""
