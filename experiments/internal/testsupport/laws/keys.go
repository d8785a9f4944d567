package laws

import (
	"regexp"
	"slices"
	"strings"

	"nines/experiments/document"
	"nines/experiments/param"
)

// key is a parameter at any depth of a table.
type key struct {
	param.Param
	path   string // from the table: detector.pause
	parent *key
	values []string // other than the default
	taught *bool    // it acts in a shipped scenario; nil: that is not known yet
	passed bool     // some scenario with it was not refused
}

// findKeys returns the keys of a table, each followed by those within it.
func (s *Suite) findKeys(table []param.Param, parent *key) (keys []*key) {
	for _, p := range table {
		if s.repeated(p, parent) {
			continue
		}
		k := &key{Param: p, path: p.Name, parent: parent}
		if parent != nil {
			k.path = parent.inside() + "." + p.Name
		}
		k.values = slices.DeleteFunc(s.values(p), func(v string) bool { return v == p.Default || v == k.documented() })
		if k.ofCall() || p.Yields || k.ofRequests() {
			k.values = append(k.values, s.variations(p.Value.Inner)...)
		}
		if s.required(k) {
			k.values = nil
		}
		keys = append(append(keys, k), s.findKeys(p.Value.Inner, k)...)
	}
	return keys
}

// required tells whether no scenario is valid without a key, so that its effect is beyond doubt.
func (s *Suite) required(k *key) bool {
	return slices.ContainsFunc(s.setups[0], func(setting string) bool { return strings.HasPrefix(setting, s.root+"."+k.inside()+"=") })
}

// repeated tells whether a key has been tried in another place. The policies of a call are
// those of a load, and the calls of an endpoint are those of a service. The full suite tries
// whether each reaches its caller, but not the keys within a policy, nor the policies of an endpoint.
func (s *Suite) repeated(p param.Param, parent *key) bool {
	switch {
	case parent == nil:
		return false
	case parent.path == "pools" && s.ofService(): // each is the pool of a load
		return p.Name != "size"
	case !parent.Value.Named:
		return parent.ofCall()
	case isPolicy(p):
		return !s.full || parent.parent != nil
	}
	return !s.full && parent.parent != nil
}

func isPolicy(p param.Param) bool {
	return slices.ContainsFunc(policyTable(), func(policy param.Param) bool { return policy.Name == p.Name && policy.Doc == p.Doc })
}

// ofCall tells whether a key is a policy of a call.
func (k *key) ofCall() bool {
	return k.parent != nil && k.parent.Value.Named && isPolicy(k.Param)
}

// inside returns the path to the map that has the keys within a group.
func (k *key) inside() string {
	if k.Value.Named {
		return k.path + "." + helper
	}
	return k.path
}

// quantities are tried for each key. The first list of which it can read a value is its own.
var quantities = [][]string{
	{"20ms", "300ms", "2s", "5ms", "100ms", "uniform(400ms, 800ms)"},
	{"1MB/s", "50MB/s"},
	{"8KiB", "16KiB"},
	{"2/s", "50/s"},
	{"30%", "90%", "5%"},
	{"1", "2", "3", "5", "20", "1e-9"},
}

var token = regexp.MustCompile(`[a-z][a-z0-9-]*`)

// values returns what may stand for a key. Whether a value fits the scenario is left to
// the decoder.
func (s *Suite) values(p param.Param) []string {
	switch {
	case p.Value.Named:
		return []string{"{" + helper + ": {}}", "{" + rival + ": {}, " + helper + ": {}}"}
	case p.Value.Inner != nil && p.Default != "":
		return nil // it is always there, and the keys within it are tried
	case p.Value.Inner != nil:
		return []string{s.least(p.Value.Inner)}
	case takesAnyText(p):
		// Sites, systems, operations, a pair of numbers, and the words that the description offers.
		words := []string{"B", "A+B", helper, rival, "read", "write", "one", "all", "true", "60 1"}
		return readable(p, slices.Concat(p.Value.Choices, words, token.FindAllString(strings.TrimPrefix(p.Value.Says, "text"), 3))...)
	case p.Value.Choices != nil:
		var all []string
		for _, choice := range p.Value.Choices {
			all = append(all, readable(p, choice, "["+choice+"]")...)
		}
		return all
	case len(readable(p, "{B: 1}")) > 0:
		return []string{"{B: 1}", "2", "{A: 1, B: 1}", "5"}
	}
	for _, list := range quantities {
		if values := readable(p, list...); len(values) > 0 {
			return values
		}
	}
	return nil
}

