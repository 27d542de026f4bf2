"""What sharing adds to the editor's list of flows, on a large site."""

from __future__ import annotations

from statistics import median

from langflow_ha.dev.bench.on_rig import Bench, timed
from langflow_ha.dev.bench.targets import Target
from langflow_ha.dev.rig.kit import Kit
from langflow_ha.dev.rig.node import Node
from langflow_ha.dev.rig.user import User
from langflow_ha.inside.state import shares

ROUNDS, RATIO = 100, 1.2
# Each user has ten flows in one project, is in three teams, and shares the project with one.
POPULATE = """
CREATE TEMP TABLE person AS SELECT n, gen_random_uuid() AS id, gen_random_uuid() AS project FROM generate_series(0, 999) n;
INSERT INTO "user" (id, username, password, is_active, is_superuser, create_at, updated_at)
SELECT id, 'person-' || n, '', true, false, now(), now() FROM person;
INSERT INTO folder (id, name, user_id) SELECT project, 'project', id FROM person;
INSERT INTO flow SELECT (jsonb_populate_record(f, jsonb_build_object(
  'id', gen_random_uuid(), 'name', 'flow-' || i, 'user_id', p.id, 'folder_id', p.project))).*
FROM person p, generate_series(1, 10) i, flow f WHERE f.id = %s;
INSERT INTO authz_team (id, team_name, adom_name, is_active, created_at, updated_at)
SELECT gen_random_uuid(), n::text, n::text, true, now(), now() FROM generate_series(0, 99) n;
INSERT INTO authz_team_member (id, team_id, user_id, source, created_at)
SELECT gen_random_uuid(), t.id, p.id, 'manual', now() FROM person p JOIN authz_team t ON (t.adom_name::int + p.n) %% 100 < 3;
INSERT INTO authz_share (id, resource_type, resource_id, scope, target_id, permission_level, created_at)
SELECT gen_random_uuid(), 'project', p.project, 'team', t.id, 'write', now()
FROM person p JOIN authz_team t ON t.adom_name::int = p.n %% 100;
"""
JOIN = """
INSERT INTO authz_team_member (id, team_id, user_id, source, created_at)
SELECT gen_random_uuid(), id, %s, 'manual', now() FROM authz_team WHERE adom_name = '0'
"""
COPY = """
INSERT INTO flow SELECT (jsonb_populate_record(f, jsonb_build_object('id', gen_random_uuid(), 'name', 'copy-' || i))).*
FROM generate_series(2, %s) i, flow f WHERE f.id = %s
"""
QUERY = {"get_all": True, "header_flows": True, "remove_example_flows": True}


def populate(bench: Bench) -> None:
    """Add 1,000 users with 10,000 flows, unless an earlier row has."""
    sql = bench.rig.database.sql
    if not sql("SELECT 1 FROM authz_team"):
        sql(POPULATE, bench.echo)
        sql(f"{shares.activating('true')}; ANALYZE")


def _list(user: User, node: Node, count: int) -> float:
    seconds, flows = timed(lambda: user.call("GET", "/api/v1/flows/", params=QUERY, via=node))
    if len(flows) != count:
        raise RuntimeError(f"the list has {len(flows)} flows instead of {count}")
    return seconds


def measure(bench: Bench) -> list[Target]:
    """The node without sharing lists equally many flows, all of them the user's own. The nodes take turns."""
    rig, sql = bench.rig, bench.rig.database.sql
    alone, member, owner = (rig.add_user() for _ in range(3))
    graph = bench.user.call("GET", f"/api/v1/flows/{bench.echo}")["data"]
    for user, count in ((alone, 10), (member, 10), (owner, 110)):
        flow = user.call("POST", "/api/v1/flows/", json={"name": "first", "data": graph})
        sql(COPY, count, flow["id"])
    populate(bench)
    sql(JOIN, member.id)
    found = []
    cases = ("10 own flows", alone, alone, 10), ("10 own and 100 shared flows", member, owner, 110)
    with bench.beside(Kit.current(rig.directory / "unshared", ["shared_flows"]), 1) as plain:
        for name, user, peer, count in cases:
            pairs = [
                (_list(user, bench.node, count), _list(peer, plain, count)) for _ in range(ROUNDS)
            ]
            ours, theirs = map(median, zip(*pairs, strict=True))
            target = f"among 1,000 users, 10,000 flows and 100 teams, a list of {name} takes at most {RATIO} times as long"
            measured = f"{ours * 1000:.0f} ms; ratio {ours / theirs:.2f}"
            found.append(
                Target(
                    target,
                    measured,
                    ours <= RATIO * theirs,
                    f"without sharing: {theirs * 1000:.0f} ms",
                )
            )
    return found
