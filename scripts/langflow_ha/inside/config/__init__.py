"""What the role passes in the environment: the settings, the secrets, and the models and variables of the site."""
