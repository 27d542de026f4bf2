"""An identity provider that only publishes its key and signs ID tokens."""

import base64
import json
import time

from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import padding, rsa
from langflow_ha.dev.rig.gates import Gates
from langflow_ha.dev.rig.processes import LOOPBACK

CLIENT = "langflow"


def _encoded(data):
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


class Provider:
    def __init__(self, cleanup):
        # LangFlow accepts plain HTTP only on this address.
        server = cleanup.enter_context(Gates(LOOPBACK))
        cleanup.callback(server.shutdown)
        self.key, gate = rsa.generate_private_key(65537, 2048), server.new().open()
        modulus = _encoded(self.key.public_key().public_numbers().n.to_bytes(256))
        keys = json.dumps({"keys": [{"kty": "RSA", "e": "AQAB", "n": modulus}]})
        gate.answer = lambda *_: ("application/json", keys)
        self.url = gate.url
        self.environment = {
            "LANGFLOW_EXTERNAL_AUTH_ENABLED": "true",
            "LANGFLOW_EXTERNAL_AUTH_ISSUER": self.url,
            "LANGFLOW_EXTERNAL_AUTH_JWKS_URL": f"{self.url}/keys",
            "LANGFLOW_EXTERNAL_AUTH_AUDIENCE": CLIENT,
            "LANGFLOW_HA_GROUPS_CLAIM": "groups",
            "LANGFLOW_HA_ADMIN_GROUP": "operators",
        }

    def token(self, name, age=0, **claims):
        """Like many providers' tokens, this has neither `sid` nor `auth_time`."""
        now = int(time.time())
        claims = {"iss": self.url, "aud": CLIENT, "sub": name, "preferred_username": name} | claims
        parts = {"alg": "RS256"}, claims | {"iat": now - age, "exp": now + 3600}
        signed = ".".join(_encoded(json.dumps(part).encode()) for part in parts)
        signature = self.key.sign(signed.encode(), padding.PKCS1v15(), hashes.SHA256())
        return f"{signed}.{_encoded(signature)}"
