---
# One editor is enough outside production.
all:
  children:
    langflow_editor:
      hosts:
        n1:
    langflow_runner:
      hosts:
        n2:
        n3:
