"""Write File, Directory and the File System tool, as an ordinary user on the share."""

import asyncio

from lab_files import check_site
from lab_user import lab_name


def test_components_see_the_same_files_on_every_node() -> None:
    asyncio.run(check_site(lab_name()))
