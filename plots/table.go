package plots

// heading says in a table what the values of an axis are, with their unit.
func (a Axis) heading() string {
	if a.TableLabel != "" {
		a.Label = a.TableLabel
	}
	switch {
	case a.Durations:
		return withUnit(a.Label, "ns")
	case a.hasUnavailabilities():
		return withUnit(a.Label, "%")
	}
	return withUnit(a.Label, a.Unit)
}

// shown returns an estimate as the axis names it.
func (a Axis) shown(e Estimate) Estimate {
	if !a.hasUnavailabilities() {
		return e
	}
	return Estimate{Value: 100 * (1 - e.Value), Low: 100 * (1 - e.High), High: 100 * (1 - e.Low), N: e.N}
}

// shortfallColumns are those that an axis of unavailabilities adds to a table, because per cent
// have no digits left for many nines.
func (a Axis) shortfallColumns(prefix string) []string {
	if !a.hasUnavailabilities() {
		return nil
	}
	return []string{prefix + "unavailability", prefix + "unavailability_low", prefix + "unavailability_high"}
}

// shortfall returns the cells of shortfallColumns, in parts of one.
func (a Axis) shortfall(e Estimate) []string {
	if !a.hasUnavailabilities() {
		return nil
	}
	return e.cells(Provenance{})[:3]
}
