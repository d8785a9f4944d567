package hdfs

import (
	"fmt"

	"nines/experiments"
	"nines/nodes"
	protocol "nines/nodes/storage/hdfs"
)

// Settings returns the options of a file system, for a system that works on its blocks.
func Settings(s *experiments.Scenario, name string) (protocol.Options, error) {
	if p := s.System(name); p != nil {
		if o, ok := p.Options.(*options); ok {
			return o.settings(), nil
		}
	}
	return protocol.Options{}, fmt.Errorf("%q is not a system of kind hdfs", name)
}

// Dial lets a process of such a system reach the blocks.
func Dial(w *experiments.World, name string, env *nodes.Env) *protocol.Session {
	s := w.System(name).(*system)
	return s.cluster.Session(env, s.Port())
}
