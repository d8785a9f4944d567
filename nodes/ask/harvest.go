package ask

// HarvestWhole is all of an answer, in the units of Harvest.Share. Every number up to 16 divides it.
const HarvestWhole = 720_720

// Harvest is how much of its data an answer has (Fox and Brewer, HotOS 1999). The zero value is
// all of it.
type Harvest struct{ missing uint32 }

// Share returns the harvest, from 0 to HarvestWhole.
func (h Harvest) Share() int64 { return HarvestWhole - int64(h.missing) }

// Parts adds up the harvest of an answer whose parts are all worth the same.
type Parts struct{ count, missing int64 }

// Add adds the part that another system was asked for.
func (p *Parts) Add(a *Answer) {
	p.count++
	p.missing += int64(a.harvest().missing)
}

// Miss adds parts that nobody was asked for.
func (p *Parts) Miss(count int64) {
	p.count += count
	p.missing += count * HarvestWhole
}

// Harvest returns the mean of the parts. It is whole only if all are.
func (p *Parts) Harvest() Harvest {
	if p.missing == 0 {
		return Harvest{}
	}
	return Harvest{uint32((p.missing + p.count - 1) / p.count)}
}

// harvest is nothing for a failure, and for a stand-in that does not say how much it has.
func (a *Answer) harvest() Harvest {
	isBareStandIn := a.Degraded && !a.Declined && a.Harvest.missing == 0
	if a.Outcome != OK || isBareStandIn {
		return Harvest{HarvestWhole}
	}
	return a.Harvest
}
