---
argument_specs:
  main:
    short_description: Notifies a handler when a service's files have changed since it last loaded them
    description:
      - Shared by the roles that restart or reload their service later than they configure it. Those roles set these variables.
    options:
      unread_files:
        description: Files that the service reads only at start or reload. For a symlink, the link's own modification time counts.
        type: list
        elements: path
        required: true
      unread_contents:
        description: For a directory in unread_files, check the files in it and not its own modification time.
        type: bool
        default: false
      unread_since:
        description: File or symlink whose modification time is when the service last read the files.
        type: path
        required: true
      unread_notify:
        description: Handler that restarts or reloads the service, or marks the node for a restart. Empty for none.
        type: str
        required: true
