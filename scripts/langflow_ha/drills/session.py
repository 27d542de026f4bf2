"""Build an engine for a site: login, client load and a lock against concurrent drills."""

from __future__ import annotations

import asyncio
import contextlib
import fcntl
import signal
from collections.abc import AsyncIterator, Iterator

import httpx

from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.node_program import NoAnswer
from langflow_ha.controller.site.remote import Remote, SshRemote
from langflow_ha.controller.status.gather import gather
from langflow_ha.controller.users.remote import ask
from langflow_ha.drills import capacity, optional_load, tasks
from langflow_ha.drills.api.http import Api, ApiError, client, tls_context
from langflow_ha.drills.catalogue.classes import ALL
from langflow_ha.drills.clients import leftovers
from langflow_ha.drills.clients.database_load import DatabaseLoad
from langflow_ha.drills.clients.load import Load
from langflow_ha.drills.engine import Engine, Say
from langflow_ha.drills.model import Acknowledged
from langflow_ha.drills.runs import lost, user
from langflow_ha.drills.runs.client import counted_runs
from langflow_ha.node.cluster_status.model import ClusterView
from langflow_ha.node.users.accounts import KIT_NAME

ATTEMPTS = 6
TIDY_S = 60.0
"""Timeout for the cleanup at the end; `langflow-ha drill clean` removes what remains."""


class SessionError(Exception):
    """Drills cannot start; the text says why and what to do."""


