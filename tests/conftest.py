from hypothesis import settings

# No deadline: the time that an example takes depends on the machine's load.
settings.register_profile("kit", deadline=None)
settings.load_profile("kit")
