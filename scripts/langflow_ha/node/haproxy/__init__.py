"""Control the balancer's servers."""
