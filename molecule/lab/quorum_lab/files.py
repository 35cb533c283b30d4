"""Writes files on the hosts of the lab."""


def put(path: str, text: str, mode: int) -> str:
    """Return shell commands that write the file atomically. An unchanged file keeps its modification time."""
    folder = path.rpartition("/")[0]
    return (
        f"mkdir -p {folder}\n(umask 077; cat > {path}.new <<'LAB-END'\n{text.rstrip()}\nLAB-END\n)\n"
        f"chmod {mode:o} {path}.new\ncmp -s {path}.new {path} && rm {path}.new || mv {path}.new {path}"
    )
