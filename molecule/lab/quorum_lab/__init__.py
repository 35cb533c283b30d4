"""The lab: real systemd hosts in containers, in a separate network."""
