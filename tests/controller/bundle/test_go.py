"""Go builds on an arm64 Mac, with a module proxy on loopback whose toolchain is a script."""

import base64
import json
import threading
import zipfile
from dataclasses import replace
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer

import pytest
from langflow_ha.controller.bundle import artefacts, collector, go_toolchain, golang, minio, steps
from langflow_ha.controller.bundle.steps import BuildError

VERSION = "v0.0.1-go1.99.0.darwin-arm64"
GO = """\
#!/bin/sh
test -f "${0%/*}/../src/go.mod" || exit 1
[ "$1" != mod ] || { echo "go: downloading"; printf '{"Dir": "%s"}' "${0%/bin/go}/src"; exit; }
mkdir -p "$GOPATH/bin/linux_amd64"
{ env; echo "PLACE=$(pwd)"; echo FILES=$(ls -d * cmd/*); echo "ARGUMENTS=$*"; } > "$GOPATH/bin/linux_amd64/program"
"""
RECIPE = golang.Recipe("m.example/program", "v1.0.0", "-s", "go1.99.0", "")


class Proxy(SimpleHTTPRequestHandler):
    def send_head(self):
        if self.headers["authorization"] != f"Basic {base64.b64encode(b'ops:s3cret').decode()}":
            return self.send_error(401)
        return super().send_head()

    def log_message(self, *_):
        pass


@pytest.fixture
def toolchain(tmp_path, monkeypatch):
    file = tmp_path / f"served/golang.org/toolchain/@v/{VERSION}.zip"
    file.parent.mkdir(parents=True)
    with zipfile.ZipFile(file, "w") as made:
        made.writestr(f"golang.org/toolchain@{VERSION}/bin/go", GO)
        made.writestr(f"golang.org/toolchain@{VERSION}/src/_go.mod", "module std")
    pins = json.loads(go_toolchain.PINS.read_text())
    pins["toolchains"] = {"go1.99.0": {"darwin-arm64": artefacts.sha256(file)}}
    (tmp_path / "pins.json").write_text(json.dumps(pins))
    monkeypatch.setattr(go_toolchain, "PINS", tmp_path / "pins.json")
    monkeypatch.setattr(steps, "CACHE", tmp_path / "cache")
    monkeypatch.setattr(artefacts, "DIRECTORY", tmp_path / "artefacts")
    monkeypatch.setattr("platform.system", lambda: "Darwin")
    monkeypatch.setattr("platform.machine", lambda: "arm64")
    monkeypatch.setenv("GOPROXY", (tmp_path / "served").as_uri())
    monkeypatch.setenv("NETRC", str(tmp_path / "netrc"))
    return file


@pytest.fixture
def address(toolchain, tmp_path):
    with ThreadingHTTPServer(
        ("127.0.0.1", 0), partial(Proxy, directory=tmp_path / "served")
    ) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield f"127.0.0.1:{server.server_port}"
        server.shutdown()


def build(recipe=RECIPE, name="program"):
    """Return what the compiler saw."""
    program = golang.build(recipe, artefacts.DIRECTORY / name, "", print)
    assert artefacts.is_sealed(program)
    return dict(line.partition("=")[::2] for line in program.read_text().splitlines())


def test_the_target_and_compiler_do_not_depend_on_the_controller(toolchain, monkeypatch):
    for name, value in {"GOARCH": "arm64", "GOAMD64": "v4", "GOSUMDB": "sums.example"}.items():
        monkeypatch.setenv(name, value)
    seen = build()
    assert (seen["GOOS"], seen["GOARCH"], seen["CGO_ENABLED"]) == ("linux", "amd64", "0")
    assert (seen["GOTOOLCHAIN"], seen["GOSUMDB"]) == ("go1.99.0", "sums.example")
    assert "GOAMD64" not in seen
    assert seen["ARGUMENTS"].endswith(" m.example/program@v1.0.0")


