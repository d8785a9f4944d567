package param

import "strings"

// LabelIn returns the display name of a key in a map whose own display name is outer. That is
// empty for the keys of a system, and for those under a name that the author chose.
func (p Param) LabelIn(outer string) string {
	if p.Label == "" {
		return strings.TrimSpace(outer + " " + strings.ReplaceAll(p.Name, "-", " "))
	}
	return strings.TrimSpace(strings.ReplaceAll(p.Label, "%s", outer))
}
