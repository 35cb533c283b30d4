# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The fields of persistent volumes, their classes and drivers, and devices (from `make new-version`).

check.py explains the type codes. A status is any mapping, because the API server resets it on creation.
"""

from __future__ import annotations

FIELDS = {
    "AzureFilePersistentVolumeSource": "readOnly:b secretName:s secretNamespace:s shareName:s",
    "CELDeviceSelector": "expression:s",
    "CSIDriver": "apiVersion:s kind:s metadata:ObjectMeta spec:CSIDriverSpec",
    "CSIDriverSpec": (
        "attachRequired:b fsGroupPolicy:s nodeAllocatableUpdatePeriodSeconds:l podInfoOnMount:b "
        "preventPodSchedulingIfMissing:b requiresRepublish:b seLinuxMount:b serviceAccountTokenInSecrets:b "
        "storageCapacity:b tokenRequests:[TokenRequest volumeLifecycleModes:[s"
    ),
    "CSINode": "apiVersion:s kind:s metadata:ObjectMeta spec:CSINodeSpec status:{j",
    "CSINodeDriver": "allocatable:VolumeNodeResources name:s nodeID:s topologyKeys:[s",
    "CSINodeDriverRegistration": "name:s nodeID:s",
    "CSINodeSpec": "driverRegistrations:[CSINodeDriverRegistration drivers:[CSINodeDriver",
    "CSIPersistentVolumeSource": (
        "controllerExpandSecretRef:SecretReference controllerPublishSecretRef:SecretReference driver:s fsType:s "
        "nodeExpandSecretRef:SecretReference nodePublishSecretRef:SecretReference nodeStageSecretRef:SecretReference "
        "readOnly:b volumeAttributes:{s volumeHandle:s"
    ),
    "CSIStorageCapacity": (
        "apiVersion:s capacity:q kind:s maximumVolumeSize:q metadata:ObjectMeta nodeTopology:LabelSelector "
        "storageClassName:s"
    ),
    "CapacityRequirements": "requests:{q",
    "CephFSPersistentVolumeSource": "monitors:[s path:s readOnly:b secretFile:s secretRef:SecretReference user:s",
    "CinderPersistentVolumeSource": "fsType:s readOnly:b secretRef:SecretReference volumeID:s",
    "DeviceClaim": "config:[DeviceClaimConfiguration constraints:[DeviceConstraint requests:[DeviceRequest",
    "DeviceClaimConfiguration": "opaque:OpaqueDeviceConfiguration requests:[s",
    "DeviceClass": "apiVersion:s kind:s metadata:ObjectMeta spec:DeviceClassSpec",
    "DeviceClassConfiguration": "opaque:OpaqueDeviceConfiguration",
    "DeviceClassSpec": (
        "config:[DeviceClassConfiguration extendedResourceName:s extendedResourceRequest:ExtendedResourceRequest "
        "selectors:[DeviceSelector"
    ),
    "DeviceConstraint": "distinctAttribute:s matchAttribute:s requests:[s",
    "DeviceDerivedAttribute": "expression:s name:s",
    "DeviceRequest": "exactly:ExactDeviceRequest firstAvailable:[DeviceSubRequest name:s",
    "DeviceResourceClaim": "apiVersion:s kind:s metadata:ObjectMeta spec:ResourceClaimSpec status:{j",
    "DeviceSelector": "cel:CELDeviceSelector",
    "DeviceSubRequest": (
        "allocationMode:s capacity:CapacityRequirements count:l derivedAttributes:[DeviceDerivedAttribute "
        "deviceClassName:s name:s selectors:[DeviceSelector tolerations:[DeviceToleration"
    ),
    "DeviceTaint": "effect:s key:s timeAdded:t value:s",
    "DeviceTaintRule": "apiVersion:s kind:s metadata:ObjectMeta spec:DeviceTaintRuleSpec status:{j",
    "DeviceTaintRuleSpec": "deviceSelector:DeviceTaintSelector taint:DeviceTaint",
    "DeviceTaintSelector": "all:b device:s driver:s pool:s",
    "DeviceToleration": "effect:s key:s operator:s tolerationSeconds:l value:s",
    "ExactDeviceRequest": (
        "adminAccess:b allocationMode:s capacity:CapacityRequirements count:l "
        "derivedAttributes:[DeviceDerivedAttribute deviceClassName:s selectors:[DeviceSelector "
        "tolerations:[DeviceToleration"
    ),
    "ExtendedResourceRequest": "capacity:CapacityRequirements",
    "FlexPersistentVolumeSource": "driver:s fsType:s options:{s readOnly:b secretRef:SecretReference",
    "GlusterfsPersistentVolumeSource": "endpoints:s endpointsNamespace:s path:s readOnly:b",
    "ISCSIPersistentVolumeSource": (
        "chapAuthDiscovery:b chapAuthSession:b fsType:s initiatorName:s iqn:s iscsiInterface:s lun:i portals:[s "
        "readOnly:b secretRef:SecretReference targetPortal:s"
    ),
    "LocalVolumeSource": "fsType:s path:s",
    "OpaqueDeviceConfiguration": "driver:s parameters:j",
    "PersistentVolume": "apiVersion:s kind:s metadata:ObjectMeta spec:PersistentVolumeSpec status:{j",
    "PersistentVolumeSpec": (
        "accessModes:[s awsElasticBlockStore:AWSElasticBlockStoreVolumeSource azureDisk:AzureDiskVolumeSource "
        "azureFile:AzureFilePersistentVolumeSource capacity:{q cephfs:CephFSPersistentVolumeSource "
        "cinder:CinderPersistentVolumeSource claimRef:ObjectReference csi:CSIPersistentVolumeSource fc:FCVolumeSource "
        "flexVolume:FlexPersistentVolumeSource flocker:FlockerVolumeSource "
        "gcePersistentDisk:GCEPersistentDiskVolumeSource glusterfs:GlusterfsPersistentVolumeSource "
        "hostPath:HostPathVolumeSource iscsi:ISCSIPersistentVolumeSource local:LocalVolumeSource mountOptions:[s "
        "nfs:NFSVolumeSource nodeAffinity:VolumeNodeAffinity persistentVolumeReclaimPolicy:s "
        "photonPersistentDisk:PhotonPersistentDiskVolumeSource portworxVolume:PortworxVolumeSource "
        "quobyte:QuobyteVolumeSource rbd:RBDPersistentVolumeSource scaleIO:ScaleIOPersistentVolumeSource "
        "storageClassName:s storageos:StorageOSPersistentVolumeSource volumeAttributesClassName:s volumeMode:s "
        "vsphereVolume:VsphereVirtualDiskVolumeSource"
    ),
    "RBDPersistentVolumeSource": (
        "fsType:s image:s keyring:s monitors:[s pool:s readOnly:b secretRef:SecretReference user:s"
    ),
    "ResourceClaimSpec": "devices:DeviceClaim",
    "ResourceClaimTemplate": "apiVersion:s kind:s metadata:ObjectMeta spec:ResourceClaimTemplateSpec",
    "ResourceClaimTemplateSpec": "metadata:ObjectMeta spec:ResourceClaimSpec",
    "ScaleIOPersistentVolumeSource": (
        "fsType:s gateway:s protectionDomain:s readOnly:b secretRef:SecretReference sslEnabled:b storageMode:s "
        "storagePool:s system:s volumeName:s"
    ),
    "SecretReference": "name:s namespace:s",
    "StorageClass": (
        "allowVolumeExpansion:b allowedTopologies:[TopologySelectorTerm apiVersion:s kind:s metadata:ObjectMeta "
        "mountOptions:[s parameters:{s provisioner:s reclaimPolicy:s volumeBindingMode:s"
    ),
    "StorageOSPersistentVolumeSource": "fsType:s readOnly:b secretRef:ObjectReference volumeName:s volumeNamespace:s",
    "TokenRequest": "audience:s expirationSeconds:l",
    "TopologySelectorLabelRequirement": "key:s values:[s",
    "TopologySelectorTerm": "matchLabelExpressions:[TopologySelectorLabelRequirement",
    "VolumeAttributesClass": "apiVersion:s driverName:s kind:s metadata:ObjectMeta parameters:{s",
    "VolumeNodeAffinity": "required:NodeSelector",
    "VolumeNodeResources": "count:i",
}
