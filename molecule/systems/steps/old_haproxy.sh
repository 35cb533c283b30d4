#!/usr/bin/env bash
# Leaves the edited settings of a haproxy behind that was removed, but not purged.
export DEBIAN_FRONTEND=noninteractive
apt-get -qq -y --no-install-recommends install haproxy </dev/null >/dev/null
echo 'Back in a minute.' >>/etc/haproxy/errors/503.http
echo '# edited by hand' >>/etc/default/haproxy
apt-get -qq -y remove haproxy </dev/null >/dev/null
