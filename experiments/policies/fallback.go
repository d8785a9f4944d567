package policies

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"nines/experiments"
	"nines/nodes/ask"
)

// checkBackup returns why the system that is the fallback cannot stand in for the callee.
func (c *Policies) checkBackup(s *experiments.Scenario, callee string) error {
	p := s.System(c.backup)
	if p == nil || s.System(callee) == nil {
		return nil // there is none, or the name is wrong and that was said
	}
	if c.backup == callee {
		return fmt.Errorf("system %q cannot be its own fallback: name another system, or use `retry` to call it again", callee)
	}
	if unserved, ok := p.Options.(experiments.Unserved); ok {
		if err := unserved.Unserved(); err != nil {
			return fmt.Errorf("system %q cannot be called: %v", c.backup, err)
		}
	}
	if !slices.ContainsFunc(p.Options.Places().Asked(), func(at experiments.Site) bool { return at.Machines > 0 }) {
		return fmt.Errorf("system %q has no machine that clients can call", c.backup)
	}
	verbs := s.Verbs(callee)
	if !slices.ContainsFunc(verbs, func(v *ask.Verb) bool { return s.StandIn(c.backup, v) != nil }) {
		return fmt.Errorf("fallback %q supports none of the operations that are sent to %q: %v", c.backup, callee, s.CannotDo(c.backup, verbs[0].Name))
	}
	return nil
}

// FallbackAdvice warns of a fallback for which a silent system leaves no time before the
// deadline. It returns "" if all is well.
func FallbackAdvice(p ask.Policies, deadline time.Duration) string {
	if p.Backup == "" || p.Breaker != nil || p.Timeout > 0 && p.Timeout < deadline || p.Deadline > 0 && p.Deadline < deadline {
		return ""
	}
	return strconv.Quote(p.Backup) + " is called only after an error response, because waiting for an unresponsive system uses up the deadline: set a `timeout` shorter than the deadline"
}
