"""The configuration of the role backend_proxy, for a real HAProxy on loopback."""

from urllib.parse import unquote_plus

import yaml
from ansible.plugins.filter.core import b64encode
from jinja2 import Environment, FileSystemLoader
from langflow_ha import ROOT
from langflow_ha.controller.filters import egress, members

ROLE = ROOT / "roles/backend_proxy"


def configuration(directory, **settings):
    """The node's certificate, with its key, is `edge.pem` in the directory."""
    values = yaml.safe_load((ROLE / "defaults/main.yml").read_text())
    loader = FileSystemLoader(ROLE / "templates")
    jinja = Environment(loader=loader, trim_blocks=True, keep_trailing_newline=True)
    jinja.filters |= {
        "egress_endpoint": egress.endpoint,
        "is_address": members.is_address,
        "urldecode": unquote_plus,
        "b64encode": b64encode,
    }
    text = jinja.get_template("haproxy.cfg.j2").render(values | settings, ansible_managed="managed")
    text = text.replace("/run/backend-proxy", str(directory))
    text = text.replace("/etc/backend-proxy/node.crt", f"{directory}/edge.pem")
    return text.replace("/etc/backend-proxy", str(ROLE / "files"))
