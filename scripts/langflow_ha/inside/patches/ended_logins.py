"""End a login at its logout, and all of a user's at a new password or a disable.

Both tokens of a login carry its ID and its start, which a refresh passes on. A provider's ID tokens need not say
which login they belong to, so with single sign-on the balancer names it in a header (sso.lua).
"""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from functools import partial
from typing import Any, NamedTuple
from uuid import NAMESPACE_URL, UUID, uuid4, uuid5

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call
from langflow_ha.inside.state import logins


class Login(NamedTuple):
    """`began` is in seconds since 1970. A provider's token does not name LangFlow's `user`."""

    user: str | None
    id: UUID
    began: float


_current: ContextVar[Login | None] = ContextVar("langflow_ha_login", default=None)
_session: ContextVar[Login | None] = ContextVar("langflow_ha_session", default=None)


def auth_settings() -> Any:
    """Return LangFlow's settings for tokens."""
    from langflow.services.deps import get_settings_service

    return get_settings_service().auth_settings


async def installed() -> None:
    """The first request after an upgrade can come before the queue has added the table."""
    from langflow_ha.inside.queue.consumer import consumer

    await consumer().store.install_once()


def login_of(claims: Mapping[str, Any]) -> Login:
    """A token without the kit's claims counts as a login that began when the token was issued."""
    settings, user = auth_settings(), claims["sub"]
    lifetime = {
        "access": settings.ACCESS_TOKEN_EXPIRE_SECONDS,
        "refresh": settings.REFRESH_TOKEN_EXPIRE_SECONDS,
    }[claims["type"]]
    began = float(claims.get("began") or claims["exp"] - lifetime)
    id_ = UUID(claims["sid"]) if "sid" in claims else uuid5(NAMESPACE_URL, f"{user}/{began}")
    return Login(user, id_, began)


@contextmanager
def during(login: Login | None) -> Iterator[None]:
    """Work for a login."""
    outer = _current.set(login)
    try:
        yield
    finally:
        _current.reset(outer)


def claimed_by(token: str) -> Login | None:
    """LangFlow checks the signature before it asks for the user. Single sign-on has tokens of another form."""
    import jwt

    with suppress(jwt.InvalidTokenError, AttributeError, KeyError, TypeError, ValueError):
        return login_of(jwt.decode(token, options={"verify_signature": False}))
    return None


async def authenticate(call: Call, token: str) -> Any:
    """Every request with an access token comes here."""
    with during(claimed_by(token)):
        return await call()


async def note_session(call: Call, scope: dict[str, Any]) -> Any:
    """The name starts with the milliseconds since 1970. The balancer removes a client's own header of this name."""
    session = None
    if named := dict(scope.get("headers", ())).get(b"x-langflow-login"):
        with suppress(ValueError):
            began = int(named.partition(b"-")[0]) / 1000
            session = Login(None, uuid5(NAMESPACE_URL, f"session/{named.decode()}"), began)
    outer = _session.set(session)
    try:
        return await call()
    finally:
        _session.reset(outer)


def bare_login(identity: Any) -> Login:
    """A user's ID tokens that come without a session share one ID, and each begins when it was issued."""
    id_ = uuid5(NAMESPACE_URL, f"tokens/{identity.provider}/{identity.subject}")
    return Login(None, id_, float(identity.claims.get("iat", 0)))


async def sign_on(call: Call, identity: Any) -> Any:
    """Every request with a valid ID token comes here."""
    with during(_session.get() or bare_login(identity)):
        return await call()


async def refresh(call: Call, refresh_token: str) -> Any:
    """The new tokens belong to the same login."""
    from fastapi import HTTPException
    from langflow.services.auth.exceptions import TokenExpiredError

    try:
        return await authenticate(call, refresh_token)
    except TokenExpiredError as error:
        raise HTTPException(401, str(error)) from None


async def user_of_login(call: Call, db: Any, user_id: UUID | str) -> Any:
    """Judge the login in the query for its user, so that no request waits longer and no node needs a cache."""
    from langflow.services.auth.exceptions import TokenExpiredError
    from langflow.services.database.models.user.model import User
    from sqlmodel import select, text

    if not (login := _current.get()) or login.user not in (None, str(user_id)):
        return await call()
    await installed()
    goes_on = text(logins.GOES_ON).bindparams(login=login.id, began=login.began)
    if user := (await db.exec(select(User).where(User.id == UUID(str(user_id)), goes_on))).first():
        return user
    raise TokenExpiredError("This login has ended. Log in again.")