def test_a_cached_toolchain_fetches_a_compiler_without_a_pin(toolchain):
    build()
    toolchain.unlink()
    seen = build(replace(collector.recipe(), sha256=""), "collector")
    assert seen["GOTOOLCHAIN"] == collector.recipe().compiler
    assert seen["PLACE"] == str(collector.MODULE) and "-mod=readonly" in seen["ARGUMENTS"]


def test_additions_are_compiled_in_a_copy_of_the_module(toolchain):
    seen = build(replace(RECIPE, additions=minio.PATCH))
    assert {"go.mod", "cmd/refused-features.go"} <= set(seen["FILES"].split())
    assert seen["ARGUMENTS"].endswith(" -mod=readonly .")
    assert not list(steps.CACHE.rglob("refused-features.go"))


def test_minio_is_built_beside_an_earlier_kits_build_but_not_over_a_supplied_binary(
    toolchain, monkeypatch
):
    earlier = artefacts.DIRECTORY / f"minio-{minio.pin().unpatched_release}-linux-amd64"
    earlier.parent.mkdir()
    earlier.write_text("a fork")
    digest = artefacts.seal(earlier)
    with pytest.raises(BuildError, match=f"supply --minio-binary {earlier} --sha256 {digest}"):
        minio.build(print)
    minio.supply(earlier, digest, print)
    assert minio.build(print).read_text() == "a fork"

    minio.binary_file().unlink()
    pin = replace(minio.pin(), sha256="", unpatched_sha256=digest)
    monkeypatch.setattr(minio, "pin", lambda: pin)
    assert "refused-features.go" in minio.build(print).read_text()
    assert artefacts.is_sealed(earlier)


def test_a_program_with_another_digest_is_not_kept(toolchain):
    with pytest.raises(BuildError, match="program has the checksum"):
        collector.build(print)
    assert list(artefacts.DIRECTORY.iterdir()) == []


def test_a_toolchain_with_another_digest_is_not_kept(toolchain):
    toolchain.write_bytes(toolchain.read_bytes() + b"\0")
    with pytest.raises(BuildError, match=f"{VERSION} has the checksum"):
        build()
    assert list((steps.CACHE / "go").iterdir()) == []


@pytest.mark.parametrize(
    "proxies",
    ["http://ops:s3cret@{0}/empty,http://ops:s3cret@{0}/", "http://{0}|http://ops:s3cret@{0}"],
)
def test_the_next_proxy_is_tried_as_go_does(address, proxies):
    assert go_toolchain.ensure("go1.99.0", proxies.format(address), print).read_text() == GO


def test_the_proxys_login_may_be_in_netrc(address, tmp_path):
    (tmp_path / "netrc").write_text("machine 127.0.0.1 login ops password s3cret\n")
    assert go_toolchain.ensure("go1.99.0", f"http://{address}", print).read_text() == GO


@pytest.mark.parametrize(
    ("proxies", "reason"),
    [
        ("http://ops:wrong@{0},http://ops:s3cret@{0}", "status 401"),
        ("direct", "only a module proxy"),
    ],
)
def test_a_refusal_is_reported_without_the_password(address, proxies, reason):
    with pytest.raises(BuildError, match=f"{reason}.*GOPROXY") as error:
        go_toolchain.ensure("go1.99.0", proxies.format(address), print)
    assert "wrong" not in str(error.value)


def test_four_controllers_have_a_toolchain_and_others_are_refused():
    hosts = [("Linux", "x86_64"), ("Linux", "aarch64"), ("Darwin", "x86_64"), ("Darwin", "arm64")]
    for program in ("minio", "victorialogs", "oauth2_proxy", "collector"):
        compiler = golang.pinned(program)["compiler"]
        chosen = [go_toolchain.choose(compiler, *host) for host in hosts]
        assert chosen[0][0] == f"v0.0.1-{compiler}.linux-amd64"
        assert len({digest for _, digest in chosen}) == 4
    with pytest.raises(BuildError, match=r"linux-riscv64.*darwin-arm64"):
        go_toolchain.choose(compiler, "Linux", "riscv64")
