package measures

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/sim"
)

func checkMessages(s *experiments.Scenario, args experiments.Arguments) error {
	loads := args.Loads()
	for _, l := range s.Loads {
		if !slices.Contains(loads, l.Name) {
			return fmt.Errorf("a message does not tell whose it is: name all loads, %s too", l.Name)
		}
	}
	if s.Window.From > 0 {
		return fmt.Errorf("messages are counted from the start, operations from %s on", sim.FormatDuration(time.Duration(s.Window.From)))
	}
	return nil
}

func messages(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.PerOperation, Den: int64(len(operations(o, args)))}
	kinds := strings.Split(args["kinds"], "+")
	for _, count := range o.Messages {
		if slices.Contains(kinds, count.Kind) {
			q.Num += int64(count.Sent)
		}
	}
	return q
}
