#!/usr/bin/env bash
# Usage: sources.sh DIRECTORY
# Builds the add-ons of examples/platform. The files of the Go modules replace the URLs of the same releases.
set -euo pipefail
target=$1
example=$(dirname "$(readlink -f "$0")")/../../../examples/platform
fetch() { "$example/../../tests/assets/fetch" --copy "$1"; }
kustomize=$(fetch kustomize)/kustomize

build() { # the add-on, a program of its project
    local addon=$target/$1 cached url
    cached=$(fetch "$2")
    # No match means that the example and the lab have different versions.
    url=$(grep -o "https://.*/v${cached##*-v}/.*" "$addon/kustomization.yaml")
    cp "$cached/manifests/${url##*/}" "$addon/upstream.yaml"
    sed -i "s|$url|upstream.yaml|" "$addon/kustomization.yaml"
    "$kustomize" build "$addon" >"$addon.yml"
    rm "$addon"/*.yaml
    mv "$addon.yml" "$addon/"
}

rm -rf "${target:?}"/{local-path,metallb,notes}
mkdir -p "$target"
cp -r "$example/addons/." "$target"
build local-path local-path-provisioner
build metallb metallb-speaker
