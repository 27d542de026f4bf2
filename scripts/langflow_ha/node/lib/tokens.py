"""Sign in to LangFlow without a password. This needs its virtual environment and its settings (langflow-admin)."""

from __future__ import annotations

import os
import time
from typing import Any

VALID_S = 3600


def access_token(cursor: Any, user: str) -> str:
    """Sign a token for a user's ID, as LangFlow does at a login."""
    import jwt

    algorithm = os.environ.get("LANGFLOW_ALGORITHM", "HS256")
    key = os.environ["LANGFLOW_SECRET_KEY" if algorithm == "HS256" else "LANGFLOW_PRIVATE_KEY"]
    claims = {"sub": user, "type": "access", "exp": int(time.time()) + VALID_S}
    # By the database's clock, which also dates a new password.
    cursor.execute("SELECT extract(epoch FROM now())::float8")
    claims["began"] = cursor.fetchone()[0]
    return str(jwt.encode(claims, key, algorithm))
