package sketch

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/experiments/internal/vocabulary/intro"
)

// What a new part begins with. The rates are guesses, and the templates say so.
var usualLife, usualRepair = rates.Machine.Life(), rates.Machine.Repair()

// usualGoal is that of a new design.
const usualGoal = "99.9%"

func riskName(part string) string { return part + "-fails" }

func each(system string) string { return "each(" + system + ")" }

// riskOf returns the name of the first fault that crashes a target at a rate; empty if there is none.
func riskOf(design *document.Node, target string) string {
	for _, e := range yamledit.Entries(design.Get("faults")) {
		if text(e.Value.Get(faultkind.Crash)) == target && e.Value.Get("life") != nil {
			return e.Key.Text
		}
	}
	return ""
}

// zoneRisk returns the risk of the first zone that has one, or nil.
func (f *file) zoneRisk() *document.Node {
	design := f.designs[f.Variant]
	for _, zone := range f.zones() {
		if name := riskOf(design, zone); name != "" {
			return yamledit.At(design, "faults", name)
		}
	}
	return nil
}

func (c *change) addRisk(part, target, life, repair string) (name string) {
	if name = c.unused(riskName(part)); checkName(name) != nil {
		name = c.unused(riskName("part")) // the name of the part has all the length that a name may have
	}
	c.put(document.NewMap(entry(faultkind.Crash, target), entry("life", life), entry("repair", repair)), "faults", name)
	return name
}

// A form shows the mean of an exponential time alone, as mtbf and mttr take it.
var (
	exponential = regexp.MustCompile(`^exponential\(([^()]*)\)$`)
	plainTime   = regexp.MustCompile(`^[0-9.]+ ?\pL*$`)
)

func meanOf(n *document.Node) string { return exponential.ReplaceAllString(yamledit.Spelled(n), "$1") }

// setRate says how often each machine of a system fails, or each zone, or for how long.
func (c *change) setRate() error {
	targets := map[string]string{c.name: each(c.name)}
	names := []string{c.name}
	if c.name == "" {
		names = c.zones()
	}
	if c.Value == "never" || c.Value == language.Chinese.Text("never") { // as the empty field says
		c.Value = ""
	}
	value, err := c.value()
	switch {
	case err != nil:
		return err
	case c.section == "load" || len(names) == 0 || c.Key != "life" && c.Key != "repair":
		return errors.New("only systems and zones have a time to failure and a repair time")
	case value != nil && plainTime.MatchString(value.Text):
		value = document.NewText("exponential(" + value.Text + ")")
	}
	for _, name := range names {
		target := cmp.Or(targets[name], name)
		switch fault := riskOf(c.design, target); {
		case value != nil:
			if fault == "" {
				fault = c.addRisk(name, target, usualLife, usualRepair)
			}
			c.put(value, "faults", fault, c.Key)
			c.put(nil, "faults", fault, map[string]string{"repair": "for"}[c.Key])
		case fault != "" && c.Key == "repair":
			return errors.New("a part that fails needs a repair time: if it should never fail, clear the time to failure")
		case fault != "":
			c.put(nil, "faults", fault)
			c.drop(fault)
		}
	}
	return nil
}

// unfailing returns the systems and zones that have no failure rate.
func unfailing(s *experiments.Scenario) []string {
	gaps := rates.Missing(s)
	return slices.Concat(gaps.Systems, gaps.Managed, gaps.Sites)
}

// assume gives each system its own risk, which its form can then show.
func (c *change) assume() error {
	if c.scenario() == nil {
		return nil
	}
	for _, name := range rates.Missing(c.scenario()).Systems {
		c.addRisk(name, each(name), usualLife, usualRepair)
	}
	return nil
}

// goalPattern is the expectation that nines year takes for its goal.
var goalPattern = regexp.MustCompile(`^(?:yield|fulfilled)\(([^(),]*)\) *>=? *([0-9.]+ ?%)$`)

func users(design *document.Node) string {
	return strings.Join(slices.DeleteFunc(keys(design.Get("load")), func(name string) bool {
		load := yamledit.At(design, "load", name)
		return load.Get("open") == nil || text(load.Get("flood")) == "true"
	}), "+")
}

// goalOf returns the expectation of an unfolded design that is about all its users, and its share.
func goalOf(design *document.Node) (expectation, share string) {
	for _, item := range itemsOf(design.Get("expect")) {
		if found := goalPattern.FindStringSubmatch(item.Text); found != nil && found[1] == users(design) {
			return item.Text, found[2]
		}
	}
	return "", ""
}

// withGoal replaces the goal of a design. A new one is about the fulfilled work, because a queue answers whatever becomes of that.
func withGoal(design *document.Node, share string) *document.Node {
	flat := unfold(design)
	old, _ := goalOf(flat)
	others := slices.DeleteFunc(slices.Clone(itemsOf(design.Get("expect"))), func(item *document.Node) bool { return item.Text == old })
	if share != "" && users(flat) != "" {
		others = slices.Insert(others, 0, document.NewText(cmp.Or(intro.CutAt(old, "("), "fulfilled")+"("+users(flat)+") >= "+share))
	}
	return with(design, document.NewList(others...), "expect")
}

// keepGoal lets the goal of a design stay about all its users.
func keepGoal(design, before *document.Node) *document.Node {
	old, share := goalOf(before)
	if old == "" || users(design) == users(before) {
		return design
	}
	others := slices.DeleteFunc(slices.Clone(itemsOf(design.Get("expect"))), func(item *document.Node) bool { return item.Text == old })
	return withGoal(with(design, document.NewList(others...), "expect"), share)
}

func (c *change) setGoal() error {
	share := strings.TrimSpace(strings.TrimRight(c.Value, "%％"))
	if part, err := strconv.ParseFloat(c.Value, 64); err == nil && part <= 1 { // 0.999 is a share, and 99.9 a percentage
		share = strconv.FormatFloat(100*part, 'g', 12, 64)
	}
	if share != "" {
		r := new(document.Reader)
		if share += "%"; !goalPattern.MatchString("yield() > "+share) || !(r.Percent(document.NewText(share)) > 0 && r.Percent(document.NewText(share)) < 1) {
			return errors.New("a goal is a share above 0% and below 100%, such as 99.95%")
		} else if users(c.design) == "" {
			return errors.New("a goal applies to users' requests: add users first")
		}
	}
	for _, variant := range c.variants {
		c.designs[variant] = withGoal(c.designs[variant], share)
	}
	return nil
}
