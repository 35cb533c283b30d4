#!/usr/bin/env bash
# Gives Debian 13 the habits of Ubuntu, and a Docker that runs a container.
export DEBIAN_FRONTEND=noninteractive
resolver=$(awk '$1 == "nameserver" { print $2; exit }' /etc/resolv.conf)
mkdir -p /etc/systemd/resolved.conf.d
printf '[Resolve]\nDNS=%s\n' "$resolver" >/etc/systemd/resolved.conf.d/lab.conf
# The engine mounts no other file system that Docker could use.
mkdir -p /etc/docker
echo '{"storage-driver": "vfs"}' >/etc/docker/daemon.json
if [ -e /usr/local/sbin/cgroup-view ]; then
    mkdir -p /etc/systemd/system/docker.service.d
    cat >/etc/systemd/system/docker.service.d/90-lab-view.conf <<'END'
[Unit]
Requires=lab-cgroup-view.service
After=lab-cgroup-view.service

[Service]
ExecStart=
ExecStart=/usr/local/sbin/cgroup-view exec dockerd -H fd:// --containerd=/run/containerd/containerd.sock --exec-opt native.cgroupdriver=cgroupfs
END
fi

find /var/lib/apt/lists -type f -delete  # Those of the image name only a few packages.
apt-get -qq update </dev/null
apt-get -qq -y --no-install-recommends install docker-cli docker.io needrestart rust-coreutils sudo-rs systemd-resolved ufw </dev/null >/dev/null
ln -sf ../run/systemd/resolve/stub-resolv.conf /etc/resolv.conf
cat >/etc/needrestart/conf.d/00-lab.conf <<'END'
$nrconf{restart} = "a";
$nrconf{override_rc}{qr(^lab-)} = 0;
END

ufw allow ssh
ufw --force enable

programs=(/opt/lab/programs/container-*)
tar --create --directory="${programs[0]}" web | docker import - web
docker run --detach --restart=always --hostname=of-docker --publish=8099:8080 web /web

# Like a cloud image. Ansible misses the password prompt of sudo-rs.
echo 'deploy ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/90-cloud-init-users
# Like Ubuntu 26.04, which keeps GNU's cp, mv and rm.
ln -sf /usr/lib/cargo/bin/sudo /usr/bin/sudo
for program in /usr/lib/cargo/bin/coreutils/*; do
    case ${program##*/} in
    cp | mv | rm | ln) ;;
    *) [ ! -e "/usr/bin/${program##*/}" ] || ln -sf "$program" /usr/bin/ ;;
    esac
done
