"""The kit's own account in LangFlow, which playbooks and drills use."""

KIT_ID = "5b1f0c7e-93a4-4d26-8e57-c2a6d40b91f3"
"""Users can choose their names, so only the ID tells which account may be made a superuser."""
