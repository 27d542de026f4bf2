---
# Required, with no default: unread_files, unread_since, unread_notify.
unread_contents: false
