"""A wrapped function takes every call that it took before."""

import asyncio
import inspect
import itertools
from dataclasses import replace
from types import ModuleType

import pytest
from fastapi import APIRouter, FastAPI
from langflow_ha.inside.core import hook, order
from langflow_ha.inside.core.patch import Patch, discover, wrappers
from langflow_ha.inside.core.wrapping import wrap, wrapped

PATCH = Patch(target="module", kind="correctness", reason="", name="mine")


def original(job, work=None, *args, mark=True, **kwargs):
    return job, work, args, mark, kwargs


def module_of(**members):
    module = ModuleType("module")
    vars(module).update(members)
    return module


def calls():
    """Every way to pass the parameters by position, by name or not at all."""
    names = ("job", "work", "mark", "other")
    for count, size in itertools.product(range(4), range(5)):
        for chosen in itertools.combinations(names, size):
            yield tuple(range(count)), {name: name for name in chosen}


def test_a_wrapper_sees_and_changes_a_parameter_however_it_is_passed():
    def wrapper(call, work, mark, kwargs):
        return call(work=[work], mark=[mark], kwargs=kwargs | {"seen": list(kwargs)})

    function, valid = wrapped(original, wrapper), 0
    for arguments, options in calls():
        try:
            job, work, args, mark, kwargs = original(*arguments, **options)
        except TypeError:
            with pytest.raises(TypeError):
                function(*arguments, **options)
        else:
            valid += 1
            expected = job, [work], args, [mark], kwargs | {"seen": list(kwargs)}
            assert function(*arguments, **options) == expected
    assert valid == 24


def test_signature_and_kind_are_the_originals_but_its_marks_are_not():
    class Service:
        @staticmethod
        async def find(job: int = 1):
            return job

        @classmethod
        def make(cls):
            return cls

    async def doubled(call, job):
        return await call(job=2 * job)

    before, Service.find.delegates_to = inspect.signature(Service.find), "other"
    wrap(Service, "find", doubled)
    wrap(Service, "make", lambda call, cls: [call(), cls])
    assert inspect.signature(Service.find) == before and inspect.iscoroutinefunction(Service.find)
    assert not hasattr(Service.find, "delegates_to")
    assert asyncio.run(Service().find()) == 2 and Service().make() == [Service, Service]


async def awaited(call): ...


@pytest.mark.parametrize(
    ("function", "wrapper", "reason"),
    [
        (original, lambda call, renamed: None, "has no parameter renamed"),
        (original, lambda call, **options: None, "must name each parameter"),
        (original, awaited, "is async"),
        (calls, lambda call: None, "generator"),
    ],
)
def test_a_wrapper_that_does_not_fit_is_refused_before_any_call(function, wrapper, reason):
    with pytest.raises(TypeError, match=reason):
        wrapped(function, wrapper)


def test_a_wrapper_changes_only_what_it_declares():
    with pytest.raises(TypeError, match="changes work"):
        wrapped(original, lambda call: call(work=1))(0)


def test_a_route_follows_its_wrapped_function():
    module = module_of(router=(router := APIRouter()), page=router.get("/a")(lambda: "stock"))
    wrap(module, "page", lambda call: f"{call()}, wrapped")
    (app := FastAPI()).include_router(router)
    assert router.routes[0].dependant.call() == "stock, wrapped"
    assert list(app.openapi()["paths"]) == ["/a"]


def test_a_patch_cannot_replace_a_function_by_hand():
    def apply(module):
        module.Service.run = lambda self, renamed: None

    module = module_of(Service=type("Service", (), {"run": original}))
    with pytest.raises(SystemExit, match=r"Service\.run was replaced"):
        hook.change(module, [replace(PATCH, apply=apply)])


def test_patches_of_one_function_follow_its_list(monkeypatch):
    def adding(name):
        return replace(PATCH, name=name, wraps={"run": lambda call: [name, *call()]})

    module, patches = module_of(run=list), list(map(adding, "abc"))
    with pytest.raises(ValueError, match=r"order\.py must list"):
        hook.change(module, patches)
    monkeypatch.setitem(order.ORDER, "module:run", ("b", "c", "a"))
    hook.change(module, patches)
    assert module.run() == ["b", "c", "a"]


def test_the_lists_name_exactly_the_patches_that_share_a_function():
    sharing = {}
    for patch, path in reversed(wrappers(discover())):
        sharing.setdefault(f"{patch.target}:{path}", {})[patch.name] = None
    assert {f: tuple(names) for f, names in sharing.items() if len(names) > 1} == order.ORDER
