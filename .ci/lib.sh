# Shared by the scripts in this directory: cache locations, Python environments and progress messages.
# Sourced with `set -euo pipefail` on; defines functions and exports the cache directory.

CHECKOUT=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
CACHE=$(realpath -ms "${QUORUM_KUBE_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/quorum.kube}")
export QUORUM_KUBE_CACHE=$CACHE
mkdir -p "$CACHE"
# The checks run with the newest ansible-core, on the Python of .python-version. Some repeat with the oldest one.
OLDEST_CORE=2.20 NEWEST_CORE=2.22
# Python packages are installed without bytecode, so Python must be allowed to write it on first use.
unset PYTHONDONTWRITEBYTECODE

say() { printf '%s  %s\n' "$(date +%H:%M:%S)" "$*" >&2; }
# skipped TEXT names a check that cannot run on this machine. The closing summary repeats it.
skipped() { say "skipped: $*"; }
die() { printf 'error: %s\n' "$*" >&2; exit 1; }

# need_packages NAME… installs missing Debian packages. On other distributions, it reports what to install.
need_packages() {
    local missing=() package
    for package; do dpkg-query -W -f '${Status}' "$package" 2>/dev/null | grep -q '^install ok installed$' || missing+=("$package"); done
    [ ${#missing[@]} -gt 0 ] || return 0
    if ! command -v apt-get >/dev/null || [ "$(id -u)" != 0 ]; then die "these packages are needed: ${missing[*]} (install them, or run as root on Debian)"; fi
    say "installing ${missing[*]}"
    (
        flock 9
        # setsid, because an interrupted dpkg blocks every later installation on this machine.
        apt-get update && DEBIAN_FRONTEND=noninteractive setsid --fork --wait apt-get -o DPkg::Lock::Timeout=300 install -y --no-install-recommends "${missing[@]}"
    ) >&2 9>/run/quorum.kube.apt || die "apt-get cannot install ${missing[*]}"
}

need_chromium() {
    if [ -z "${CHROMIUM:-}$(type -P chromium chromium-browser google-chrome google-chrome-stable | head -n 1)" ]; then
        need_packages chromium fonts-dejavu-core
    fi
}

# installed_python 3.14 prints the path of this machine's interpreter, or nothing: the real one, not a version manager's shim.
# The distribution's Python comes first: profile-guided optimization saves a fifth of a playbook's run time.
installed_python() {
    local candidate
    for candidate in /usr/bin/python"$1" /usr/local/bin/python"$1" "$HOME"/.pyenv/versions/"$1".*/bin/python"$1"; do
        if [ -x "$candidate" ]; then echo "$candidate"; return; fi
    done
    candidate=$(type -P "python$1" || true)
    case $candidate in ''|*/shims/*|"$CACHE"/*) ;; *) echo "$candidate" ;; esac
}

# python_for 3.14 also finds the one that need_python has installed.
python_for() {
    local cached=$CACHE/python/$1/bin/python$1
    if [ -x "$cached" ]; then echo "$cached"; else installed_python "$1"; fi
}

# need_python VERSION prints the path of that Python. If this machine has none, it comes from conda-forge.
need_python() (
    exec 8>"$CACHE/.lock-python"
    flock 8
    if python_for "$1" | grep .; then exit; fi
    "$(tools_venv)/bin/python" "$CHECKOUT/tests/assets/install_python.py" "$1" "$CACHE/python/$1" >&2 \
        || die "Python $1 is needed, and cannot be installed from conda-forge; install it yourself"
    python_for "$1"
)

# python_of_core 2.21 prints the interpreter that runs this ansible-core as controller.
python_of_core() {
    case $1 in
        2.20) need_python 3.12 ;;
        2.21|2.22) need_python "$(<"$CHECKOUT/.python-version")" ;;
        *) die "no such ansible-core: $1 (expected $OLDEST_CORE to $NEWEST_CORE)" ;;
    esac
}

# python_version_of_core 2.21 prints the version of that interpreter, such as 3.14.
python_version_of_core() { basename "$(python_of_core "$1")" | sed 's/^python//'; }

# cached_venv NAME PYTHON INSTALLER prints the directory of a virtual environment with tests/requirements/NAME.txt.
# It calls `INSTALLER PYTHON DIRECTORY REQUIREMENTS` on first use, and again when that file or the Python changes.
cached_venv() {
    local requirements=$CHECKOUT/tests/requirements/$1.txt key directory
    key=$( (cat "$requirements"; "$2" -c 'import sys; print(sys.version, sys.executable)') | sha256sum | cut -c1-12)
    directory=$CACHE/venv/$1-$key
    mkdir -p "$CACHE/venv"
    (
        flock 8
        [ ! -e "$directory/.complete" ] || exit 0
        say "installing the Python packages of tests/requirements/$1.txt"
        rm -rf "$directory"
        "$3" "$2" "$directory" "$requirements" && touch "$directory/.complete"
    ) 8>"$CACHE/venv/.lock-$1" >&2 || die "cannot install the Python packages of tests/requirements/$1.txt"
    echo "$directory"
}

# The progress display is not installed yet, so this function prints its own progress.
install_with_pip() (
    set -o pipefail
    "$1" -c 'import ensurepip, venv' 2>/dev/null || need_packages "$(basename "$1")-venv"
    { "$1" -m venv "$2" && "$2/bin/python" -u -m pip install --no-compile --disable-pip-version-check -r "$3"; } | {
        status="creating the virtual environment"
        while read -r -t 8 line || { [ $? -gt 128 ] && say "$status"; }; do
            if [[ $line =~ ^Downloading\ (.*/)?([^-]+)-.*\.whl\ (.*MB.) ]]; then
                status="downloading ${BASH_REMATCH[2]} ${BASH_REMATCH[3]}"
                say "$status"
            elif [[ $line = Installing* ]]; then
                status="unpacking the packages"
                say "$status"
            fi
        done
    }
)

