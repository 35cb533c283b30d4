---
breaking_changes:
  - >-
    node_labels - fails before any change if a node has a declared key with another value that it does not manage.
    That is the new default ``fail_if_different``. Set ``node_labels_conflicts`` (in the module, ``conflicts``) to ``take`` to apply
    your value, or to ``keep`` for the previous warning.
  - >-
    manifest - ``state=absent`` deletes dependents such as the pods of a Job, as kubectl does.
    To keep them, set ``propagationPolicy`` in ``delete_options`` to ``Orphan``.
  - >-
    manifest, node_labels, schedule_info, snapshot - send no token or password to a server with ``http://``, as in kubectl.
    Use its ``https://`` address, or ``kubectl proxy``, which logs in by itself.
  - >-
    The collection no longer requires ``kubernetes.core`` and the Python library ``kubernetes``, but ``urllib3``.
    If you have installed only the collection, run ``pip install -r meta/ee-requirements.txt`` again. If your own tasks use
    ``kubernetes.core``, list it in your requirements, also of an execution environment. A kubeconfig with ``auth-provider`` still needs
    the library. The extra ``ansible`` keeps both.
security_fixes:
  - >-
    manifest, node_labels, schedule_info, snapshot, kubectl-gate - no longer print a kubeconfig or a key that is given as text in place of its path.
    If a log has such an error, replace that key or token.
  - manifest - removes the annotation ``last-applied-configuration`` from a Secret that it has taken over, because it kept the old values.
minor_changes:
  - >-
    kubectl-gate - uses the client of the modules. It waits for an API server that restarts, and accepts HTTPS proxies, passwords and,
    with the library ``kubernetes``, ``auth-provider``.
  - manifest - a run without a change ends with ``unchanged``, and a refused deletion with ``nothing was deleted``.
bugfixes:
  - >-
    addons, manifest, node_labels, schedule_info, snapshot - wait for an API server that restarts, also if it answers 403 or a gateway answers 502.
    A snapshot that an outage has cut short replaces no file.
  - >-
    manifest - ``state=absent`` deletes an object whose manifest has an API version that is no longer served, and fails for a kind that its API has never had.
    The 404 page of a gateway no longer counts as a deleted object.
  - manifest, addons - fail for an object that is being deleted, and for a failed Job that has deleted itself. Without its events, they warn.
  - manifest - counts a write that ends with a timeout or a server error as ``unknown``, and no longer as rejected.
  - manifest, node_labels, schedule_info, snapshot - reach a server at an IP address with urllib3 1.26, and accept ``auth-provider`` with ``kubernetes`` 24.2.
  - preflight - reports a missing library of the client also if the inventory has only node labels.
  - The Python package installs with the extra ``cel`` on Python 3.15, without the CEL runtime. It requires ``cryptography`` 42, which the etcd CA needs.
