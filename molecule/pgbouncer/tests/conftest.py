"""`LAB_NAME=molecule-pgbouncer pytest molecule/pgbouncer/tests` tests an existing lab with the tenant acme."""

from lab_fixtures import *  # noqa: F403
from lab_tenants import acme, playbook  # noqa: F401
