"""TLS for PyMySQL, from the options of a URL.

PyMySQL uses none without an option. With one, it checks no name unless it has a CA file, and goes on in clear text if
the server offers no TLS.
"""

import ssl
from collections.abc import Mapping
from functools import cache
from importlib import import_module
from typing import Any

SWITCHES = ("ssl_disabled", "ssl_verify_cert", "ssl_verify_identity")
FILES = ("ca", "cert", "key")
NOT_OFFERED = (
    "The database at {host} offers no TLS, which the URL's ssl_ options demand. "
    "Turn on TLS at the server, or remove these options."
)
UNVERIFIED = (
    "The certificate of the database at {host} is not trusted: {error}. Use the host name that it has, "
    "and ask an operator to add its CA to extra_ca_certificates."
)
FAILED = (
    "TLS with the database at {host} failed: {error}. "
    "Turn on TLS 1.2 or later at the server, or add ssl_disabled=true to the URL to use clear text."
)


def context(files: Mapping[str, Any], switches: Mapping[str, bool]) -> ssl.SSLContext:
    """`files` are the other `ssl_` options. A CA among them asks for both checks, as it does in PyMySQL."""
    own_ca = bool(files.get("ca") or files.get("capath"))
    identity = switches.get("ssl_verify_identity", own_ca and files.get("check_hostname", True))
    verified = identity or switches.get("ssl_verify_cert", own_ca)
    result = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    result.check_hostname = identity
    if not verified:
        result.verify_mode = ssl.CERT_NONE
    elif own_ca:
        result.load_verify_locations(files.get("ca"), files.get("capath"))
    else:
        result.load_default_certs()
    if "cert" in files:
        result.load_cert_chain(files["cert"], files.get("key"))
    if "cipher" in files:
        result.set_ciphers(files["cipher"])
    return result


@cache
def connection_class() -> Any:
    """Return a connection that decides between the server's greeting and the login."""
    driver = import_module("pymysql")
    flag = import_module("pymysql.constants.CLIENT").SSL

    class Connection(driver.Connection):  # type: ignore[misc,name-defined]
        def __init__(self, *, demanded: bool, **options: Any) -> None:
            self.demanded = demanded
            super().__init__(**options)

        def _request_authentication(self) -> None:
            if not self.server_capabilities & flag:
                if self.demanded:
                    raise ValueError(NOT_OFFERED.format(host=self.host))
                self.ssl = False
                self.client_flag &= ~flag
            try:
                super()._request_authentication()
            except ssl.SSLError as error:
                text = UNVERIFIED if isinstance(error, ssl.SSLCertVerificationError) else FAILED
                raise ValueError(text.format(host=self.host, error=error)) from error

    return Connection


def connect(dialect: Any, _record: Any, _arguments: Any, given: Mapping[str, Any]) -> Any:
    """Listen to SQLAlchemy's event `do_connect`. None leaves the connection to SQLAlchemy."""
    from sqlalchemy.util import asbool

    # Other drivers' dialects inherit from PyMySQL's, and custom code can bring a context of its own.
    if dialect.driver != "pymysql" or isinstance(given.get("ssl"), ssl.SSLContext):
        return None
    options = dict(given)
    switches = {name: asbool(options.pop(name)) for name in SWITCHES if name in options}
    files = options.pop("ssl", {})
    if not isinstance(files, Mapping):
        raise ValueError("PyMySQL has no option ssl. Use ssl_verify_identity=true.")
    if switches.get("ssl_disabled"):
        return dialect.connect(ssl_disabled=True, **options)
    # Custom code can give these as PyMySQL's own arguments, which would replace the context.
    files = {**files, **{n: options.pop(f"ssl_{n}") for n in FILES if f"ssl_{n}" in options}}
    demanded = bool(files or switches)
    return connection_class()(demanded=demanded, ssl=context(files, switches), **options)
