package measures

import (
	"fmt"
	"slices"

	"nines/experiments"
	"nines/network"
)

func transferred() *experiments.Measure {
	return &experiments.Measure{
		Name: "transferred", Args: []experiments.Arg{{Name: "part", Type: experiments.ArgText, Doc: "`cards`, `uplinks`, `core`, or a site or region"}, When},
		Unit: experiments.PerOperation, Counts: "MB", Meter: "part", Check: checkPart, Evaluate: megabytes,
		Clause:  "bulk transfers sent VALUE MB through PART WHEN",
		Label:   "MB sent through PART WHEN",
		Title:   "MB sent through PART",
		Example: "transferred(uplinks)",
		Doc: "The megabytes (10^6 bytes) that bulk transfers, such as those of `hdfs`, sent through a part of the network. `cards` (network cards) counts traffic from one machine to another, and `uplinks` traffic that leaves a site. " +
			"`core` (the backbone) counts traffic that enters another site, including traffic from clients that have no site. The name of a site or region counts traffic that leaves it. Bytes that a machine forwards count again. Ordinary messages do not count: see the measure `bytes`.",
	}
}

func checkPart(s *experiments.Scenario, args experiments.Arguments) error {
	known := append([]string{network.Cards, network.Uplinks, network.Core}, s.SiteNames()...)
	for _, z := range s.Zones {
		known = append(known, z.Name)
	}
	if !slices.Contains(known, args["part"]) {
		return fmt.Errorf("%q is not a part of the network: write cards, uplinks, core, or the name of a site or region", args["part"])
	}
	return nil
}

func megabytes(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q, meter := experiments.Quantity{Unit: experiments.PerOperation, Den: 1e6}, o.Meters[args["part"]]
	for _, w := range o.Measured(args) {
		q.Num += meter.Until(min(w.To, o.End)) - meter.Until(min(w.From, o.End))
	}
	return q
}
