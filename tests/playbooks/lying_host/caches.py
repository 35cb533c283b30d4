# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets ansible-playbook for simulated hosts reuse what it compiles: module payloads, templates and plugins.

ansible-core builds payloads and plugins again in every run, and templates in every task on every host.
A test provides an empty directory in QUORUM_ANSIBLE_CACHE. This file runs before Ansible can import a collection.
"""

from __future__ import annotations

import functools
import gc
import hashlib
import marshal
import os
from collections.abc import Callable
from types import CodeType

CACHE = os.environ.get("QUORUM_ANSIBLE_CACHE", "")


def cached(key: object, build: Callable[[], CodeType]) -> CodeType:
    path = os.path.join(CACHE, hashlib.sha256(repr(key).encode()).hexdigest())
    if os.path.exists(path):
        with open(path, "rb") as file:
            return marshal.loads(file.read())
    code = build()
    with open(f"{path}.{os.urandom(8).hex()}", "wb") as file:
        marshal.dump(code, file)
    os.replace(file.name, path)
    return code


@functools.cache
def load_before_first_fork() -> None:
    """Load the plugins that each worker would otherwise load for itself."""
    from ansible.plugins.loader import action_loader, filter_loader, lookup_loader, test_loader

    action_loader.get("ansible.legacy.normal", class_only=True)
    filter_loader.get("bool")
    lookup_loader.get("env", class_only=True)
    test_loader.get("search")


def install() -> None:
    import ansible.cli
    from ansible._internal._templating import _jinja_bits as jinja
    from ansible.utils.collection_loader import _collection_finder

    compile_template = jinja.AnsibleEnvironment.compile

    def cached_template(environment, *args):
        syntax = [getattr(environment, name) for name in jinja._TEMPLATE_OVERRIDE_FIELD_NAMES]
        context = jinja._TemplateCompileContext.current(optional=True)
        key = (args, syntax, context and context.escape_backslashes)
        return cached(key, lambda: compile_template(environment, *args))

    jinja.AnsibleEnvironment.compile = cached_template
    _collection_finder.compile = lambda **options: cached(options, lambda: compile(**options))
    os.symlink(CACHE, os.path.join(ansible.constants.DEFAULT_LOCAL_TMP, "ansiballz_cache"))
    os.register_at_fork(before=load_before_first_fork, after_in_child=gc.disable)


if CACHE:
    gc.set_threshold(100_000)
    install()
