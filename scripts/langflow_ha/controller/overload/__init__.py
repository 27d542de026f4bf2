"""The overload hook, which runs on the controller and adds a prepared spare node when an alert fires."""