@contextlib.contextmanager
def only_one(site: Site) -> Iterator[None]:
    """Hold the lock of a site; raises SessionError when another drill of this controller runs."""
    site.state_directory.mkdir(parents=True, exist_ok=True)
    with (site.state_directory / "lock").open("w") as stream:
        try:
            fcntl.flock(stream, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise SessionError(
                f"another drill is running against {site.name}; wait for it to end"
            ) from None
        yield


async def logged_in(
    site: Site, http: httpx.AsyncClient | None = None, *, administrator: bool = False
) -> Api:
    """Return a superuser's API with a login, a key and the echo flow; raises SessionError.

    It is the kit's account, unless `administrator` is preferred. If LangFlow refuses one, the other stands in.
    """
    if not site.credentials:
        raise SessionError(
            "LangFlow's secrets are not in the inventory; "
            "give --vault-password-file so that the vault can be read"
        )
    api = Api(http or client(site.url, site.ca_file))
    first, second = (_as_administrator, _as_kit) if administrator else (_as_kit, _as_administrator)
    try:
        if (refusal := await first(api, site)) and (other := await second(api, site)):
            raise ApiError(f"{refusal}; {other}", 401)
        await api.prepare()
    except (httpx.HTTPError, ApiError, KeyError, ValueError, OSError) as error:
        await api.close()
        raise SessionError(
            f"login at {site.url} failed: {str(error) or type(error).__name__}"
        ) from error
    return api


async def _as_kit(api: Api, site: Site) -> str:
    if not (password := site.credentials.get("kit")):
        return "secret_langflow_secret_key is not in the inventory"
    if not await _log_in(api, KIT_NAME, password):
        return ""
    # The account is missing on a site of an earlier kit and after a restore, and a new secret key changes its password.
    try:
        await ask(site, SshRemote(), "repair-kit", [{"password": password}], "")
    except NoAnswer as error:
        return f"the account {KIT_NAME} could not be set up ({error})"
    return await _log_in(api, KIT_NAME, password)


async def _as_administrator(api: Api, site: Site) -> str:
    if not (password := site.credentials.get("password")):
        return "secret_langflow_superuser_password is not in the inventory"
    return await _log_in(api, site.superuser, password, site.credentials.get("former", ""))


async def _log_in(api: Api, name: str, password: str, former: str = "") -> str:
    """Return why LangFlow refuses the account, or "". Raises ApiError and httpx.HTTPError for other failures."""
    for attempt in range(ATTEMPTS):
        try:
            await api.login(name, password, former)
            break
        except (httpx.HTTPError, ApiError) as error:
            if isinstance(error, ApiError) and error.status in (400, 401):
                return f"as {name}, {error}"
            limited = isinstance(error, ApiError) and error.status == 429
            if attempt == ATTEMPTS - 1 or (isinstance(error, ApiError) and not limited):
                raise
            # LangFlow allows five logins a minute from one address.
            await asyncio.sleep(15 if limited else 2)
    return ""


@contextlib.asynccontextmanager
async def ordinary_user(admin: Api, http: httpx.AsyncClient) -> AsyncIterator[Api]:
    """Yield a temporary user who stays logged in and has the load's flows; raises SessionError.

    The superuser is exempt from checks that everyone else's runs must pass.
    """
    async with contextlib.AsyncExitStack() as stack:
        try:
            api = await stack.enter_async_context(user.temporary(admin, http))
            await api.add_flows()
        except (httpx.HTTPError, ApiError, KeyError, ValueError, OSError) as error:
            reason = str(error) or type(error).__name__
            raise SessionError(f"the drill's user could not be set up: {reason}") from error
        renewal = asyncio.create_task(api.stay_logged_in())
        try:
            yield api
        finally:
            await tasks.end([renewal])
            # LangFlow removes a deleted user's data later (1.13) or only in part (1.12).
            with contextlib.suppress(httpx.HTTPError, ApiError, TimeoutError, ValueError):
                async with asyncio.timeout(TIDY_S):
                    if admin.made:
                        await leftovers.remove_own(admin)
                    await leftovers.remove_own(api)
                    flows = (api.echo_id, api.webhook_id)
                    await api.clean([Acknowledged("flow", id_, 0, "") for id_ in flows])


def interrupt_on_signals() -> None:
    """Treat SIGTERM and SIGHUP like Ctrl-C, so that the fault is reverted before exit."""
    task = asyncio.current_task()

    def interrupt() -> None:
        # A terminal that closes sends more than one signal, and the second would interrupt the undo.
        if task and not task.cancelling():
            task.cancel()

    for number in (signal.SIGTERM, signal.SIGHUP):
        # Leave a signal ignored if `nohup` set it so.
        if signal.getsignal(number) is not signal.SIG_IGN:
            asyncio.get_running_loop().add_signal_handler(number, interrupt)


@contextlib.asynccontextmanager
async def session(
    site: Site,
    say: Say,
    remote: Remote | None = None,
    seed: int = 0,
    load: float = 1.0,
    callback_port: int = 0,
    *,
    long_runs: bool = False,
) -> AsyncIterator[Engine]:
    """Yield an engine that is ready to run drills; removes what it left in LangFlow afterwards.

    `load`: share of the usual client load, or `capacity.AUTO`. `long_runs`: whether that load includes them.
    """
    connection = remote or SshRemote()
    interrupt_on_signals()

    async def view() -> ClusterView:
        return await gather(site, connection)

    with only_one(site):
        if not any("langflow" in node.groups for node in site.nodes):
            yield Engine(site, connection, view, lambda: DatabaseLoad(site, connection), say, seed)
            return
        context = tls_context(site.ca_file)
        async with contextlib.AsyncExitStack() as stack:
            admin = await logged_in(site)
            stack.push_async_callback(admin.close)
            stack.push_async_callback(tasks.end, [asyncio.create_task(admin.stay_logged_in())])
            http = await stack.enter_async_context(client(site.url, site.ca_file))
            api = await stack.enter_async_context(ordinary_user(admin, http))
            stack.push_async_callback(lost.dismiss, site, connection, (api.echo_id, api.webhook_id))

            def clients() -> Load:
                return Load(site.url, context, api, engine.size.load)

            engine = optional_load.PartialLoadEngine(site, connection, view, clients, say, seed)
            engine.api = api
            engine.left_out = await optional_load.prepare(site, api, say)
            served = [cls for cls in ALL if cls not in engine.left_out]
            engine.counted_runs = lambda: counted_runs(site, admin, port=callback_port)
            probe, runs = Load(site.url, context, api), engine.counted_runs if long_runs else None
            engine.size = await capacity.size(load, probe, served, say, runs)
            yield engine
