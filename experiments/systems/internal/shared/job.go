package shared

import (
	"fmt"

	"nines/experiments"
	"nines/nodes/ask"
	"nines/sim/words"
)

// Job returns what a queue or a log asks a system for with each message, by the do of its call. The
// verb is nil if the system has no such thing. An operation wins over an endpoint of the same name,
// because scenarios keep their meaning.
func Job(s *experiments.Scenario, system, do string) (*ask.Verb, *ask.Endpoint) {
	if do == "" {
		return s.UsualVerb(system), nil
	} else if verb := s.Verb(system, do); verb != nil {
		return verb, nil
	} else if e := s.Endpoint(system, do); e != nil {
		return e.Verb, e
	}
	return nil, nil
}

// CheckJob returns an error if Job has no verb.
func CheckJob(s *experiments.Scenario, system, do string) error {
	if s.System(system) == nil {
		return nil
	} else if verb, _ := Job(s, system, do); verb != nil {
		return nil
	} else if offered := s.EndpointNames(system); offered != nil {
		return fmt.Errorf("system %q has no endpoint %q, only %s", system, do, words.List(words.Quoted(offered), "and"))
	}
	return s.CannotDo(system, do)
}

// JobEndpoint returns the name of the endpoint that Job names, or "".
func JobEndpoint(s *experiments.Scenario, system, do string) string {
	if do == "" || s.System(system) == nil {
		return ""
	} else if _, e := Job(s, system, do); e != nil {
		return e.Name
	}
	return ""
}
