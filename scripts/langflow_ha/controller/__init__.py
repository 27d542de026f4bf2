"""Commands and Ansible plugin code that run on the controller. They may import `node`, but not `dev`."""
