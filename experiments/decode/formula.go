package decode

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/formula"
	"nines/experiments/internal/scenarios/mistake"
	"nines/sim/dist"
)

// formula computes a formula over the parameters of a scenario, in the unit of a
// measure. In that of a tolerance, "expected" is what is expected. A wrong formula
// gives NaN, as one does that says nothing.
func (d *decoder) formula(s *experiments.Scenario, n *document.Node, unit experiments.Unit, expected *float64) formula.Result {
	scale := 1.0
	if unit.Time() {
		scale = float64(time.Second)
	}
	result := formula.Result{Value: math.NaN()}
	if d.flawed { // its operands may be what is wrong
		return result
	}
	d.Check(n, "a formula such as 1 - faults.cut.for / measure.to", func(text string) error {
		found, err := formula.Evaluate(text, func(path string) (formula.Value, error) {
			if path == "expected" && expected != nil {
				return formula.Value{Number: *expected / scale}, nil
			}
			return d.operand(s, path)
		})
		if err == nil {
			result = found
		}
		return err
	})
	result.Value *= scale
	return result
}

// operand returns what stands at a dotted path into a scenario, defaults
// included. A whole number leads to the item of a list: 1 is the first.
func (d *decoder) operand(s *experiments.Scenario, path string) (formula.Value, error) {
	if at(s.Resolved, path) == nil {
		path = d.speller(s.Resolved).pathText(path)
	}
	if setting := d.settingAt(s.Resolved, path); setting != nil {
		return d.worth(setting, path)
	}
	n, offset := s.Resolved, 0
	if rest, isLoad := strings.CutPrefix(path, "load."); isLoad {
		n, offset = d.Inherit(n.Get("load"), "like"), len(path)-len(rest)
	}
	for step := range strings.SplitSeq(path[offset:], ".") {
		next := n.Get(step)
		if i, err := strconv.Atoi(step); err == nil && i > 0 && i <= len(n.Items) {
			next = n.Items[i-1]
		}
		if next == nil {
			next = d.implied[path[:offset+len(step)]]
		}
		if next == nil {
			return formula.Value{}, placed(path, offset, "%w", absent(step, keys(n)))
		}
		n, offset = next, offset+len(step)+1
	}
	return d.worth(n, path)
}

// absent says that a step of a path leads nowhere.
func absent(step string, known []string) error {
	if i := strings.LastIndexByte(step, '-'); i > 0 && slices.Contains(known, step[:i]) {
		return fmt.Errorf("a minus needs spaces around it: %s - %s", step[:i], step[i+1:])
	}
	return mistake.Unknown("key", step, known)
}

// worth returns a node as an operand. Machines by site count together.
func (d *decoder) worth(n *document.Node, path string) (formula.Value, error) {
	if n.Kind != document.Text {
		sum, countable := int64(0), len(n.Entries) > 0
		for _, entry := range n.Entries {
			machines, err := strconv.ParseInt(entry.Value.Text, 10, 64)
			sum, countable = sum+machines, countable && err == nil
		}
		if !countable {
			return formula.Value{}, fmt.Errorf("%s is %s: say which part of it is meant", path, n.Kind)
		}
		return formula.Value{Number: float64(sum)}, nil
	}
	if law, err := d.Delay(n.Text, dist.Time); err == nil {
		return formula.Value{Number: law.Mean() / float64(time.Second), Law: law}, nil
	}
	if law, err := d.Delay(n.Text, dist.Number); err == nil {
		return formula.Value{Number: law.Mean(), Law: law}, nil
	}
	if number, ok := formula.Quantity(n.Text); ok {
		return formula.Value{Number: number}, nil
	}
	return formula.Value{Word: n.Text}, nil
}
