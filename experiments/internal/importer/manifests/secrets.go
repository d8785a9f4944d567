package manifests

import (
	"maps"
	"slices"

	"go.yaml.in/yaml/v4"
)

// readSecret keeps the names of a Secret's keys. It leaves out the annotations too, where kubectl repeats the values.
func readSecret(n *yaml.Node) *object {
	var secret struct {
		Metadata         reference
		Data, StringData map[string]present
	}
	_ = load(n, &secret) // one that is encrypted or has placeholders tells what it can
	keys := slices.AppendSeq(slices.Collect(maps.Keys(secret.Data)), maps.Keys(secret.StringData))
	slices.Sort(keys)
	return &object{Kind: "Secret", Metadata: metadata{Name: secret.Metadata.Name, Namespace: secret.Metadata.Namespace}, SecretKeys: slices.Compact(keys)}
}

// storeOfSecret returns the operator's store whose credentials a Secret holds, or nil.
func (c *cluster) storeOfSecret(namespace, name string) (found *system) {
	for _, h := range c.secrets[name] {
		if h.namespace == namespace || found == nil && fits(h.namespace, namespace) {
			found = h.system
		}
	}
	return found
}
