package manifests

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"go.yaml.in/yaml/v4"
)

// errorUnless returns nil if valid is true, and otherwise an error that carries only the line of n.
func errorUnless(n *yaml.Node, valid bool) error {
	if valid {
		return nil
	}
	return &yaml.LoadError{Mark: yaml.Mark{Line: n.Line}}
}

// count is a non-negative integer. It is capped when decoded, so that sums and durations cannot overflow.
type count int64

func (c *count) UnmarshalYAML(n *yaml.Node) error {
	number, err := strconv.ParseFloat(n.Value, 64)
	isCount := err == nil && number >= 0 && math.Mod(number, 1) == 0
	if isCount {
		*c = count(min(number, math.MaxInt32))
	}
	return errorUnless(n, isCount)
}

func (c count) seconds() time.Duration { return time.Duration(c) * time.Second }

// valueOr returns the value of an optional field, or its default.
func valueOr[T any](field *T, usual T) T { return *cmp.Or(field, &usual) }

// quota is a number of pods, or a share of them.
type quota struct {
	Count count
	Unit  string // "%" or ""
}

func (q *quota) UnmarshalYAML(n *yaml.Node) error {
	number := strings.TrimSuffix(n.Value, "%")
	q.Unit = n.Value[len(number):]
	return q.Count.UnmarshalYAML(&yaml.Node{Value: number, Line: n.Line})
}

// cores is a quantity of CPU.
type cores float64

var (
	quantity = regexp.MustCompile(`^(.*?)([numkMGTPE]|[KMGTPE]i)?$`)
	factors  = map[string]float64{"n": 1e-9, "u": 1e-6, "m": 1e-3, "": 1}
)

func (c *cores) UnmarshalYAML(n *yaml.Node) error {
	parts := quantity.FindStringSubmatch(n.Value)
	if parts == nil {
		return errorUnless(n, false)
	}
	number, err := strconv.ParseFloat(parts[1], 64)
	if isQuantity := err == nil && number >= 0; !isQuantity {
		return errorUnless(n, false)
	}
	// Larger units belong to metrics of memory, whose size does not matter here.
	*c = cores(min(number*cmp.Or(factors[parts[2]], 1e3), 1e9))
	return nil
}

// duration is a time as Istio writes it.
type duration struct{ time.Duration }

func (d *duration) UnmarshalYAML(n *yaml.Node) (err error) {
	d.Duration, err = time.ParseDuration(n.Value)
	return errorUnless(n, err == nil && d.Duration >= 0)
}

// present records whether a field is set to something other than empty or false, and discards the value.
type present bool

func (p *present) UnmarshalYAML(n *yaml.Node) error {
	*p = len(n.Content) > 0 || n.Value != "" && n.Value != "false"
	return nil
}

// selector chooses pods by their labels.
type selector struct {
	MatchLabels      map[string]string
	MatchExpressions []expression
	MatchFields      lenientList[expression] // of nodes
}

type expression struct {
	Key, Operator string
	Values        []string
}

// UnmarshalYAML also takes the selector of a Service, which has only the labels.
func (s *selector) UnmarshalYAML(n *yaml.Node) error {
	type fields selector
	isField := func(key *yaml.Node) bool {
		return slices.Contains([]string{"matchlabels", "matchexpressions", "matchfields"}, key.Value)
	}
	if slices.ContainsFunc(n.Content, isField) {
		return decodeYAML(n, (*fields)(s))
	}
	return decodeYAML(n, &s.MatchLabels)
}

// matches reports whether labels satisfy the selector. A nil selector matches nothing.
func (s *selector) matches(labels map[string]string) bool {
	if s == nil {
		return false
	}
	for key, value := range s.MatchLabels {
		if actual, has := labels[key]; !has || actual != value {
			return false
		}
	}
	for _, e := range s.MatchExpressions {
		value, has := labels[strings.ToLower(e.Key)]
		holds := has && (len(e.Values) == 0 || slices.Contains(e.Values, value))
		if holds != (e.Operator == "In" || e.Operator == "Exists") {
			return false
		}
	}
	return true
}
