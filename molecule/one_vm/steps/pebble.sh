#!/usr/bin/env bash
# Starts the ACME server pebble on this host. The arguments are its address, and that of the sites.
# Each start makes a new CA, which is then in root.crt. api.crt is the certificate of the server itself.
set -euo pipefail
if ! type -P pebble; then
    find /var/lib/apt/lists -type f -delete  # Those of the image name only a few packages.
    apt-get -qq update </dev/null
    DEBIAN_FRONTEND=noninteractive apt-get -qq -y --no-install-recommends install pebble </dev/null >/dev/null
fi
mkdir -p /root/pebble
cd /root/pebble
[ -e api.crt ] || openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=pebble -addext "subjectAltName=IP:$1" -keyout api.key -out api.crt
grep -q web.example.com /etc/hosts || echo "$2 web.example.com admin.example.com wiki.example.com" >>/etc/hosts
cat >config.json <<END
{"pebble": {"listenAddress": "$1:14000", "managementListenAddress": "$1:15000",
            "certificate": "api.crt", "privateKey": "api.key", "httpPort": 80, "tlsPort": 443}}
END
if systemctl is-active --quiet pebble; then systemctl stop pebble; fi
systemd-run --unit=pebble --collect --same-dir --setenv=PEBBLE_VA_NOSLEEP=1 pebble -config config.json
curl --silent --show-error --fail --noproxy '*' --retry 30 --retry-delay 1 --retry-all-errors --cacert api.crt --output root.crt "https://$1:15000/roots/0"
