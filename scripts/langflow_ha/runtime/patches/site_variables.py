"""Give every user and visitor the site's variables, which include the addresses and keys of its models.

LangFlow's own import from the environment copies readable keys into each account, never removes one, and skips visitors.
"""

from inspect import unwrap
from typing import Any
from uuid import NAMESPACE_URL, UUID, uuid5

from langflow_ha.runtime.core.patch import Patch
from langflow_ha.runtime.core.wrapping import Call
from langflow_ha.runtime.support.provided import SETTING, Shared, provided


async def shared_with(user_id: UUID | str, session: Any) -> dict[str, Shared]:
    """Return the site's variables that the user's own do not hide."""
    from langflow.services.variable.service import Variable, select

    # LangFlow empties an optional setting instead of deleting it.
    own = select(Variable.name).where(Variable.user_id == UUID(str(user_id)), Variable.value != "")
    return provided().beside(set(await session.exec(own))) if provided().variables else {}


def fields(name: str, shared: Shared) -> dict[str, Any]:
    """Describe a variable as a row would. Nothing is stored, so a restart is all that a change needs."""
    from langflow.services.variable.service import CREDENTIAL_TYPE, GENERIC_TYPE

    return {
        "id": uuid5(NAMESPACE_URL, f"urn:langflow-ha:variable:{name}"),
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


PATCHES = [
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
    )
]
