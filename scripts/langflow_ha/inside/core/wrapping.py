"""Put a wrapper around a function, so that every call that fitted the function still fits.

A wrapper takes a `Call`, and then only the parameters that it reads or changes, by the original's names:

    async def wrapper(call: Call, job_id: UUID) -> Any:
        return await call(job_id=other)

Callers still see the original's signature and kind. A keyword-only parameter of the wrapper may also be one that the
original takes through `**`.
"""

import inspect
from collections.abc import Callable, Mapping
from functools import update_wrapper
from inspect import Parameter
from typing import Any, NamedTuple

Wrapper = Callable[..., Any]


class Place(NamedTuple):
    """Where a call has one parameter. For the original's `**`, `others` lists the keywords that are not part of it."""

    position: int | None
    default: object
    others: frozenset[str] | None = None


class Call:
    """One call of the original. Calling this goes on with the caller's arguments, except for those given."""

    __slots__ = ("_arguments", "_options", "_original", "_places")

    def __init__(
        self,
        original: Callable[..., Any],
        places: Mapping[str, Place],
        arguments: tuple[Any, ...],
        options: dict[str, Any],
    ) -> None:
        self._original, self._places = original, places
        self._arguments, self._options = arguments, options

    def __call__(self, /, **changes: Any) -> Any:
        arguments, options = list(self._arguments), self._options.copy()
        for name, value in changes.items():
            if not (place := self._places.get(name)):
                raise TypeError(f"a wrapper changes {name}, which is none of its parameters")
            if place.others is not None:
                options = {key: options[key] for key in place.others & options.keys()} | value
            elif place.position is not None and place.position < len(arguments):
                arguments[place.position] = value
            else:
                options[name] = value
        return self._original(*arguments, **options)

    def run(self, wrapper: Wrapper) -> Any:
        """Give a wrapper its parameters."""
        arguments, options, values = self._arguments, self._options, {}
        for name, (position, default, others) in self._places.items():
            if others is not None:
                values[name] = {key: options[key] for key in options.keys() - others}
            elif position is not None and position < len(arguments):
                values[name] = arguments[position]
            elif name in options or default is not Parameter.empty:
                values[name] = options.get(name, default)
        return wrapper(self, **values)


def parameters(wrapper: Wrapper) -> list[Parameter]:
    """Return the parameters that a wrapper wants of the original."""
    wanted = list(inspect.signature(wrapper).parameters.values())[1:]
    if any(each.kind in (each.VAR_POSITIONAL, each.VAR_KEYWORD) for each in wanted):
        raise TypeError(f"{wrapper.__name__} must name each parameter that it reads")
    return wanted


def _places(original: Callable[..., Any], wrapper: Wrapper) -> dict[str, Place]:
    has, places = inspect.signature(original).parameters, {}
    for wanted in parameters(wrapper):
        if not (found := has.get(wanted.name)) and wanted.kind is wanted.KEYWORD_ONLY:
            places[wanted.name] = Place(None, wanted.default)
        elif not found or found.kind is found.VAR_POSITIONAL:
            raise TypeError(f"{original.__qualname__} has no parameter {wanted.name}")
        elif found.kind is found.VAR_KEYWORD:
            places[wanted.name] = Place(None, {}, frozenset(has) - {found.name})
        else:
            position = None if found.kind is found.KEYWORD_ONLY else list(has).index(found.name)
            places[wanted.name] = Place(position, found.default)
    return places


def wrapped(original: Callable[..., Any], wrapper: Wrapper) -> Callable[..., Any]:
    """Return the function that replaces `original`. Raises TypeError if the wrapper does not fit it."""
    if inspect.isgeneratorfunction(original) or inspect.isasyncgenfunction(original):
        raise TypeError(f"{original.__qualname__} is a generator, which cannot be wrapped")
    if (awaited := inspect.iscoroutinefunction(original)) != inspect.iscoroutinefunction(wrapper):
        raise TypeError(f"only one of {original.__qualname__} and its wrapper is async")
    places = _places(original, wrapper)

    def function(*arguments: Any, **options: Any) -> Any:
        return Call(original, places, arguments, options).run(wrapper)

    async def coroutine(*arguments: Any, **options: Any) -> Any:
        return await Call(original, places, arguments, options).run(wrapper)

    # Attributes are not copied: with its mark `delegates_to`, LangFlow would call another method instead.
    replacement = update_wrapper(coroutine if awaited else function, original, updated=())
    vars(replacement)["wrapper"] = wrapper
    return replacement


def wrap(owner: object, path: str, wrapper: Wrapper) -> None:
    """Wrap a function of a module or class. `path` is its name, or `Class.name`."""
    *classes, name = path.split(".")
    for each in classes:
        owner = getattr(owner, each)
    found = inspect.getattr_static(owner, name)
    if isinstance(found, (staticmethod, classmethod)):
        setattr(owner, name, type(found)(wrapped(found.__func__, wrapper)))
        return
    setattr(owner, name, replacement := wrapped(found, wrapper))
    # FastAPI's decorator has stored the original in a route.
    for router in (value for value in vars(owner).values() if type(value).__name__ == "APIRouter"):
        for route in router.routes:
            if getattr(route, "endpoint", None) is found:
                route.endpoint = route.dependant.call = replacement
