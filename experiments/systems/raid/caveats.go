package raid

import "nines/experiments"

var differences = []experiments.Difference{
	{
		Product: "Linux md", ID: "no-checksums", Direction: "optimistic",
		When: "hit(rot|lost-writes|misdirected-writes) > 0 and key(verify) != false",
		Text: "Linux md keeps no sector checksums, so it returns whatever a disk returns. The model keeps checksums by default; set `verify: false` to match md.",
	},
	{Product: "Linux md", Text: "Linux md limits a rebuild to 200 MB/s per disk by default " +
		"(speed_limit_max). The model has no limit by default; set `rebuild: 200MB/s` to match md."},
}

var exceptions = []experiments.Exception{
	{Law: experiments.Effect, Case: "estimate", Reason: "The key `estimate` does not change the simulation. It only selects how P(loss) and mtbf(loss) are computed."},
}

func (o *options) idleBlock() string {
	switch {
	case o.counters:
		return "fidelity is counters, which stores no bytes"
	case o.stripes:
		return "request is stripe"
	}
	return ""
}

func (o *options) idleRenew() string {
	if o.called {
		return "an array that serves a workload always continues with its remaining disks"
	}
	return ""
}
