import pytest
from langflow_ha.inside.queue.model import Run
from langflow_ha.inside.queue.turns import MAX_REQUEST_BYTES, Lane, accepts, has_room, in_turn


def lane(user, large=False):
    return Lane("webhook", "", user, "flow", large, stranded=False)


def runs(user, count=1, size=0):
    return [Run("", "", user=user, request_bytes=size)] * count


def test_the_user_with_the_fewest_runs_and_the_oldest_turn_goes_first():
    order = in_turn([lane(user) for user in "abcd"], 9, runs("a"), {"b": 2.0, "c": 1.0})
    assert [each.user for each in order] == ["d", "c", "b", "a"]


def test_the_reserve_is_bounded_and_only_for_users_without_a_run():
    assert [has_room(lane(user), 5, runs("a", 5)) for user in "ab"] == [False, True]
    assert not has_room(lane("c"), 5, runs("a", 5) + runs("b"))


def test_a_large_webhook_holds_up_only_its_own_users_large_ones():
    executing = runs("a", size=MAX_REQUEST_BYTES)
    waiting = [lane("a", large=True), lane("a"), lane("b", large=True)]
    assert [has_room(each, 200, executing) for each in waiting] == [False, True, True]
    assert not has_room(lane("b", large=True), 200, executing * 4)


@pytest.mark.parametrize(
    ("waiting", "accepted"),
    [({"a": 99}, "ab"), ({"a": 100}, "b"), ({"a": 100, "b": 5}, ""), ({"c": 121}, "")],
)
def test_a_full_backlog_still_has_some_room_for_other_users(waiting, accepted):
    assert "".join(user for user in "ab" if accepts(waiting, user, 100)) == accepted
