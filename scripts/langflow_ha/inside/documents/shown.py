"""Show a cell's value by its number format. A format that is not known here gives the plain value.

The libraries for this show 31.01.2024 or 37:30 wrongly, or take ten times as long as the parser.
"""

import re
from datetime import date, datetime, time, timedelta
from decimal import ROUND_HALF_UP, Decimal, localcontext
from functools import cache
from typing import Any, NamedTuple

# Text in quotes, an escaped sign, a currency, padding or a colour, and a sign that needs no quotes.
_LITERAL = (
    r'"([^"]*)"|\\(.)|\[\$([^\]-]*)[^\]]*\]|[_*].|\[[A-Za-z]+ ?\d*\]|([-+$()% ]|[^\x00-\x7f])'
)
_LITERALS = rf"(?:{_LITERAL})*"
_DIGITS = r"(?P<whole>(?:[#0?,]*[#0?])?)(?:\.(?P<needed>0*)(?P<optional>[#?]*))?"
_NUMBER = re.compile(rf"(?P<before>{_LITERALS})(?P<digits>{_DIGITS})(?P<after>{_LITERALS})")
_SECTION = re.compile(r'(?:"[^"]*"|\\.|[^;])+')


class _Section(NamedTuple):
    before: str
    after: str
    scale: int
    digits: str
    """A format of Python's."""
    width: int
    optional: int


def _text(literals: str) -> str:
    return re.sub(_LITERAL, lambda found: "".join(filter(None, found.groups())), literals)


def _section(code: str) -> _Section | None:
    if not ((found := _NUMBER.fullmatch(code)) and re.search("[#0]", found["digits"])):
        return None
    needed, optional = len(found["needed"] or ""), len(found["optional"] or "")
    signs = (each[4] for each in re.finditer(_LITERAL, found["before"] + found["after"]))
    return _Section(
        _text(found["before"]),
        _text(found["after"]),
        100 ** list(signs).count("%"),
        f"{',' * (',' in found['whole'])}.{needed + optional}f",
        found["whole"].count("0"),
        optional,
    )


@cache
def _sections(code: str) -> list[_Section | None]:
    """For positive numbers, negative ones and zero. Conditions would change that order."""
    return [None] if re.search(r"\[[<>=]", code) else list(map(_section, _SECTION.findall(code)))


def _number(value: float, code: str) -> str:
    sections = _sections(code)
    index = 1 if value < 0 and len(sections) > 1 else 2 if not value and len(sections) > 2 else 0
    if not (sections and (section := sections[index])):
        return str(plain(value))
    with localcontext(rounding=ROUND_HALF_UP):
        digits = format(Decimal(plain(abs(value))) * section.scale, section.digits)
    whole, _, places = digits.partition(".")
    needed = len(places) - section.optional
    places = places[:needed] + places[needed:].rstrip("0")
    text = (
        f"{section.before}{whole.zfill(section.width)}{'.' * bool(places)}{places}{section.after}"
    )
    # Where only a colour says that a number is negative, the text needs a sign.
    signed = index and re.search("[-(−▲△]", section.before + section.after)
    return f"{'-' * (value < 0 and not signed)}{text.strip()}"


def _clock(seconds: float, code: str) -> str:
    minutes, rest = divmod(round(abs(seconds)), 60)
    return f"{'-' * (seconds < 0)}{minutes // 60}:{minutes % 60:02}" + f":{rest:02}" * ("s" in code)


def plain(value: Any) -> Any:
    """Show a value that has no format. Excel keeps 15 digits."""
    if type(value) is float:
        return f"{value:.15g}"
    return str(value).upper() if type(value) is bool else value


@cache
def _letters(code: str) -> str:
    return re.sub(r'"[^"]*"|\\.|\[(?![hms]+\])[^\]]*\]', "", code.lower())


def shown(value: float | date | time | timedelta, code: str) -> str:
    """A date is always year, month and day, because 01/02 has two meanings."""
    if isinstance(value, int | float):
        return _number(float(value), code)
    code = _letters(code)
    if isinstance(value, timedelta):
        return _clock(value.total_seconds(), code)
    if not isinstance(value, datetime | time):
        return value.isoformat()
    clock = _clock(value.hour * 3600 + value.minute * 60 + value.second, code)
    if isinstance(value, time):
        return clock
    return value.date().isoformat() + f" {clock}" * ("h" in code)
