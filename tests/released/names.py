"""The names that a manual shows, and whether the kit has each. No check depends on which file has a name.

    PYTHONPATH=RELEASE/scripts python tests/released/names.py > tests/released/names.yml

records those of a checkout of a release.
"""

from __future__ import annotations

import re
import textwrap
from collections.abc import Callable, Iterator
from functools import cache

from langflow_ha import ROOT
from langflow_ha.cli import app
from typer.main import get_command

SOURCES = (
    *(f"roles/*/{part}/**/*" for part in ("defaults", "vars", "tasks", "templates", "files")),
    *("playbooks/**/*.yml", "scripts/langflow_ha/**/*.py"),
)
"""Without READMEs and argument specs, which may still describe what is gone."""
NO_SOURCES = re.compile(r"/(__pycache__|rules|dashboards|dev)/|/requirements-")
WORD = r"[a-z][a-z-]*"


@cache
def text(*patterns: str) -> str:
    files = sorted(file for pattern in patterns for file in ROOT.glob(pattern) if file.is_file())
    return "\n".join(file.read_text("utf-8", "ignore") for file in files)


@cache
def code() -> str:
    """Return the kit's sources, and the names of their files."""
    files = {f"/{file.relative_to(ROOT)}": file for p in SOURCES for file in ROOT.glob(p)}
    return "\n".join(
        f"{name}\n{file.read_text('utf-8', 'ignore')}"
        for name, file in files.items()
        if file.is_file() and not NO_SOURCES.search(name)
    )


@cache
def words(source: Callable[[], str] = code, pattern: str = r"\w+") -> set[str]:
    return {word.strip("_") for word in re.findall(pattern, source())}


def reference() -> str:
    return text("docs/reference.md").partition("\n## Appendix")[0]


def specs() -> str:
    return text("roles/*/meta/argument_specs.yml")


@cache
def settings() -> set[str]:
    """Return each setting of the generated reference, and NAME=CHOICE."""
    found = set()
    for name, rest in re.findall(r"^\| `(\w+)` \|(.*)", reference(), re.M):
        choices = re.findall(r"`([^` ]+)`", rest.partition("One of: ")[2])
        found |= {name, *(f"{name}={choice}" for choice in choices)}
    return found


@cache
def groups() -> set[str]:
    pattern = r"(?:groups\['|groups\.|__members\.|__is\.|'(?=\w+' in group_names))(\w+)"
    return set(re.findall(pattern, text("playbooks/**/*.yml")))


@cache
def subcommand(*path: str):
    if not path:
        return get_command(app)
    parent = subcommand(*path[:-1])
    return parent.get_command(None, path[-1]) if hasattr(parent, "get_command") else None


def has_command(name: str) -> bool:
    """`name` is like drill/run/--drill."""
    *path, last = name.split("/")
    if not last.startswith("-"):
        return subcommand(*path, last) is not None
    command = subcommand(*path)
    return bool(command) and any(last in p.opts + p.secondary_opts for p in command.params)


def has_node_command(name: str) -> bool:
    """The program is installed, and a parser has the word. The nodes' own tests run the commands."""
    program, _, word = name.partition("/")
    return program in words(code, r"[\w-]+") and (not word or f'"{word}"' in code())


def has_metric(name: str) -> bool:
    """Its name is in the code or a recording rule, whole or as one of the kit's prefixes and the rest."""
    parts = [(name[: gap.start()], name[gap.end() :]) for gap in re.finditer("_", name)]
    return (
        name in words()
        or any({prefix, rest} <= words() and "_" in prefix for prefix, rest in parts)
        or f"record: {name}\n" in text("roles/*/files/rules/*.yml")
    )


def has_unit(name: str) -> bool:
    return re.sub(r"@.*|\.\w+$", "", name) in words(code, r"[\w-]+")


HAS: dict[str, Callable[[str], bool]] = {
    "settings": lambda name: name in settings(),
    "other_variables": lambda name: name in words(specs, r"(?m)^ {6}(\w+):"),
    "groups": lambda name: name in groups(),
    "playbooks": lambda name: (ROOT / "playbooks" / name).is_file(),
    "tags": lambda name: bool(re.search(rf"tags: .*\b{name}\b", text("playbooks/site.yml"))),
    "commands": has_command,
    "node_commands": has_node_command,
    "make_targets": lambda name: f"\n{name}:" in text("Makefile"),
    "drills": lambda name: f'"{name}"' in text("scripts/**/catalogue/*.py"),
    "units": has_unit,
    "paths": lambda name: name in code(),
    "metrics": has_metric,
    "alerts": lambda name: f"alert: {name}\n" in text("roles/*/files/rules/*.yml"),
}


