"""Give every user and visitor the site's variables, which include the addresses and keys of its models.

LangFlow's own import from the environment copies readable keys into each account, never removes one, and skips visitors.
"""

from inspect import unwrap
from typing import Any
from uuid import NAMESPACE_URL, UUID, uuid5

from langflow_ha.inside.config.provided import SETTING, Shared, provided
from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


async def shared_with(user_id: UUID | str, session: Any) -> dict[str, Shared]:
    """Return the site's variables that the user's own do not hide."""
    from langflow.services.variable.service import Variable, select

    # LangFlow empties an optional setting instead of deleting it.
    own = select(Variable.name).where(Variable.user_id == UUID(str(user_id)), Variable.value != "")
    return provided().beside(set(await session.exec(own))) if provided().variables else {}


def identify(name: str) -> UUID:
    """Return the ID of a variable of the site."""
    return uuid5(NAMESPACE_URL, f"urn:langflow-ha:variable:{name}")


def fields(name: str, shared: Shared) -> dict[str, Any]:
    """Describe a variable as a row would. Nothing is stored, so a change takes effect at once."""
    from langflow.services.variable.service import CREDENTIAL_TYPE, GENERIC_TYPE

    return {
        "id": identify(name),
        "name": name,
        "type": CREDENTIAL_TYPE if shared.secret else GENERIC_TYPE,
        "default_fields": [],
    }


async def get_object(call: Call, user_id: UUID | str, name: str, session: Any) -> Any:
    """Return a row that is in no session."""
    from langflow.services.auth.utils import encrypt_api_key
    from langflow.services.variable.service import Variable

    if name in provided().variables and (shared := (await shared_with(user_id, session)).get(name)):
        value = encrypt_api_key(shared.value) if shared.secret else shared.value
        return Variable(**fields(name, shared), value=value, user_id=user_id)
    return await call()


async def get_all(call: Call, user_id: UUID | str, session: Any) -> Any:
    """List the site's variables after the user's own, without secret values."""
    from langflow.services.variable.service import VariableRead

    shared = await shared_with(user_id, session)
    return [own for own in await call() if own.name not in shared] + [
        VariableRead(
            **fields(name, each), value=None if each.secret else each.value, has_value=True
        )
        for name, each in shared.items()
    ]


async def list_own(_call: Call, self: Any, user_id: UUID | str, session: Any) -> list[str]:
    """These are the names that a user cannot create again."""
    return [own.name for own in await unwrap(type(self).get_all)(self, user_id, session)]


async def get_decrypted(call: Call, user_id: UUID | str, session: Any) -> Any:
    """Add the site's values, in which a key is only a placeholder."""
    shared = {name: each.value for name, each in (await shared_with(user_id, session)).items()}
    return shared | await call()


async def get_available(call: Call, user_id: UUID | str, names: set[str], session: Any) -> Any:
    """Add the site's names."""
    return names.intersection(await shared_with(user_id, session)) | await call()


def name_of(variable_id: UUID) -> str | None:
    """The editor keeps the IDs that it has listed, also of a variable that its last request has hidden."""
    return next((name for name in provided().variables if identify(name) == variable_id), None)


def refusal(name: str) -> Exception:
    """Not 403, on which the editor renews its login."""
    from fastapi import HTTPException

    detail = f"The site provides {name} to all users, so you cannot empty or delete it. Enter a value of your own to use instead."
    return HTTPException(400, detail)


async def update(
    call: Call,
    session: Any,
    variable_id: UUID,
    variable: Any,
    current_user: Any,
    provider_policy_attributes: Any,
) -> Any:
    """The editor saves a user's own value by changing the site's variable. Store it as the user's own."""
    from langflow.api.v1.variable import VariableCreate, create_variable
    from langflow.services.variable.service import Variable, select

    if not (name := name_of(variable_id)):
        return await call()
    if not variable.value:
        raise refusal(name)

    async def store(name: str, shared: Shared, value: str, applies_to: list[str]) -> Any:
        own = select(Variable.id).where(Variable.user_id == current_user.id, Variable.name == name)
        if own_id := (await session.exec(own)).first():
            return await call(variable_id=own_id, variable=type(variable)(id=own_id, value=value))
        new = VariableCreate(
            name=name,
            type=fields(name, shared)["type"],
            value=value,
            default_fields=applies_to,
        )
        return await create_variable(
            session=session,
            variable=new,
            current_user=current_user,
            provider_policy_attributes=provider_policy_attributes,
        )

    shown, own_name = await shared_with(current_user.id, session), variable.name or name
    stored = await store(
        own_name, provided().variables[name], variable.value, variable.default_fields or []
    )
    # An own key hides the site's address. The editor has shown that address and tried the key there, so it is kept.
    for other, shared in shown.items():
        if other != own_name and own_name in shared.yields_to and not shared.secret:
            await store(other, shared, shared.value, [])
    return stored


async def delete(call: Call, variable_id: UUID) -> Any:
    """LangFlow would answer that the variable does not exist."""
    if name := name_of(variable_id):
        raise refusal(name)
    return await call()


PATCHES = [
    Patch(
        target="langflow.api.v1.variable",
        wraps={"update_variable": update, "delete_variable": delete},
        needs=(
            "VariableCreate",
            "create_variable(session, variable, current_user, provider_policy_attributes)",
        ),
        kind="convenience",
        reason="The editor could not save a user's own key beside the site's.",
        setting=SETTING,
    ),
    Patch(
        target="langflow.services.variable.service",
        wraps={
            "DatabaseVariableService.get_variable_object": get_object,
            "DatabaseVariableService.get_all": get_all,
            "DatabaseVariableService.list_variables": list_own,
            "DatabaseVariableService.get_all_decrypted_variables": get_decrypted,
            "DatabaseVariableService.get_available_variable_names": get_available,
        },
        needs=(
            *("Variable", "VariableRead", "CREDENTIAL_TYPE", "GENERIC_TYPE", "select"),
            "langflow.services.auth.utils:encrypt_api_key",
        ),
        kind="convenience",
        reason="Each user would have to enter the site's models and variables, and visitors would have none.",
        setting=SETTING,
    ),
]
