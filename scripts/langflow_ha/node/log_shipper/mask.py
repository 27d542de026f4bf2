"""Pure functions that mask secrets in a log line.

Secrets are matched by pattern, so that a daemon that reads every log need not hold the site's secrets too. Every pattern runs in linear time and has
examples in tests/node/log_shipper/corpus.yml.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass

MASK = "[masked]"

_ESCAPED = re.compile(r"\\(?:[nrt]|u00[0-9a-f]{2})")
"""JSON escapes for newline, tab, `&` and the like. A pattern would take their last character as the start of the next word."""
_BREAK = "\ufdd0"
"""Temporary separator after such an escape. It is a Unicode noncharacter, so it does not occur in text."""

_NAME_OF_ONE = (
    r"(?:passw(?:or)?d|passwd|pwd|passphrase|secret|token|api[_-]?key|access[_-]?key(?:[_-]?id)?"
    r"|(?:secret|private|signing|encryption|account)[_-]?key|credentials?|client[_-]?assertion"
    r"|signature|session[_-]?id|authorization|code[_-]?verifier)"
)
"""Suffixes of names that hold a secret. `tokens` and `token_count` must not match: they count a model's tokens."""
_BEGINS = r"(?:\b|_|(?<=pg)|(?-i:(?<=[a-z0-9])(?=[A-Z])))"
"""The boundary before such a suffix, as in api_token, PGPASSWORD and accessToken."""
_VALUE = (
    r"(?!\\?[\"']?\[masked|(?:bearer|basic|negotiate) \[masked|(?:null|none|true|false)\b)"
    r"""(?:\\"[^"\\]*\\"|"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|["'][^\r\n]*|[^\s,;&"'}\])]+)"""
)
"""A JSON or Python string, possibly nested or unterminated, or else a word. Masked values, nulls and booleans do not match."""


@dataclass(frozen=True, slots=True)
class _Rule:
    pattern: re.Pattern[str]
    replacement: str | Callable[[re.Match[str]], str]


def _quoted_mask(match: re.Match[str]) -> str:
    """Return the name and the mask with the value's original quotes, so that JSON stays valid."""
    value = match["value"]
    quote = next((q for q in ('\\"', '"', "'") if value.startswith(q)), "")
    return f"{match['name']}{quote}{MASK}{quote}"


def _rule(
    pattern: str, replacement: str | Callable[[re.Match[str]], str] = MASK, flags: int = 0
) -> _Rule:
    return _Rule(re.compile(pattern, flags), replacement)


_RULES = (
    # PEM private keys, and pure base64 lines for keys that were logged line by line.
    _rule(
        r"-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(?:-----END [A-Z ]*PRIVATE KEY-----|\Z)",
        flags=re.S,
    ),
    _rule(r"^[A-Za-z0-9+/]{40,76}={0,2}$", flags=re.M),
    # scheme://user:password@host
    _rule(r"(\b[a-z][a-z0-9+.-]{1,20}://[^\s:/@\"']{0,128}):[^\s/@\"']{1,512}@", rf"\1:{MASK}@"),
    # HTTP headers. The authentication scheme stays, because it helps with debugging.
    _rule(r"\b(bearer|basic|negotiate)\s+[A-Za-z0-9._~+/=-]{8,}", rf"\1 {MASK}", re.I),
    _rule(r"\b((?:set-)?cookie\"?'?\s*+[:=]\s*+)(?!\[masked)[^\r\n]+", rf"\1{MASK}", re.I),
    # Tokens with a recognisable format: JWT, Fernet, and those of well-known services.
    _rule(r"\beyJ[A-Za-z0-9_-]{8,}\.[A-Za-z0-9_-]{8,}(?:\.[A-Za-z0-9_-]*)?"),
    _rule(r"\bgAAAAA[A-Za-z0-9_=-]{20,}"),
    _rule(r"\b(?:sk|pk|rk|gsk|hf|lsv2|xai|r8|npm|pypi|sk_live|whsec)[-_][A-Za-z0-9_-]{16,}"),
    _rule(
        r"\b(?:gh[pousr]_|github_pat_|glpat-|xox[abeprs]-|hv[sbr]\.|AIza|ya29\.)[A-Za-z0-9._-]{16,}"
    ),
    _rule(r"\b(?:AKIA|ASIA)[A-Z0-9]{16}\b"),
    # MinIO stores a user under its access key, and logs the path of a failed read.
    _rule(
        r"(config(/|%2F)iam\2(?:policydb\2)?(?:users|service-accounts|sts|sts-users)\2)[\w.-]+",
        rf"\1{MASK}",
    ),
    # name: value, name=value, "name": "value", 'name': 'value'
    _rule(
        rf"(?P<name>{_BEGINS}{_NAME_OF_ONE}\\?[\"']?\s*+(?>=>|[:=])\s*+)(?P<value>{_VALUE})",
        _quoted_mask,
        re.I,
    ),
    # --name value on a command line. In JSON, a line's first word follows a quote or an escape.
    _rule(
        rf"(?P<name>(?:^|[\s\"'{_BREAK}])--?[\w-]*{_NAME_OF_ONE}\s++)(?!-)(?P<value>{_VALUE})",
        _quoted_mask,
        re.I,
    ),
)

_UNIT_SUFFIXES = "service|socket|timer|mount|automount|slice|scope|target|device|path|swap"
_MAIL = _rule(
    rf"[\w.+%-]{{1,64}}@(?:[\w-]{{1,63}}\.){{1,8}}(?!(?:{_UNIT_SUFFIXES})\b)[A-Za-z]{{2,24}}\b"
)
"""Excludes systemd unit names, which can look like email addresses."""


def masker(mail: bool) -> Callable[[str], str]:
    """Return a function that masks a line, including email addresses if `mail` is set."""
    rules = (*_RULES, _MAIL) if mail else _RULES

    def mask(line: str) -> str:
        line = _ESCAPED.sub(rf"\g<0>{_BREAK}", line)
        for rule in rules:
            line = rule.pattern.sub(rule.replacement, line)
        return line.replace(_BREAK, "")

    return mask
