# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options of this run that belong into a command that it suggests."""

from __future__ import annotations

from ansible import context


def login_options() -> list[str]:
    """Return the options that name the SSH user and its key."""
    options = []
    if user := context.CLIARGS.get("remote_user"):
        options += ["-u", user]
    if path := context.CLIARGS.get("private_key_file"):
        options += ["--private-key", path]
    return options


def password_options() -> list[str]:
    """Return the options by which the run has received the passwords for SSH and sudo."""
    options = []
    if context.CLIARGS.get("ask_pass"):
        options.append("-k")
    elif path := context.CLIARGS.get("connection_password_file"):
        options += ["--connection-password-file", path]
    if context.CLIARGS.get("become_ask_pass"):
        options.append("-K")
    elif path := context.CLIARGS.get("become_password_file"):
        options += ["--become-password-file", path]
    return options
