"""`langflow-ha profile`. Exit codes: 0 success; 1 no node gave a flame graph; 2 wrong usage."""

from __future__ import annotations

import asyncio
from pathlib import Path
from typing import Annotated

import typer

from langflow_ha.controller import terminal
from langflow_ha.controller.site.inventory import Node
from langflow_ha.controller.site.node_program import reason_of
from langflow_ha.controller.site.options import check_tenant
from langflow_ha.controller.site.remote import Remote, RemoteError, SshRemote
from langflow_ha.controller.site.target import Target, targeted

app = typer.Typer(add_completion=False)
PY_SPY = "/opt/langflow/current/venv/bin/py-spy"
_SLACK_S = 60
# --nonblocking never pauses a worker. --gil leaves out the threads that only wait.
_RECORD = """set -eu
fail() {{ echo "$1" >&2; exit 1; }}
pid=$(systemctl show --property=MainPID --value {unit})
[ "$pid" != 0 ] || fail "{unit} is not running here"
[ -x {program} ] || fail "this LangFlow has no py-spy: lock it again with langflow-ha bundle lock, and run site.yml"
graph=$(mktemp)
trap 'rm -f "$graph"' EXIT
said=$({program} record --pid "$pid" --subprocesses --nonblocking --function {which} --rate 49 --duration {seconds} \\
  --output "$graph" 2>&1) || fail "$(echo "$said" | grep -m1 ^Error)"
cat "$graph"
"""


async def _record(
    remote: Remote, node: Node, script: str, seconds: int, directory: Path
) -> dict[str, str]:
    name = node.inventory_name or node.name
    try:
        done = await remote.run(node, script, timeout=seconds + _SLACK_S)
        if done.code:
            idle = f"no Python code ran in {seconds} s; repeat it under load, or with --waiting"
            return {
                "node": name,
                "error": idle if "No stack counts" in done.stderr else reason_of(done),
            }
        (file := directory / f"profile-{node.name}.svg").write_text(done.stdout, "utf-8")
    except (RemoteError, OSError) as error:
        return {"node": name, "error": str(error)}
    return {"node": name, "flame_graph": str(file)}


async def _record_all(
    nodes: list[Node], script: str, seconds: int, directory: Path
) -> list[dict[str, str]]:
    remote = SshRemote()
    return await asyncio.gather(
        *(_record(remote, node, script, seconds, directory) for node in nodes)
    )


@app.command()
@targeted
def profile(
    target: Target,
    node: Annotated[str, typer.Argument(help="A LangFlow node. Default: all at once.")] = "",
    seconds: Annotated[int, typer.Option(min=1, max=600, help="How long to sample.")] = 30,
    waiting: Annotated[
        bool,
        typer.Option("--waiting", help="Also count the threads that wait or run compiled code."),
    ] = False,
    output: Annotated[
        Path,
        typer.Option(
            exists=True, file_okay=False, writable=True, help="The directory of the graphs."
        ),
    ] = Path(),
) -> None:
    """Write a flame graph of where LangFlow spends its CPU time, without a restart or a pause."""
    check_tenant(target.tenant)
    serving = {n.inventory_name or n.name: n for n in target.site.nodes if "langflow" in n.groups}
    if node and node not in serving:
        raise typer.BadParameter(f"{node!r} runs no LangFlow; choose one of {', '.join(serving)}")
    unit = f"langflow@{target.tenant}.service" if target.tenant else "langflow.service"
    which = "--idle" if waiting else "--gil"
    script = _RECORD.format(unit=unit, program=PY_SPY, which=which, seconds=seconds)
    nodes = [serving[node]] if node else list(serving.values())
    with terminal.progress(f"Sampling for {seconds} s"):
        results = asyncio.run(_record_all(nodes, script, seconds, output))
    target.show("profiles", results)
    raise typer.Exit(0 if any("flame_graph" in result for result in results) else 1)
