---
# The collection holds only entry points; plugins/lookup/playbook.py gives the reason.
namespace: langflow_ha
name: kit
# The version of pyproject.toml, in Galaxy's notation.
version: 0.5.0-dev0
description: Playbooks that run LangFlow in high availability on Debian machines
readme: README.md
authors: [The langflow-ha project]
# Galaxy servers require this. The project has no public address, so it is the manual's example for your own copy.
repository: https://git.example.org/langflow-ha.git
license: [Apache-2.0]
tags: [application, infrastructure, linux]
