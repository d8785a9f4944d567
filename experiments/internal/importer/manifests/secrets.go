package manifests

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
)

// This file reads Secrets without their values. The type present records only whether a field is set. An Operated
// system is one that a Kubernetes operator manages.

// readSecret keeps only a Secret's name, namespace and key names. It drops the annotations too, because kubectl
// copies the values into one.
func readSecret(n *yaml.Node) *object {
	var secret struct {
		Metadata         reference
		Data, StringData map[string]present
	}
	_ = decodeYAML(n, &secret) // an encrypted or templated Secret is decoded as far as possible
	keys := slices.AppendSeq(slices.Collect(maps.Keys(secret.Data)), maps.Keys(secret.StringData))
	slices.Sort(keys)
	return &object{Kind: "Secret", Metadata: metadata{Name: secret.Metadata.Name, Namespace: secret.Metadata.Namespace}, SecretKeys: slices.Compact(keys)}
}

// storeOfSecret returns the operator's store whose credentials a Secret holds, or nil.
func (c *cluster) storeOfSecret(namespace, name string) (found *system) {
	matches := func(pattern string) bool {
		is, _ := path.Match(pattern, name) // a wrong pattern matches nothing
		return is
	}
	for _, s := range c.systems {
		isNearer := s.Namespace == namespace || found == nil && mayShareNamespace(s.Namespace, namespace)
		isBetterOwner := s.Operated && isNearer && slices.ContainsFunc(s.largestMember().Operated.Secrets, matches)
		if isBetterOwner {
			found = s
		}
	}
	return found
}

// readSecretSource returns the Secret that a SealedSecret or an ExternalSecret becomes, if all its keys are listed.
func readSecretSource(n *yaml.Node, o *object) []*object {
	spec := specOf[struct {
		EncryptedData map[string]present
		Data          []struct{ SecretKey string }
		DataFrom      present
		Target        struct {
			Name     string
			Template present
		}
	}](n)
	keys := slices.Collect(maps.Keys(spec.EncryptedData))
	for _, entry := range spec.Data {
		keys = append(keys, strings.ToLower(entry.SecretKey))
	}
	hasUnlistedKeys := bool(spec.DataFrom || spec.Target.Template)
	if hasUnlistedKeys || keys == nil {
		return nil
	}
	slices.Sort(keys)
	name := cmp.Or(spec.Target.Name, o.Metadata.Name)
	return []*object{{Kind: "Secret", Metadata: metadata{Name: name, Namespace: o.Metadata.Namespace}, SecretKeys: keys}}
}
