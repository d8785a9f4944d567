package plots

import (
	"cmp"
	"regexp"
	"strings"
)

// The ways in which a label ends with a unit. The first group of each is the unit.
var unitEndings = []*regexp.Regexp{
	regexp.MustCompile(`(?:[(（\[，]|, | in )` + `([nµμum]?s|min|[hdy]|(?:micro|milli)?seconds|minutes|hours|days|years|[微毫]?秒|分钟|小时|天|年)` + `[)）\]]?$`),
	// No word needs to set these apart. A time does need it: "downtime over 30 days" has no unit.
	regexp.MustCompile(`(?:^|[ (（\[，])` + `(%|nines|percentage points|bytes per second|per second|bytes|[kMG]B(?:/s)?)` + `[)）\]]?$`),
	regexp.MustCompile(`(/s)[)）\]]$`),
	regexp.MustCompile(`(%|nines)`), // anywhere: "% of requests"
}

// unitSynonyms are the other names of units.
var unitSynonyms = map[string]string{
	"us": "µs", "μs": "µs", "microseconds": "µs", "milliseconds": "ms", "seconds": "s", "minutes": "min", "hours": "h", "d": "days", "y": "years",
	"微秒": "µs", "毫秒": "ms", "秒": "s", "分钟": "min", "小时": "h", "天": "days", "年": "years",
	"/s": "per second",
}

// LabelUnit returns the unit that a label states, or "" if it states none. The unit is spelled as
// figures spell it: "MTTF (h)", "MTTF, h" and "MTTF in hours" all give "h". The ticks of an axis
// of durations have the unit of its label.
func LabelUnit(label string) string {
	for _, ending := range unitEndings {
		found := ending.FindStringSubmatch(label)
		if found != nil {
			return cmp.Or(unitSynonyms[found[1]], found[1])
		}
	}
	return ""
}

// statedUnit returns the unit of time that the label states. The ticks must then have it.
func (a Axis) statedUnit() (unit, bool) {
	if !a.Durations {
		return unit{}, false
	}
	stated := LabelUnit(a.Label)
	for _, u := range units {
		if u.name == stated {
			return u, true
		}
	}
	return unit{}, false
}

// name returns what the axis is called, with a unit unless its label has that.
func (a Axis) name(unit string) string {
	_, statesTime := a.statedUnit()
	if statesTime || unit != "" && unit == LabelUnit(a.Label) {
		return a.Label
	}
	return withUnit(a.Label, unit)
}

func withUnit(label, unit string) string { return strings.Trim(label+", "+unit, ", ") }

// title is name as a picture has it.
func (a Axis) title(unit string) string { return bracketed(a.name(unit)) }

var hasHan = regexp.MustCompile(`\p{Han}`)

// bracketed puts the unit that a label ends with in brackets: "yield, %" becomes "yield (%)", and
// "loss window (RPO), s" becomes "loss window (RPO, s)".
func bracketed(label string) string {
	unit := LabelUnit(label)
	rest, isAfterComma := strings.CutSuffix(label, ", "+unit)
	if unit == "" || !isAfterComma {
		return label
	}
	switch {
	case strings.HasSuffix(rest, "）"):
		return strings.TrimSuffix(rest, "）") + "，" + unit + "）"
	case hasHan.MatchString(rest):
		return rest + "（" + unit + "）"
	case strings.HasSuffix(rest, ")") && strings.Contains(rest, " ("):
		return strings.TrimSuffix(rest, ")") + ", " + unit + ")"
	}
	return rest + " (" + unit + ")"
}
