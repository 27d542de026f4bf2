"""`LAB_NAME=molecule-pgbouncer pytest molecule/pgbouncer/tests` tests an existing lab with the tenant acme."""

from lab_commands import playbook  # noqa: F401
from lab_fixtures import *  # noqa: F403
from lab_tenants import acme  # noqa: F401
