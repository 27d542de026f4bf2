"""Files at a point in time, through the command line with real restic, rclone, MinIO and PostgreSQL.

Debian 12's restic is too old, so micromamba installs the clients. The machine's rclone is preferred, because the nodes have Debian's.
"""

import json
import os
import shutil
import subprocess
import time
from datetime import UTC, datetime

import pytest
import yaml
from langflow_ha import ROOT
from langflow_ha.controller.bundle.minio import binary_file
from langflow_ha.dev.local_haproxy import free_port
from langflow_ha.node.backup import cli, config, disk_space, shell, sources, uploads

from tests.support.backup import raw

pytest_plugins = ["tests.support.company_database"]
pytestmark = [pytest.mark.playbooks, pytest.mark.slow]
ROWS = """
DROP TABLE IF EXISTS file, "user" CASCADE;
CREATE TABLE "user" AS SELECT * FROM (VALUES ('1', 'ann'), ('2', 'bob')) u (id, username);
CREATE TABLE file AS SELECT * FROM (VALUES ('1', '1/kept.txt'), ('2', '2/late.txt'), ('2', '2/never.txt')) f (user_id, path)
"""
ODD = "1/a b+%ü*[x]\t.tar.gz"


@pytest.fixture(scope="module")
def programs(tmp_path_factory):
    prefix = tmp_path_factory.mktemp("programs") / "env"
    wanted = ["restic>=0.18", "minio-client", *([] if shutil.which("rclone") else ["rclone"])]
    create = ["micromamba", "create", "--yes", "--quiet", f"--prefix={prefix}", "-c", "conda-forge"]
    subprocess.run([*create, *wanted], check=True)
    return prefix / "bin"


@pytest.fixture(scope="module")
def new_bucket(programs, tmp_path_factory):
    """Create a bucket with a user who has the role's policy, and return its settings."""
    assert binary_file().exists(), "MinIO is not built yet: run any scenario, or `make demo`"
    home, address = tmp_path_factory.mktemp("minio"), f"127.0.0.1:{free_port()}"
    environment = {
        "MINIO_ROOT_USER": "root",
        "MINIO_ROOT_PASSWORD": "root-secret",
        "HOME": str(home),
    }
    environment |= {"MINIO_BROWSER": "off", "MINIO_UPDATE": "off", "PATH": os.defpath}
    environment["MC_HOST_ha"] = f"http://root:root-secret@{address}"
    policy = yaml.safe_load((ROOT / "roles/minio/vars/main.yml").read_text())["__minio_policy"]

    def client(line):
        subprocess.run([programs / "mc", *line.split()], env=environment, check=True, timeout=120)

    def create(name, *, versioned):
        (home / "policy").write_text(json.dumps(policy).replace("{{ __minio_bucket.name }}", name))
        client(f"mb {'--with-lock' if versioned else ''} ha/{name}")
        client(f"admin policy create ha {name} {home}/policy")
        client(f"admin user add ha {name} {name}-secret")
        client(f"admin policy attach ha {name} --user {name}")
        keys = {"access_key": name, "secret_key": f"{name}-secret", "ca_file": ""}
        return {"endpoint": f"http://{address}", "region": "us-east-1", "bucket": name, **keys}

    argv = [binary_file(), "server", "--quiet", f"--address={address}", home / "drive"]
    with subprocess.Popen(argv, env=environment) as server:
        try:
            client("ready ha")
            yield create
        finally:
            server.kill()


class Storage:
    """LangFlow's files, in a bucket or a directory."""

    def __init__(self, store, directory=""):
        self.settings = {"files_store": store, "files_directory": str(directory)}
        self.place = f"store:{store['bucket']}" if store else directory
        self.environment = sources.rclone_environment(config.ObjectStore(**store)) if store else {}

    def rclone(self, *arguments, stdin=""):
        done = shell.run(["rclone", "-q", *arguments], environment=self.environment, stdin=stdin)
        assert done.code == 0, done.error
        return done.out

    def put(self, name, text):
        self.rclone("rcat", f"{self.place}/{name}", stdin=text)
        if not self.environment:
            subprocess.run(["chown", "-R", str(OWNER), self.place], check=True)

    def delete(self, name):
        self.rclone("deletefile", f"{self.place}/{name}")

    def contents(self):
        listed = json.loads(self.rclone("lsjson", "-R", "--files-only", str(self.place)))
        return {
            file["Path"].replace("␉", "\t"): self.rclone("cat", f"{self.place}/{file['Path']}")
            for file in listed
        }


OWNER = os.getuid() or 860


@pytest.fixture
def new_storage(request, new_bucket, tmp_path):
    def create(name):
        if request.param == "share":
            (tmp_path / name).mkdir()
            os.chown(tmp_path / name, OWNER, -1)
            return Storage(None, tmp_path / name)
        return Storage(new_bucket(f"{name}-{time.time_ns()}", versioned=request.param == "minio"))

    return create


class Node:
    """The backup tool of one machine after another, with one target."""

    def __init__(self, path, settings, capsys):
        self.path, self.settings, self.capsys = path, settings, capsys
        self.work = path / "work"

    def replace(self, storage):
        shutil.rmtree(self.work, ignore_errors=True)
        self.work.mkdir()
        self.settings |= storage.settings

    def __call__(self, *arguments, code=0):
        (self.path / "config").write_text(json.dumps(self.settings))
        self.capsys.readouterr()
        ended = cli.main([f"--config={self.path}/config", *arguments])
        output = "".join(self.capsys.readouterr())
        assert ended == code, output
        return output


