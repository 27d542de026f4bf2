"""CSV files as people save them."""

import pytest
from langflow_ha.controller.users.accounts import BadInput
from langflow_ha.controller.users.files import identities, read

PLAIN = 'username,password\nzoë,"a,b;""c"" d1"\nbob,\n'


@pytest.mark.parametrize(
    "data",
    [
        PLAIN.encode(),
        PLAIN.replace("\n", "\r\n").encode("utf-8-sig"),
        PLAIN.replace("\n", "\r").encode("cp1252"),
        PLAIN.replace("ë", "e\u0308").encode("utf-16"),
        'sep=;\nTeam;;\n;;\nRole;User Name ;Password;\nuser; zoë\xa0;"a,b;""c"" d1";\n\nuser;bob\n'.encode(),
        'Password\tE-mail\n"a,b;""c"" d1"\tzoë\n\tbob\n\tbob\n'.encode(),
        'email,login,password\nz@example.org,zoë,"a,b;""c"" d1"\nb@example.org,bob,\n'.encode(),
    ],
)
def test_each_form_gives_the_same_accounts(data):
    assert read(data).passwords == {"zoë": 'a,b;"c" d1', "bob": ""}


def test_another_column_can_be_named():
    sheet = read(b"Konto;Email\nann;a@example.org\n", "konto")
    assert (sheet.passwords, sheet.used, sheet.ignored) == ({"ann": ""}, ["Konto"], ["Email"])


@pytest.mark.parametrize(
    ("data", "message"),
    [
        (b"", "add a header row"),
        (b"Name,Role\nann,user\nbob,admin\n", "--column"),
        (b"username\n", "no row below the header"),
        (b"PK\x03\x04", "save it as CSV"),
        ("username\nann".encode("utf-16-le"), "save it as UTF-8"),
        (b"username,Username\na,b\n", "two columns"),
        (b"username,password,\nann,PLANTED,PLANTED\n", "line 2: it has more cells"),
        (b"username,password\nann;PLANTED12\n", "line 2: the user name has ';' at position 4"),
        (b'username,password\nann,"PLANTED12\nbob,\n', "check the quotation marks"),
        (b"username,password\n,PLANTED12\nbob,PLANTED\n", "line 2: .*\nline 3: the password has 7"),
        (b"username,password\nann,PLANTED12 \n", "line 2: the password has a space"),
        (b"username,password\nann," + b"PLANTED" * 11, "at most 72 bytes"),
        (b"username\nann\nAnn\n", "line 3: Ann differs from line 2"),
    ],
)
def test_a_bad_file_is_refused_without_showing_a_password(data, message):
    with pytest.raises(BadInput, match=message) as refusal:
        read(data)
    assert "PLANTED" not in str(refusal.value)


def test_a_user_has_the_teams_of_all_their_rows():
    sheet = read('Login;Teams\r\nann;"Sales; Süd|Desk"\r\nbob;\r\nann;HR\r\n'.encode("cp1252"))
    assert sheet.members == [(team, "ann") for team in ("Desk", "HR", "Sales", "Süd")]


@pytest.mark.parametrize(
    ("text", "why"),
    [
        ("username,id\nann,1", "--identity-column"),
        ("username,identity\nann,1\nbob, 1", "line 2 has"),
    ],
)
def test_a_link_needs_an_identity_of_its_own(text, why):
    with pytest.raises(BadInput, match=why):
        identities(text.encode(), "", "identity")
