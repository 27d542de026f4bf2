"""Write File, Directory and the File System tool, as an ordinary user through the virtual IP."""

import asyncio

import pytest
from lab_files import check_site
from lab_user import lab_name


# Its two logins may wait for the rate limit.
@pytest.mark.last
def test_components_see_the_same_files_on_every_node() -> None:
    asyncio.run(check_site(lab_name()))
