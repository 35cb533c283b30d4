#!/usr/bin/env bash
# Lets a year pass for the certificates of a cluster, except for its CAs: expire.sh CONTROL_PLANE_HOST [HOST]…
# Each kubelet restarts, and so fails. That of the first host has its certificate in kubelet.conf, as after an earlier repair by hand.
set -euo pipefail
. "$(dirname "$0")/lib.sh"

pki=/etc/kubernetes/pki client=/var/lib/kubelet/pki/kubelet-client-current.pem

# expired CA: signs the certificate on stdin again, with the same key and names. openssl does that only for a request.
expired() {
    on "$first" bash -euo pipefail -c 'old=$(cat)
        openssl x509 -x509toreq -signkey "$0.key" -copy_extensions copy -ext subjectAltName,keyUsage,extendedKeyUsage <<<"$old" |
            openssl x509 -req -CA "$0.crt" -CAkey "$0.key" -set_serial "$RANDOM" -days 0 -copy_extensions copy \
                -force_pubkey <(openssl x509 -noout -pubkey <<<"$old")' "$pki/$1" 2> >(grep -v '^subject=\|signature ok' >&2)
}

# replace HOST PATH: with stdin, which can come from that file
replace() { on "$1" sh -c 'text=$(cat) && test -n "$text" && echo "$text" >"$0"' "$2"; }

expire_control_plane() {
    local name certificate
    for name in apiserver:ca apiserver-kubelet-client:ca front-proxy-client:front-proxy-ca {apiserver-etcd-client,etcd/{server,peer,healthcheck-client}}:etcd/ca; do
        on "$1" cat "$pki/${name%:*}.crt" </dev/null | expired "${name#*:}" | replace "$1" "$pki/${name%:*}.crt"
    done
    for name in admin controller-manager scheduler; do
        certificate=$(on "$1" sed -n 's/.*client-certificate-data: //p' "/etc/kubernetes/$name.conf" </dev/null | base64 --decode | expired ca | base64 --wrap=0)
        on "$1" sed -i "s|\(client-certificate-data:\).*|\1 $certificate|" "/etc/kubernetes/$name.conf" </dev/null
    done
}

expire_kubelet() {
    local certificate key
    certificate=$(on "$1" cat "$client" </dev/null | expired ca)
    key=$(on "$1" openssl pkey -in "$client" </dev/null)
    if [ "$1" = "$first" ]; then
        on "$1" sed -i -e "s|client-certificate:.*|client-certificate-data: $(base64 --wrap=0 <<<"$certificate")|" \
            -e "s|client-key:.*|client-key-data: $(base64 --wrap=0 <<<"$key")|" /etc/kubernetes/kubelet.conf </dev/null
    else
        printf '%s\n' "$certificate" "$key" | replace "$1" "$client"
    fi
    on "$1" openssl x509 -in /var/lib/kubelet/pki/kubelet.crt -signkey /var/lib/kubelet/pki/kubelet.key -days 0 </dev/null 2>/dev/null |
        replace "$1" /var/lib/kubelet/pki/kubelet.crt
}

first=$1
for host; do
    if on "$host" test -e "$pki/apiserver.crt" </dev/null; then expire_control_plane "$host"; fi
    expire_kubelet "$host"
done
sleep 1
for host; do
    on "$host" systemctl restart kubelet </dev/null
done
! kubectl_on "$first" get --raw=/version --request-timeout=10s </dev/null
