"""Writes files on the hosts of the lab."""


def put(path: str, text: str, mode: int) -> str:
    """Return shell commands that write the file atomically."""
    folder = path.rpartition("/")[0]
    return (
        f"mkdir -p {folder}\n(umask 077; cat > {path}.new <<'LAB-END'\n{text.rstrip()}\nLAB-END\n)\n"
        f"chmod {mode:o} {path}.new\nmv {path}.new {path}"
    )
