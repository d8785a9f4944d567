package raid

import "nines/experiments"

var differences = []experiments.Difference{
	{
		Product: "Linux md", ID: "no-checksums", Direction: "optimistic",
		When: "hit(rot|lost-writes|misdirected-writes) > 0 and key(verify) != false",
		Text: "It keeps no checksums of sectors, so it returns whatever a disk returns. This kind keeps them by default; verify: false is like md.",
	},
	{Product: "Linux md", Text: "It limits a rebuild to 200 MB/s on each disk by default (speed_limit_max). This kind has no limit by default; rebuild: 200MB/s sets one."},
}

var exceptions = []experiments.Exception{
	{Law: experiments.Effect, Case: "estimate", Reason: "It changes no run. It chooses how P(loss) and mtbf(loss) are found."},
	{Law: experiments.Effect, Case: "chunk beside fidelity: counters", Reason: "It then only rounds amounts of bytes, such as the capacity, to whole chunks."},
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
		return "an array that a load calls always goes on with the disks that are left"
	}
	return ""
}
