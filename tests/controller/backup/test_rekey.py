"""A staging copy gets production's secrets under its own key, wherever the stream is cut."""

import random

import pytest
from cryptography.fernet import Fernet
from langflow_ha.controller.backup.rekey import cipher, rekeyed

PRODUCTION, STAGING, TENANT, OTHER = (Fernet(Fernet.generate_key()) for _ in range(4))


@pytest.mark.parametrize("seed", range(20))
def test_only_the_tokens_of_a_known_key_change_and_keep_their_length(seed):
    chance = random.Random(seed)
    secrets = [chance.randbytes(chance.randrange(200)) for _ in range(6)]
    tokens = [
        key.encrypt(text) for key, text in zip([PRODUCTION, TENANT] * 3, secrets, strict=True)
    ]
    others = [OTHER.encrypt(b"kept"), b"gAAAAA", b"gAAAAAgAAAAA==", b"gAAA"]
    stream = b"\t".join([*others, *tokens])
    cuts = sorted(chance.sample(range(len(stream)), chance.choice([1, 30, len(stream)])))
    chunks = (stream[a:b] for a, b in zip([0, *cuts], [*cuts, None], strict=True))
    copy = b"".join(rekeyed(chunks, [(PRODUCTION, STAGING), (TENANT, STAGING)]))
    fields = copy.split(b"\t")
    assert len(copy) == len(stream) and fields[:4] == others
    assert [STAGING.decrypt(token) for token in fields[4:]] == secrets


def test_a_key_without_padding_is_the_same_key():
    key = Fernet.generate_key().decode()
    assert cipher(key.rstrip("=")).decrypt(Fernet(key).encrypt(b"text")) == b"text"