@pytest.fixture
def node(tmp_path, company, programs, monkeypatch, capsys):
    company.wrap(tmp_path / "psql", "psql")
    monkeypatch.setattr(shell, "SEARCH_PATH", f"{tmp_path}:{programs}:{shell.SEARCH_PATH}")
    monkeypatch.setattr(disk_space, "LARGEST_RESERVE", 0)
    if os.getuid():
        monkeypatch.setattr(sources, "as_owner", lambda *_: [])
    service = tmp_path / "service"
    service.write_text(
        company.rendered("database.conf.j2", backend_proxy_postgresql_port=company.port)
    )
    settings = raw(
        tmp_path / "work",
        target_store=None,
        target_directory=str(tmp_path),
        passphrase_file=str(service),
        files_owner_id=OWNER,
        ages=[{"kind": "files", "hours": 30}, {"kind": "uploads", "hours": 0.5}],
    )
    external = {"service_file": str(service), "vector_database": "kb", "keep_days": 28}
    settings["database"] |= {"application": "Main-db", "external": external}
    for database in ("Main-db", "kb"):
        company.as_login(ROWS, database)
    return Node(tmp_path, settings, capsys)


def now():
    """Return a time between two changes. The kernel's clock for files is coarse."""
    time.sleep(0.05)
    moment = str(datetime.now(UTC))
    time.sleep(0.05)
    return moment


@pytest.mark.parametrize("new_storage", ["minio", "unversioned", "share"], indirect=True)
def test_empty_machines_get_each_file_as_it_was(node, new_storage, monkeypatch):
    lost = new_storage("lost")
    node.replace(lost)
    node("init")
    assert node("run", "uploads") == ""
    for name in ("1/kept.txt", "1/replaced.txt", "1/deleted-before.txt", "2/deleted-since.txt"):
        lost.put(name, "night")
    node("run", "files")

    lost.put("1/replaced.txt", "noon!")
    lost.put(ODD, "odd")
    lost.delete("1/deleted-before.txt")
    assert "saved 2 files" in node("run", "uploads")
    assert node("run", "uploads") == ""
    # A failover: the new primary knows only the target.
    node.replace(lost)
    monkeypatch.setattr(uploads, "LOG_BYTES", 0)
    node("run", "uploads")
    lost.put("2/late.txt", "last second")
    moment = now()
    lost.put("2/too-late.txt", "later")
    lost.put("1/replaced.txt", "dusk!")
    lost.delete("2/deleted-since.txt")
    node("run", "uploads")
    node("run", "files")

    empty = new_storage("empty")
    node.replace(empty)
    assert "User 'ann': 'kept.txt'" in node("missing")
    node("files", "--plan", "--at", moment)
    node("files", "--at", moment)
    assert empty.contents() == {
        "1/kept.txt": "night",
        "1/replaced.txt": "noon!",
        ODD: "odd",
        "2/deleted-since.txt": "night",
        "2/late.txt": "last second",
    }
    assert node("missing").splitlines()[1:] == ["User 'bob': 'never.txt'"]
    node("verify")


@pytest.mark.parametrize("new_storage", ["minio"], indirect=True)
def test_a_versioned_bucket_gives_up_what_came_and_went_between_two_passes(node, new_storage):
    first, tenant = new_storage("first"), new_storage("acme")

    def with_tenant(storage):
        names = {"name": "acme", "role": "acme", "database": "kb", "vector_database": "none"}
        node.settings["tenants"] = [names | {"files_store": storage.settings["files_store"]}]

    node.replace(first)
    with_tenant(tenant)
    node("init")
    node("run", "files")
    for storage, text in ((first, "first"), (tenant, "acme's")):
        storage.put("1/kept.txt", "earlier")
        storage.put("1/kept.txt", text)
        storage.put("2/late.txt", text)
    moment = now()
    for storage in (first, tenant):
        storage.put("1/kept.txt", "later")
        storage.delete("2/late.txt")
    node("run", "uploads")

    first, tenant = new_storage("first"), new_storage("acme")
    node.replace(first)
    with_tenant(tenant)
    node("files", "--rows-at", moment)
    assert first.contents() == {"1/kept.txt": "first", "2/late.txt": "first"}
    assert tenant.contents() == {"1/kept.txt": "acme's", "2/late.txt": "acme's"}
    assert node("missing", "--tenant=acme").splitlines()[1:] == [
        "User 'bob' of tenant acme: 'never.txt'"
    ]


@pytest.mark.parametrize("new_storage", ["share"], indirect=True)
def test_passes_outlast_an_outage_of_the_target_and_leave_one_snapshot(node, new_storage):
    storage = new_storage("live")
    node.replace(storage)
    node("init")
    storage.put("1/kept.txt", "night")
    node("run", "files")
    node("run", "uploads")
    (node.path / "restic").rename(node.path / "away")
    storage.put("2/late.txt", "during the outage")
    assert "the uploads were not saved" in node("run", "uploads", code=3)
    storage.delete("2/late.txt")
    (node.path / "away").rename(node.path / "restic")
    node("run", "uploads")
    listed = json.loads(node("list"))
    assert [one["kind"] for one in listed["backups"]] == ["files", "uploads"]
    assert listed["complaints"] == []

    # No pass has seen this one, and the restore must not put the night's version over it.
    storage.put("1/kept.txt", "just now")
    node("files")
    assert storage.contents() == {"1/kept.txt": "just now", "2/late.txt": "during the outage"}
    node("files", "--label", listed["backups"][0]["label"])
    assert storage.contents()["1/kept.txt"] == "night"
    node("run", "files")
    assert len(list((node.path / "restic/snapshots").iterdir())) == 5
