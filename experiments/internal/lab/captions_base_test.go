package lab

import (
	"maps"
	"slices"
	"strings"

	"nines/nodes/ask"
)

// The tour of base tells the story of two writes to one key.
type conflict struct {
	*tourist
	first, second string // the values that were written
}

func checkBase(v *tourist) {
	c := conflict{v, v.at(1).followed(leftPane).Value, v.at(2).followed(leftPane).Value}
	v.at(0).means("three of its six machines", float64(len(v.copies(leftPane))), 3, 3)
	c.checkAvailability()
	c.checkHints()
	c.checkSiblings()
	c.checkReadRepair()
	c.checkAntiEntropy()
}

func (c conflict) checkAvailability() {
	atA, atB := c.at(1).followed(leftPane), c.at(2).followed(leftPane)
	cut := c.at(1).survey().Records[leftPane].Faults[0]
	isAcknowledgedInCut := func(op Operation, site string) bool {
		return op.Verb == "write" && op.Outcome == "ok" && strings.HasPrefix(op.Machine, site) && cut.From < op.From && op.To < cut.To
	}
	c.claims("site A still acknowledges", isAcknowledgedInCut(atA, "A"))
	c.says("write of %s to key %s.", c.first, atA.Key)
	c.holds("The replica at B misses it", leftPane, map[string]string{"A1": c.first, "A3": c.first, "B1": ""})
	c.at(2).claims("Site B is available too", isAcknowledgedInCut(atB, "B"))
	c.claims("write of "+c.second+" to the same key", atB.Key == atA.Key)
	c.holds("The two writes conflict", leftPane, map[string]string{"A1": c.first, "A3": c.first, "B1": c.second})
}

func (c conflict) checkHints() {
	kept := make(map[string][]Hint)
	for _, box := range c.at(3).scene(leftPane).Boxes {
		if box.Hints != nil {
			kept[box.Name] = slices.SortedFunc(slices.Values(box.Hints), func(a, b Hint) int { return strings.Compare(a.For, b.For) })
		}
	}
	want := map[string][]Hint{"A3": {{"B1", c.first}}, "B1": {{"A1", c.second}, {"A3", c.second}}}
	c.claims("A3 and B1 could not deliver these writes to the other site, so they keep them as hints", maps.EqualFunc(kept, want, slices.Equal))
	c.holds("Now the partition ends", leftPane, map[string]string{"A1": c.first, "A3": c.first, "B1": c.second})
	c.claims("all writing stops", c.lastWrite(leftPane) < c.survey().Records[leftPane].Faults[0].To)

	c.at(4).holds(c.second+" replaces "+c.first, leftPane, map[string]string{"A1": c.second, "A3": c.first, "B1": c.second})
	c.claims("without a new write", c.hasOnlyBothWrites(leftPane))
	isOtherRepair := func(e Happening) bool { return e.Name.English != "hinted" && e.Name.English != "handed-off" }
	c.claims("one has reached A1", !slices.ContainsFunc(c.survey().Records[leftPane].Events, isOtherRepair))

	c.at(5).means("within two seconds", c.measure(leftPane, "convergence(store, cut)"), 0, 2)
	c.means("all keys have converged", c.curve(leftPane), 0, 0)
	c.claims("the write of "+c.first+" was acknowledged", c.hasOnlyBothWrites(leftPane))
	c.holds("it is gone", leftPane, map[string]string{"A1": c.second, "A3": c.second, "B1": c.second})
	c.claims("it is gone", !slices.ContainsFunc(c.scene(leftPane).Boxes, func(b Box) bool { return b.Hints != nil }))
}

func (c conflict) checkSiblings() {
	c.at(6).claims("the same two writes", c.hasOnlyBothWrites(leftPane) && c.hasOnlyBothWrites(rightPane))
	both := make(map[string]string)
	for _, machine := range []string{"A1", "A2", "A3", "B1", "B2", "B3"} {
		both[machine] = "[" + c.second + "," + c.first + "]"
	}
	c.holds("keeps both "+c.first+" and "+c.second, rightPane, both)
	c.means("no write is lost", c.measure(rightPane, "lost(store)"), 0, 0)
}

func (c conflict) checkReadRepair() {
	read := c.at(7).follow(c.Stops[7], "")[leftPane]
	c.claims("this read gets a stale value", read.Operation.Stale)
	isUpdated := func(b Box) bool { return b.Former == read.Operation.Value && !b.Stale }
	c.claims("the stale replica is then updated", slices.ContainsFunc(read.Stills[len(read.Stills)-1].Scene.Boxes, isUpdated))

	const keys, keysRead = 400, 200
	differing := make(map[bool]float64) // by whether clients read the key
	c.at(8).scene(leftPane)
	for key := range uint64(keys) {
		if c.panes[leftPane].scene(Move{Key: key}, false).Differ {
			differing[key < keysRead]++
		}
	}
	c.means("has fixed the keys that clients read", differing[true], 0, 0)
	c.means("the keys that nobody reads still differ", differing[false], 100, keys-keysRead)
}

func (c conflict) checkAntiEntropy() {
	scene := c.at(9).scene(rightPane)
	isExchange := func(m Message) bool {
		return m.Fate == flying && m.Kind.English == "exchange" && scene.Boxes[m.From].Name == "B1" && scene.Boxes[m.To].Name == "A1"
	}
	c.claims("B1 is sending A1", slices.ContainsFunc(scene.Messages, isExchange))
	c.holds("Nobody reads key 312", rightPane, map[string]string{"A1": c.first, "A3": c.first, "B1": c.second})
	c.claims("Nobody reads key 312", *c.tour[c.stop].Key == 312 && len(c.operationsOnKey(rightPane)) == 2)
	c.at(10).holds("A1 has taken "+c.second, rightPane, map[string]string{"A1": c.second, "A3": c.first, "B1": c.second})
	c.claims("without a new write", c.hasOnlyBothWrites(rightPane))

	withHints := c.at(5).measure(leftPane, "convergence(store, cut)")
	c.at(11).claims("slower than hints", c.measure(rightPane, "convergence(store, cut)") > withHints)
	c.means("has reached every key", c.measure(rightPane, "unrepaired(store)"), 0, 0)
	c.claims("read repair alone never will", c.measure(leftPane, "unrepaired(store)") > 0)
}

// hasOnlyBothWrites tells whether the stop lists the two writes, and the whole run has nothing else on their key.
func (c conflict) hasOnlyBothWrites(pane int) bool {
	listed := c.Stops[c.stop].Writes[pane].Last
	return len(c.operationsOnKey(pane)) == 2 && len(listed) == 2 && listed[0].Value == c.first && listed[1].Value == c.second
}

func (c conflict) operationsOnKey(pane int) (ids []ask.ID) {
	for _, op := range c.run(pane).Seen("store") {
		if op.Key == *c.tour[c.stop].Key {
			ids = append(ids, op.ID)
		}
	}
	return ids
}

// lastWrite returns when the last write to any key began.
func (c conflict) lastWrite(pane int) (last Instant) {
	for _, op := range c.run(pane).Seen("store") {
		if op.Verb.Mutates {
			last = max(last, instantOf(op.Invoke))
		}
	}
	return last
}

// curve returns the last value of the main curve that is drawn at the stop.
func (c conflict) curve(pane int) float64 {
	isAhead := func(p Point) bool { return p.To > c.Stops[c.stop].At }
	drawn := slices.DeleteFunc(c.survey().Charts[0].Lines[pane], isAhead)
	return drawn[len(drawn)-1].Value
}
