---
# Mitogen runs a delegated task with the interpreter path that it discovered on the delegating node. A path such as
# /usr/bin/python3.13 does not exist on a host with another Debian release.
ansible_interpreter_python_fallback: [/usr/bin/python3]
