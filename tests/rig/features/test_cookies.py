"""A browser with as many cookies as the role's balancer lets through."""

import pytest

OTHERS = "; ".join(f"c{n}={'x' * 4000}" for n in range(11))


def cookies(user, others):
    token = user.bearer["authorization"].removeprefix("Bearer ")
    return {"cookie": f"{others}; access_token_lf={token}", "x-api-key": ""}


def test_the_login_cookie_is_found_among_the_others(alice, n1):
    me = alice.call("GET", "/api/v1/users/whoami", via=n1, headers=cookies(alice, OTHERS))
    assert me["id"] == alice.id


@pytest.mark.kit
def test_other_cookies_do_not_change_the_answer_to_a_websocket(alice, n1):
    upgrade = {"connection": "upgrade", "upgrade": "websocket", "sec-websocket-version": "13"}
    upgrade["sec-websocket-key"] = "A" * 22 + "=="
    few, many = (
        alice.send("GET", "/api/v1/voice/ws", via=n1, headers=upgrade | cookies(alice, others))
        for others in ("a=1", OTHERS)
    )
    assert (many.status_code, many.text) == (few.status_code, few.text)
