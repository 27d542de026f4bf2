"""Spare Ansible two kinds of work that it repeats for every variable that a task evaluates.

It compiles the variable's template again, and wraps all the host's variables before it reads one. Values are never cached.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from importlib import import_module
from pathlib import Path
from types import CodeType
from typing import Any

from ansible import constants
from ansible.plugins.callback import CallbackBase
from ansible.release import __version__ as ansible_version
from jinja2 import Environment, FileSystemBytecodeCache

DOCUMENTATION = """
name: templates_once
type: aggregate
short_description: Compiles each template once for all tasks
description:
  - Prints nothing. Without it playbooks do the same, only slower.
  - Does nothing on a release of ansible-core that it is not tested with.
"""

TESTED = ("2.19", "2.20", "2.21", "2.22")
"""Both changes replace internals of ansible-core."""
SYNTAX = (
    *(
        f"{kind}_{side}_string"
        for kind in ("block", "variable", "comment")
        for side in ("start", "end")
    ),
    "line_statement_prefix",
    "line_comment_prefix",
    "trim_blocks",
    "lstrip_blocks",
    "newline_sequence",
    "keep_trailing_newline",
)
"""The settings that a template or a task can override."""


def compiling_once(directory: Path) -> Callable[..., Any]:
    """Return a replacement for `Environment.compile`. A worker lives for one task, so the workers share the code in files."""
    shared = FileSystemBytecodeCache(str(directory))
    known: dict[str, CodeType] = {}

    def compile_once(environment: Environment, source: Any, *arguments: Any, **options: Any) -> Any:
        # A condition arrives as a syntax tree.
        text = str(source) if isinstance(source, str) else f"\0{source!r}"
        # How Ansible reads a backslash depends on who asks.
        if arguments or options or "\\" in text:
            return Environment.compile(environment, source, *arguments, **options)
        key = repr((text, [getattr(environment, name) for name in SYNTAX]))
        if key not in known:
            bucket = shared.get_bucket(environment, key, None, key)
            if bucket.code is None:
                bucket.code = Environment.compile(environment, source)
                shared.set_bucket(bucket)
            known[key] = bucket.code
        return known[key]

    return compile_once


class Variables(Mapping[str, Any]):
    """A template's variables, which enter Ansible's lazy dictionary only when the template reads them."""

    def __init__(self, plain: dict[str, Any], containers: Any) -> None:
        self._plain, self._wrap = plain, containers._LazyValue
        self._lazy = containers._AnsibleLazyTemplateMixin._try_create({})

    def __getitem__(self, name: str) -> Any:
        if name not in self._lazy:
            self._lazy[name] = self._wrap(self._plain[name])
        return self._lazy[name]

    def __contains__(self, name: object) -> bool:
        return name in self._plain

    def __iter__(self) -> Iterator[str]:
        return iter(self._plain)

    def __len__(self) -> int:
        return len(self._plain)


def wrapping_on_demand(wrap_all: Callable[[Any], Any], containers: Any) -> Callable[[Any], Any]:
    """Return a replacement for the function that turns a template's variables into layers of its context."""

    def layers(variables: Any) -> Any:
        if type(variables) is Variables:
            return [variables]
        if type(variables) is dict and variables:
            return [Variables(variables, containers)]
        return wrap_all(variables)

    return layers


class CallbackModule(CallbackBase):  # type: ignore[misc]
    """Provide the callback plugin under the class name that Ansible requires."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "templates_once"
    CALLBACK_NEEDS_ENABLED = True

    def v2_playbook_on_start(self, playbook: Any) -> None:
        """Make both changes, which the workers inherit."""
        # Only this user can read it, and Ansible removes it after the run.
        directory = Path(constants.DEFAULT_LOCAL_TMP, "templates")
        if directory.exists() or ".".join(ansible_version.split(".")[:2]) not in TESTED:
            return
        directory.mkdir()
        jinja: Any = import_module("ansible._internal._templating._jinja_bits")
        containers = import_module("ansible._internal._templating._lazy_containers")
        jinja.AnsibleEnvironment.compile = compiling_once(directory)
        jinja._flatten_and_lazify_vars = wrapping_on_demand(
            jinja._flatten_and_lazify_vars, containers
        )