// least returns a map with only the keys that a table needs.
func (s *Suite) least(table []param.Param) string {
	var entries []string
	for _, p := range table {
		if !p.Needed {
			continue
		}
		if p.Name == "max" { // it must leave room
			entries = append(entries, "max: 20")
		} else if values := s.values(p); len(values) > 0 {
			entries = append(entries, p.Name+": "+values[0])
		}
	}
	return "{" + strings.Join(entries, ", ") + "}"
}

// variations returns maps that each set one key of a table.
func (s *Suite) variations(table []param.Param) (maps []string) {
	for _, p := range table {
		if values := s.values(p); len(values) > 0 {
			maps = append(maps, "{"+p.Name+": "+values[0]+"}")
		}
	}
	return maps
}

// readable returns the texts that a parameter can read.
func readable(p param.Param, texts ...string) []string {
	return slices.DeleteFunc(slices.Clone(texts), func(text string) bool {
		n := parse(text)
		if n == nil {
			return true
		}
		r := &param.Reader{Reader: new(document.Reader), Sites: []param.Site{{Name: "A"}, {Name: "B"}, {Name: "C"}}, Systems: []string{helper, rival}}
		r.ReadMap(document.NewMap(document.NewEntry(p.Name, n)), []param.Param{p}, "")
		return r.Err() != nil
	})
}

func takesAnyText(p param.Param) bool {
	return p.Value.Inner == nil && len(readable(p, helper)) > 0
}

var documentedDefault = regexp.MustCompile(`[Dd]efault: ([0-9][^ ,;]*|true|false|auto)$`)

// documented returns the default that only the Doc of a key states, or "".
func (k *key) documented() string {
	if m := documentedDefault.FindStringSubmatch(k.Doc); m != nil && k.Default == "" {
		return m[1]
	}
	if k.Default == "" && slices.Equal(k.Value.Choices, []string{"true", "false"}) && !strings.Contains(k.Doc, "efault: true") && !strings.Contains(k.Doc, "efault: as ") {
		return "false"
	}
	return ""
}

var aboveZero = regexp.MustCompile(`^[0-9.]*[1-9]|^[a-z]+\(`)

// tuning tells whether the key's default is a quantity above zero.
func (k *key) tuning() bool {
	return k.Value.Choices == nil && aboveZero.MatchString(k.Default+k.documented())
}

// hasOneValue tells whether a key takes only its default, which the law of defaults tries.
func (k *key) hasOneValue() bool { return slices.Equal(k.Value.Choices, []string{k.Default}) }

// within tells whether a key is another one or stands inside it.
func (k *key) within(other *key) bool {
	return k != nil && (k == other || k.parent.within(other))
}

// choice is a key with a value.
type choice struct {
	key   *key
	value string
}

func (c choice) String() string { return c.key.path + ": " + c.value }

// setting returns the choice as on the command line.
func (s *Suite) setting(c choice) string { return s.root + "." + c.key.path + "=" + c.value }

// opening returns the settings that open the maps around a key.
func (s *Suite) opening(k *key) []string {
	if k.parent == nil {
		return nil
	}
	return append(s.opening(k.parent), s.root+"."+k.parent.inside()+"="+s.least(param.Without(k.parent.Value.Inner, k.Name)))
}
