"""The configuration of the role backend_proxy, for a real HAProxy on loopback."""

import yaml
from jinja2 import Environment, FileSystemLoader
from langflow_ha import ROOT

ROLE = ROOT / "roles/backend_proxy"


def configuration(directory, **settings):
    """The node's certificate, with its key, is `edge.pem` in the directory."""
    values = yaml.safe_load((ROLE / "defaults/main.yml").read_text())
    loader = FileSystemLoader(ROLE / "templates")
    jinja = Environment(loader=loader, trim_blocks=True, keep_trailing_newline=True)
    text = jinja.get_template("haproxy.cfg.j2").render(values | settings, ansible_managed="managed")
    text = text.replace("/run/backend-proxy", str(directory))
    text = text.replace("/etc/backend-proxy/node.crt", f"{directory}/edge.pem")
    return text.replace("/etc/backend-proxy", str(ROLE / "files"))
