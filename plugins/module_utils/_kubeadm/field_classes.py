# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How the fields of Kubernetes' configuration documents change. Run `make defaults` after a change.

The fields are those of KubeletConfiguration v1beta1, ClusterConfiguration v1beta4 and KubeProxyConfiguration v1alpha1
(Kubernetes 1.33 to 1.37).
"""

from __future__ import annotations

from .._base.change_classes import LATER, ChangeClass, FieldClasses, drain, in_place, never, restart

NEW_CLUSTER = "create a new cluster for another value"
REJOIN = "run remove_node with the old value, and add the node again"
SUBNET = never("nodes, pods and Services keep their addresses", NEW_CLUSTER)

KUBELET_RESTART = restart("the kubelet")
# The managers assign CPUs and memory to containers, and reject a saved state that does not fit their settings.
MANAGER_RESET = drain("the kubelet", "its CPU and memory managers lose their state")
KUBELET_FIELDS = FieldClasses(
    {
        never("running pods cannot move to other cgroups", REJOIN): "cgroupDriver cgroupRoot cgroupsPerQOS",
        never("kubeadm expects the same on all nodes", NEW_CLUSTER): "healthzBindAddress healthzPort",
        never("its runtime has the running pods", REJOIN): "containerRuntimeEndpoint",
        never("only a new Node gets it", REJOIN): "providerID",
        never("only a new Node gets them", "use kube_node_taints"): "registerWithTaints",
        never("the API servers may verify the certificates of the kubelets", "keep it on"): "serverTLSBootstrap",
        never("kubeadm writes the control plane there", NEW_CLUSTER): "staticPodPath",
        MANAGER_RESET: "cpuManagerPolicy* memoryManagerPolicy reservedMemory topologyManager*",
        restart("the kubelet", "running pods keep their resolv.conf"): "clusterDNS clusterDomain resolvConf",
        # These concern the kubelet's own work, and leave nothing in a running container.
        KUBELET_RESTART: (
            "apiVersion kind authentication authorization containerLog* crashLoopBackOff enable*Handler* event* "
            "eviction* failCgroupV1 failSwapOn *Frequency imageGC* image*GCAge kubeAPI* kubeReserved logging "
            "maxOpenFiles maxParallelImagePulls maxPods mergeDefaultEvictionSettings nodeLeaseDurationSeconds "
            "nodeStatusMaxImages podsPerCore protectKernelDefaults readOnlyPort registry* reservedSystemCPUs "
            "rotateCertificates runtimeRequestTimeout serializeImagePulls shutdownGracePeriod* "
            "streamingConnectionIdleTimeout systemReserved tls* tracing volumeStatsAggPeriod"
        ),
    },
    drain("the kubelet"),
)

_ONE_AT_A_TIME = "one node at a time"
CLUSTER_FIELDS = FieldClasses(
    {
        in_place(): "apiServer.certSANs dns.disabled proxy.disabled",
        SUBNET: (
            "networking.*Subnet *.extraArgs.allocate-node-cidrs *.extraArgs.cluster-cidr "
            "*.extraArgs.node-cidr-mask-size* *.extraArgs.service-cluster-ip-range"
        ),
        never("pods, Services and certificates keep their names", NEW_CLUSTER): "networking",
        never("the load balancers and the health checks depend on it", "use kube_ha_address and kube_ha_port"): (
            "apiServer.extraArgs.advertise-address *.extraArgs.secure-port"
        ),
        never("the API servers could lose their data", "use kube_encryption_at_rest and the group etcd"): (
            "apiServer.extraArgs.encryption-provider-config apiServer.extraArgs.etcd-prefix "
            "apiServer.extraArgs.etcd-servers"
        ),
        never("pods and kubelets would get credentials that the cluster does not trust", "keep kubeadm's files"): (
            "controllerManager.extraArgs.root-ca-file controllerManager.extraArgs.cluster-signing-*-file "
            "controllerManager.extraArgs.service-account-private-key-file"
        ),
        never("two nodes would act as the leader at once", NEW_CLUSTER): (
            "*.extraArgs.leader-elect *.extraArgs.leader-elect-resource-*"
        ),
        never(
            "only an upgrade applies it",
            "to prepare that, set it with kubectl edit configmap kubeadm-config -n kube-system",
        ): "dns etcd featureGates imageRepository proxy",
        never("all nodes must move together", "kube_ha_name and kube_ha_port change it"): "controlPlaneEndpoint",
        never("the nodes keep their binaries", "kube_version and the playbook upgrade change it"): "kubernetesVersion",
        ChangeClass(LATER, "later certificates"): "certificateValidityPeriod encryptionAlgorithm",
        restart("kube-apiserver", _ONE_AT_A_TIME): "apiServer.extra*",
        restart("kube-controller-manager", _ONE_AT_A_TIME): "controllerManager.extra*",
        restart("kube-scheduler", _ONE_AT_A_TIME): "scheduler.extra*",
    },
    # No component reads such a field after the first day, so a restart would not apply it.
    never("kubeadm reads it only when it sets up a node", NEW_CLUSTER),
)

PROXY_FIELDS = FieldClasses(
    {
        never("kubeadm provides that file", "remove the field"): "clientConnection.kubeconfig",
        SUBNET: "clusterCIDR",
        never("the rules of the previous mode can stay on the nodes", NEW_CLUSTER): "mode",
    },
    restart("kube-proxy", "on one control plane node first, and then on all nodes"),
)