# uv is ten times as fast as pip, but does not read pip's configuration.
# use_uv sets UV to its path, and configures it like pip.
use_uv() {
    local tools index
    tools=$(tools_venv) || exit
    index=${UV_DEFAULT_INDEX:-${PIP_INDEX_URL:-$("$tools/bin/pip" config get global.index-url 2>/dev/null || true)}}
    if [ -n "$index" ]; then export UV_DEFAULT_INDEX=$index; fi
    export UV=$tools/bin/uv UV_CACHE_DIR=$CACHE/uv UV_SYSTEM_CERTS=true UV_HTTP_TIMEOUT=180
}

install_with_uv() (
    use_uv
    "$UV" venv --quiet --seed --python "$1" "$2" && "$UV" pip install --python "$2" -r "$3" 2>&1 | sed -u '/^ + /d' \
        && [ "${PIPESTATUS[0]}" = 0 ]
)

# tools_venv prints the directory of the small environment that sets up everything else, also the other Pythons.
tools_venv() {
    local version python
    for version in 3.15 3.14 3.13 3.12 3.11; do
        python=$(installed_python "$version")
        if [ -n "$python" ]; then cached_venv tools "$python" install_with_pip; return; fi
    done
    die "no Python 3.11 or newer was found; install one (Debian 12: apt-get install python3 python3-venv)"
}

# named_venv NAME [CORE] prints the directory of the environment with tests/requirements/NAME.txt, on the Python of that ansible-core.
named_venv() {
    local python
    python=$(python_of_core "${2:-$NEWEST_CORE}") || exit
    cached_venv "$1" "$python" install_with_uv
}

# venv CORE prints the directory of the environment with that ansible-core.
venv() { named_venv "core-$1" "$1"; }

# demo_venv prints the directory of the environment with only what users install. QUORUM_KUBE_CORE selects that of a test instead.
demo_venv() {
    if [ -n "${QUORUM_KUBE_CORE:-}" ]; then venv "$QUORUM_KUBE_CORE"; else named_venv demo; fi
}

# use_venv DIR puts the tools of that environment and this checkout's collection into the current shell.
use_venv() {
    PATH=$1/bin:$PATH
    ANSIBLE_COLLECTIONS_PATH=$(linked_tree)
    # The playbooks require this. Users have it in the ansible.cfg of their project.
    export PATH ANSIBLE_COLLECTIONS_PATH ANSIBLE_INJECT_FACT_VARS=false
}

# linked_tree prints a collections path in which quorum.kube is a link to the checkout (for ansible-playbook and linters).
linked_tree() {
    local tree
    tree=$CACHE/tree/$(printf %s "$CHECKOUT" | sha256sum | cut -c1-12)
    mkdir -p "$tree/ansible_collections/quorum"
    ln -sfn "$CHECKOUT" "$tree/ansible_collections/quorum/kube"
    echo "$tree"
}

# copied_tree DIR fills DIR with a real copy of what git tracks or would track, which ansible-test and a build need.
copied_tree() {
    local target=$1/ansible_collections/quorum/kube
    mkdir -p "$target"
    (cd "$CHECKOUT" && git ls-files -z --cached --others --exclude-standard --deduplicate \
        | while IFS= read -r -d '' file; do [ -e "$file" ] || [ -L "$file" ] && printf '%s\0' "$file"; done \
        | tar --null --files-from=- -c) | tar -x -C "$target"
    echo "$target"
}
