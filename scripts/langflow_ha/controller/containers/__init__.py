"""The container engine and the Debian base image, for building artefacts and for labs."""
