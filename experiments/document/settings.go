package document

import (
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
)

// The settings of a product are copied from the files of other programs, which follow other rules.

// leadsToSettings tells whether a key, which may be a dotted path, has such settings below it.
func leadsToSettings(key string) bool { return slices.Contains(strings.Split(key, "."), "settings") }

// isForeignCall tells whether a setting has a tag such as CloudFormation's !GetAtt. Only that
// program can compute it, so it becomes a text, which no setting takes for a number.
func (b *treeBuilder) isForeignCall(n *yaml.Node) bool {
	return b.inSettings && n.Style&yaml.TaggedStyle != 0 && strings.HasPrefix(n.Tag, "!") && !strings.HasPrefix(n.Tag, "!!")
}

func (b *treeBuilder) foreignCall(n *yaml.Node) string {
	call := *n
	call.Value = strings.TrimSpace(n.Tag + " " + n.Value)
	return b.text(&call, false, false)
}

// duplicateHint says how to write a directive that a file such as redis.conf repeats.
func (b *treeBuilder) duplicateHint() string {
	if !b.inSettings {
		return ""
	}
	return "to keep all the values, write a list, as in save: [900 1, 300 10]; or paste the lines of the real file below settings: |"
}