def _commands(manual: str) -> Iterator[str]:
    for line in re.findall(r"(?<![\w-])langflow-ha ([^`\n]+)", manual.replace("\\\n", "")):
        path: list[str] = []
        for word in line.split():
            for choice in re.findall(rf"(?:^|\|)\[?(-*{WORD}|-[A-Z])", word):
                yield "/".join([*path, choice])
            if re.fullmatch(WORD, word) and subcommand(*path, word):
                path.append(word)
    # The manual names many options in a sentence about their command.
    options = set(re.findall(rf"`(--{WORD})", manual))
    paths: list[tuple[str, ...]] = [()]
    for known in paths:
        if hasattr(subcommand(*known), "list_commands"):
            paths += [(*known, name) for name in subcommand(*known).list_commands(None)]
        if known and " ".join(known) in manual:
            yield from ("/".join([*known, option]) for option in options)


def _node_commands(manual: str) -> Iterator[str]:
    programs = r"langflow-admin|langflow-ha(?:-backup|-site|-site-files|-trace)?"
    for program, rest in re.findall(rf"(?:`|[#$] |bin/)({programs}) ([^`\n#;&]+)", manual):
        first = (rest.split() or [""])[0]
        if program != "langflow-ha" or not has_command(first):
            yield program
            named = [*first.split("|"), *re.findall(rf"--{WORD}", rest)]
            yield from (f"{program}/{word}" for word in named if word not in ("", "systemctl"))


def _paths(manual: str) -> Iterator[str]:
    """A path that the roles compose counts with its longest literal beginning."""
    for path in re.findall(r"(?<![\w./])/(?:var|opt|srv|usr/local|etc|run)(?:/[\w.-]*\w)+", manual):
        while path not in code():
            path = path.rpartition("/")[0]
        yield path


def shown() -> dict[str, set[str]]:
    """Return the candidates of each kind. The generated reference counts without an appendix of internal variables."""
    pages = [f for f in ROOT.glob("docs/**/*.md") if f.name != "reference.md"]
    written = text("README.md", *(str(page.relative_to(ROOT)) for page in pages))
    manual = written + reference()
    return {
        "settings": settings(),
        "other_variables": set(re.findall(r"\w+_\w+", written)) - settings(),
        "groups": set(re.findall(r"[` ](\w+)[`:]", written)),
        "playbooks": set(re.findall(r"\b[a-z]\w*\.yml", manual)),
        "tags": set(re.findall(r"`(\w+)`", text("docs/playbooks/site.md")))
        | set(re.findall(r"--tags[= ](\w+)", manual)),
        "commands": set(_commands(manual)),
        "node_commands": set(_node_commands(manual)),
        "make_targets": set(re.findall(rf"\bmake ({WORD})", manual)),
        "drills": set(re.findall(r"^\| `([\w-]+)`", text("docs/drills.md"), re.M)),
        "units": set(re.findall(r"[\w@-]+\.(?:service|timer|socket|path)\b", manual))
        | set(
            re.findall(
                r"(?:journalctl.* -u|systemctl (?:re)?(?:start|stop|status)) ([a-z][\w@-]*)", manual
            )
        ),
        "paths": {path for path in _paths(manual) if path.count("/") > 1},
        "metrics": set(re.findall(r"^\| `(langflow_\w+)`", text("docs/metrics.md"), re.M))
        | set(
            re.findall(r"\blangflow(?::|_ha_flow_|_ha_site_|_ha_runs_)[\w:]*[a-z0-9]\b", written)
        ),
        "alerts": set(re.findall(r"\bLangflow[A-Z]\w+", manual)),
    }


if __name__ == "__main__":
    print(
        "---\n# What the manual of the last release shows. names.py wrote this; only a changelog step removes a name."
    )
    for kind, names in shown().items():
        line = " ".join(sorted(filter(HAS[kind], names)))
        print(f"{kind}: >-")
        print(
            textwrap.fill(
                line, 140, initial_indent="  ", subsequent_indent="  ", break_on_hyphens=False
            )
        )
