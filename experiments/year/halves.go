package year

// halfNames are the values of the trials that Halves returns.
var halfNames = []string{"first", "second"}

// Halves estimates the year with the faults that are fitted to the first half of their logs, and then to the
// second. Each Trial has "first" or "second" as its Value. Both take so much work at most, and there are none if
// the scenario has no halves. After an error it returns what it has.
func (s *Study) Halves(work int64) (all []Trial, err error) {
	g := &ranging{study: s, limit: work, each: work / int64(len(halfNames)), concludes: true}
	for i, half := range s.stage.Scenario.Halves {
		all = append(all, g.estimate(halfNames[i], half))
	}
	s.done.Add(g.done)
	return all, g.err
}
