package manifests

import (
	"regexp"
	"slices"
	"strings"

	"nines/experiments/internal/importer/software"
	"nines/experiments/internal/importer/workload"
)

// This file examines volumes. A system's members are its controllers, such as Deployments. Miss records a missing
// call: a possible dependency that becomes a question for the user.

// storage holds the fields of claims and volumes that show whether data is on a node's own disk.
type storage struct {
	VolumeName, StorageClassName string
	Local, HostPath              present
}

// systemPath matches host paths that exist on every node, and so do not tie a pod to one.
var systemPath = regexp.MustCompile(`^/(etc|usr|lib|dev|proc|sys|run|tmp|var/(run|log))(/|$)`)

// keepsDataOnNode reports whether a pod has data that would not follow it to another node.
func (s *system) keepsDataOnNode() bool {
	if s.hasDatabasePerPod() {
		return true // like a standalone database pod, which is not rescheduled either
	}
	for _, v := range s.largestMember().pod().Volumes {
		if path := v.HostPath.Value.Path; path != "" && !systemPath.MatchString(path) {
			return true
		}
	}
	return slices.ContainsFunc(s.largestMember().claims(), func(name string) bool {
		claim := s.cluster.find("PersistentVolumeClaim", s.Namespace, name)
		return claim != nil && s.cluster.isLocal(claim.Storage)
	})
}

// isLocal reports whether a claim may bind to a volume on one node's own disk.
func (c *cluster) isLocal(claim storage) bool {
	return strings.HasPrefix(claim.StorageClassName, "local") || slices.ContainsFunc(c.objects["PersistentVolume"], func(v *object) bool {
		mayBind := claim.VolumeName == v.Metadata.Name || claim.VolumeName == "" && claim.StorageClassName == v.Storage.StorageClassName
		return mayBind && bool(v.Storage.Local || v.Storage.HostPath)
	})
}

// askAboutNFSAndInjectedSecrets records missing calls for NFS mounts, and for secrets that Vault or a CSI driver
// injects.
func (s *system) askAboutNFSAndInjectedSecrets(o *object) {
	hasSecrets := false
	for name := range o.podMetadata().Annotations.Others {
		hasSecrets = hasSecrets || strings.HasPrefix(name, "vault.hashicorp.com/agent-inject-secret")
	}
	for _, v := range o.pod().Volumes {
		hasSecrets = hasSecrets || strings.HasPrefix(v.CSI.Value.Driver, "secrets-store")
		if v.NFS { // OtherStore is the kind for a store that nines has no model of
			s.Miss(workload.MissingCall{Name: "nfs", Kind: software.OtherStore, Why: "its pods mount an NFS server"})
		}
	}
	if hasSecrets {
		s.Miss(workload.MissingCall{Name: "injected-secrets", Why: "secrets are injected when a pod starts, and may hold addresses"})
	}
}
