"""Cut the controller's CPU time for templates, which is most of a run that changes nothing. Results stay the same.

ansible-core compiles a template each time it is used, and wraps every variable of the task for each template.
The changes patch its internals, so they apply only to the tested release.
"""

from __future__ import annotations

import fcntl
import marshal
import os
from collections.abc import Iterator, Mapping
from types import CodeType
from typing import Any

from ansible.plugins.callback import CallbackBase
from ansible.release import __version__ as ansible_version

DOCUMENTATION = """
name: quick_templates
type: aggregate
short_description: Compiles each template once per run
description:
  - Prints nothing. Without it playbooks do the same, only slower.
"""

TESTED = "2.19"
LENGTH_BYTES = 4


class SharedCode:
    """Compiled templates, shared with forked workers through a file in memory. A template may contain a secret."""

    def __init__(self) -> None:
        self._file = os.memfd_create("templates")
        fcntl.fcntl(self._file, fcntl.F_SETFL, os.O_APPEND)
        self._offset = 0
        self._code: dict[object, CodeType] = {}

    def get(self, key: object) -> CodeType | None:
        """Return the code that any process has stored under the key."""
        if key not in self._code:
            self.read_new()
        return self._code.get(key)

    def put(self, key: Any, code: CodeType) -> None:
        """Store code. One write keeps the records of parallel workers apart."""
        record = marshal.dumps((key, code))
        os.write(self._file, len(record).to_bytes(LENGTH_BYTES) + record)

    def read_new(self) -> None:
        """Load the records that this process has not seen, except one that is still being written."""
        while len(header := os.pread(self._file, LENGTH_BYTES, self._offset)) == LENGTH_BYTES:
            length = int.from_bytes(header)
            record = os.pread(self._file, length, self._offset + LENGTH_BYTES)
            if len(record) < length:
                return
            key, code = marshal.loads(record)  # noqa: S302 - written by this run's own workers
            self._code[key] = code
            self._offset += LENGTH_BYTES + length


def compile_once(shared: SharedCode) -> None:
    """Make Jinja reuse the code of a template with the same text and syntax settings."""
    from ansible._internal._templating import _jinja_bits as jinja

    compile_anew = jinja.AnsibleEnvironment.compile

    def compile_(environment: Any, source: Any, *arguments: Any, **options: Any) -> Any:
        context = jinja._TemplateCompileContext.current(optional=True)
        # Included files arrive with a name. Conditions arrive as syntax trees, whose repr is complete.
        if arguments or options or not context:
            return compile_anew(environment, source, *arguments, **options)
        syntax = [getattr(environment, name) for name in jinja._TEMPLATE_OVERRIDE_FIELD_NAMES]
        key = repr((source, syntax, context.escape_backslashes))
        if not (code := shared.get(key)):
            shared.put(key, code := compile_anew(environment, source))
        return code

    jinja.AnsibleEnvironment.compile = compile_
    # Workers inherit the lexer's regular expressions.
    _ = jinja.AnsibleEnvironment().lexer


def wrap_variables_on_use() -> None:
    """Make a template wrap only the variables that it reads, instead of a task's thousands."""
    from ansible._internal._templating import _jinja_bits as jinja
    from ansible._internal._templating import _lazy_containers as lazy

    class Variables(Mapping[str, Any]):
        def __init__(self, variables: dict[str, Any]) -> None:
            self._variables = variables
            self._used = lazy._AnsibleLazyTemplateMixin._try_create({})

        def __getitem__(self, name: str) -> Any:
            if name not in self._used:
                dict.__setitem__(self._used, name, lazy._LazyValue(self._variables[name]))
            return self._used[name]

        def __contains__(self, name: object) -> bool:
            return name in self._variables

        def __iter__(self) -> Iterator[str]:
            return iter(self._variables)

        def __len__(self) -> int:
            return len(self._variables)

    wrap_all = jinja._flatten_and_lazify_vars

    def layers(variables: Any) -> Any:
        if type(variables) is dict and variables:
            return [Variables(variables)]
        return [variables] if type(variables) is Variables else wrap_all(variables)

    jinja._flatten_and_lazify_vars = layers


class CallbackModule(CallbackBase):  # type: ignore[misc]
    """Provide the callback plugin under the class name that Ansible requires."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "quick_templates"
    CALLBACK_NEEDS_ENABLED = True
    shared: SharedCode | None = None

    def v2_playbook_on_start(self, playbook: Any) -> None:
        """Apply the changes, once for all playbooks of the command."""
        supported = ansible_version.startswith(f"{TESTED}.") and hasattr(os, "memfd_create")
        if supported and not self.shared:
            self.shared = SharedCode()
            compile_once(self.shared)
            wrap_variables_on_use()

    def v2_runner_on_start(self, host: Any, task: Any) -> None:
        """Load new code before the next fork, so that each worker does not have to."""
        if self.shared:
            self.shared.read_new()