async def begin(call: Call, user_id: UUID | str, db: Any) -> Any:
    """Begin a login, unless this is its refresh."""
    from sqlmodel import text

    login = _current.get()
    with during(login or Login(str(user_id), uuid4(), await db.scalar(text(logins.BEGAN)))):
        return await call()


def with_login(call: Call, data: dict[str, Any]) -> Any:
    """Add the claims."""
    login = _current.get()
    return call(data=data | {"sid": str(login.id), "began": login.began}) if login else call()


async def log_out(call: Call, request: Any) -> Any:
    """End the login of each token that the request has, also of an expired one. LangFlow only deletes the cookies."""
    import jwt
    from langflow.services.auth.exceptions import AuthenticationError
    from langflow.services.auth.external import resolve_external_identity
    from langflow.services.auth.utils import get_jwt_verification_key
    from langflow.services.deps import get_settings_service, session_scope
    from sqlmodel import text

    key, settings = get_jwt_verification_key(get_settings_service()), auth_settings()
    tokens = [value for name, value in request.cookies.items() if "_token_lf" in name]
    bearer = request.headers.get("authorization", "").rpartition(" ")[2]
    lifetime = max(settings.ACCESS_TOKEN_EXPIRE_SECONDS, settings.REFRESH_TOKEN_EXPIRE_SECONDS)
    ending: list[tuple[str, dict[str, Any]]] = []
    for token in [*tokens, bearer]:
        with suppress(jwt.InvalidTokenError, KeyError):
            claims = jwt.decode(token, key, [settings.ALGORITHM], options={"verify_exp": False})
            ending.append((logins.END_ONE, {"login": login_of(claims).id, "seconds": lifetime}))
    if login := _session.get():
        # The provider may renew a copy of the session for ever.
        ending.append((logins.END_ONE, {"login": login.id, "seconds": None}))
    if bearer and settings.EXTERNAL_AUTH_ENABLED:
        with suppress(AuthenticationError):
            login = bare_login(await resolve_external_identity(bearer, settings))
            ending.append((logins.END_SO_FAR, {"login": login.id, "began": login.began}))
    await installed()
    async with session_scope() as session:
        for statement, values in ending:
            await session.exec(text(statement), params=values)
    return await call()


_patch = partial(
    Patch,
    kind="security",
    reason="A copied cookie would outlive a logout, a new password and a disable, for ever.",
)
PATCHES = [
    _patch(
        target="langflow.services.auth.service",
        wraps={
            "AuthService._authenticate_with_token": authenticate,
            "AuthService._materialize_external_user": sign_on,
            "AuthService.create_refresh_token": refresh,
            "AuthService.create_user_tokens": begin,
            "AuthService.create_token": with_login,
            "get_user_by_id": user_of_login,
        },
        needs=(
            "langflow.services.auth.exceptions:TokenExpiredError",
            "langflow.services.auth.external:ExternalIdentity.claims",
            "langflow.services.auth.external:ExternalIdentity.provider",
            "langflow.services.auth.external:ExternalIdentity.subject",
            "langflow.services.database.models.api_key.model:ApiKeyBase.is_active",
            "langflow.services.database.models.user.model:User.is_superuser",
            "langflow.services.database.models.user.model:User.password",
            "langflow.services.database.models.user.model:User.is_active",
            "lfx.services.settings.auth:AuthSettings.ACCESS_TOKEN_EXPIRE_SECONDS",
            "lfx.services.settings.auth:AuthSettings.REFRESH_TOKEN_EXPIRE_SECONDS",
        ),
    ),
    _patch(
        target="langflow.api.v1.login",
        wraps={"logout": log_out},
        needs=(
            '"refresh_token_lf"',
            "langflow.services.auth.exceptions:AuthenticationError",
            "langflow.services.auth.external:resolve_external_identity(token, auth_settings)",
            "langflow.services.auth.utils:get_jwt_verification_key",
            "lfx.services.settings.auth:AuthSettings.EXTERNAL_AUTH_ENABLED",
        ),
    ),
    _patch(
        target="fastapi.applications",
        wraps={"FastAPI.__call__": note_session},
        setting="LANGFLOW_EXTERNAL_AUTH_ENABLED",
    ),
]
