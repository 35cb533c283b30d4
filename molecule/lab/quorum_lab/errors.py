"""The error that ends a command with a message instead of a traceback."""

from __future__ import annotations


class LabError(Exception):
    """A failure that the user can fix. The message explains how."""
