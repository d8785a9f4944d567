package chart

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/axes"
	"nines/experiments/report"
	"nines/plots"
)

// Along is an axis of a study, laid along the lower side of a figure.
type Along struct {
	plots.Axis
	Places map[string]float64 // of each value as it is written
	Remark string             // for the caption
}

// units are those of the numbers on an axis, as tables name them.
var units = map[axes.Dimension]string{
	axes.Time: "ns", axes.Share: "%", axes.Rate: "per second", axes.Size: "bytes", axes.Bandwidth: "bytes per second",
}

// namedMax is up to how many values an axis may name each of them.
const namedMax = 10

// Along lays some values of an axis out: numbers by size, distributions by their means, and names
// side by side.
func (s *Style) Along(path string, values []string) Along {
	a, err := s.along(path, values, s.View.X)
	if s.refuse("x", err) {
		a, _ = s.along(path, values, experiments.AxisView{})
	}
	return a
}

func (s *Style) along(path string, values []string, view experiments.AxisView) (Along, error) {
	reading := s.reading(path)
	a := Along{Places: make(map[string]float64)}
	a.Label, a.TableLabel, a.Unit = Capital(s.AxisLabel(path)), report.ShortPath(path), units[reading.Dimension]
	r, err := axes.ReadView(view, reading.Dimension)
	if reading.Dimension == axes.Categories {
		a.Axis, a.Places = s.Categories(path, values)
		if reading.Obstacle != "" {
			a.Remark = "The distributions are evenly spaced, because " + reading.Obstacle + "."
		}
		return a, err
	}
	var numbers []float64
	factor := factorOf(reading.Dimension)
	for _, value := range values {
		numbers, a.Places[value] = append(numbers, reading.Numbers[value]), factor*reading.Numbers[value]
	}
	slices.Sort(numbers)
	a.Scale, a.Percents = scaleAlong(view.Scale, r, reading.Dimension, numbers), reading.Dimension == axes.Share
	a.Range = rangeOf(r, func(v float64) float64 { return factor * v })
	s.nameNumbers(&a, path, reading, numbers)
	return a, cmp.Or(err, someShown(r, a.Scale, numbers), tooLong(r, a.Durations))
}

// nameNumbers gives an axis of numbers its unit, or names its values where no unit would serve.
func (s *Style) nameNumbers(a *Along, path string, reading axes.Reading, numbers []float64) {
	if reading.AreMeans {
		a.TableLabel = "mean of " + a.TableLabel
	}
	names, isRenamed := make(map[float64]string), false
	a.Settings = make(map[float64]string)
	for value, place := range a.Places {
		_, isOwn := s.ownValue(path, value)
		names[place], isRenamed = s.spoken(path, value, false), isRenamed || isOwn
		if reading.AreMeans || reading.Dimension == axes.Machines {
			a.Settings[place] = value
		}
	}
	isTime := reading.Dimension == axes.Time
	a.Durations = isTime && numbers[0] >= 0 && numbers[len(numbers)-1] < longest // a plot has no place for other durations
	isBinary := reading.Dimension == axes.Size || reading.Dimension == axes.Bandwidth
	switch {
	case isRenamed, isTime && !a.Durations, isBinary && len(names) <= namedMax:
		a.Names = names
	case !isTime && a.Scale != plots.Nines:
		a.Label = withUnit(a.Label, a.Unit)
	}
}

// Categories returns an axis on which some values stand side by side, whatever they are.
func (s *Style) Categories(path string, values []string) (plots.Axis, map[string]float64) {
	a := plots.Axis{Label: Capital(s.legendLabel(path)), TableLabel: report.ShortPath(path), Categories: slices.Clone(values), Names: make(map[float64]string)}
	places := make(map[string]float64)
	for i, value := range values {
		places[value], a.Names[float64(i)] = float64(i), s.Value(path, value)
	}
	return a, places
}

// Period returns the part of a run from one instant to another that the author wants to see.
func (s *Style) Period(from, to time.Duration) (first, last time.Duration) {
	r, err := axes.ReadView(s.View.X, axes.Time)
	if err == nil && (r.From >= float64(to) || r.To <= float64(from)) {
		err = errNoValue
	}
	if s.refuse("x", err) {
		return from, to
	}
	if r.From > float64(from) {
		from = time.Duration(r.From)
	}
	if r.To < float64(to) {
		to = time.Duration(r.To)
	}
	return from, to
}

var errNoValue = errors.New("no value lies in its range")

// someShown returns an error if a range or a scale leaves nothing of some numbers.
func someShown(r axes.Range, scale plots.Scale, numbers []float64) error {
	numbers = slices.DeleteFunc(slices.Clone(numbers), math.IsNaN)
	switch {
	case len(numbers) == 0:
	case !slices.ContainsFunc(numbers, r.Holds):
		return errNoValue
	case scale == plots.Logarithmic && slices.Max(numbers) <= 0:
		return errors.New("no value is above 0, so none has a place on a logarithmic scale")
	}
	return nil
}

// spellings returns the ways in which an author may name an axis: its path, and the two short forms that
// tables have.
func spellings(path string) []string {
	steps := strings.Split(path, ".")
	return []string{path, report.ShortPath(path), strings.Join(steps[max(0, len(steps)-2):], ".")}
}

// AxisLabel says in words what an axis varies, as inside a sentence.
func (s *Style) AxisLabel(path string) string { return s.axisLabel(path, s.axis(path).Label) }

// legendLabel is AxisLabel beside values that are worded by Value.
func (s *Style) legendLabel(path string) string {
	a := s.axis(path)
	if !hasPlainMeans(a) {
		a.Label = strings.TrimPrefix(a.Label, "mean ")
	}
	return s.axisLabel(path, a.Label)
}

func (s *Style) axisLabel(path, label string) string {
	key := strings.ReplaceAll(path[strings.LastIndexByte(path, '.')+1:], "-", " ")
	label = s.Language.Axis(cmp.Or(label, key))
	own, _ := s.own(append(spellings(path), label, Capital(label))...)
	return cmp.Or(own, label)
}

// hasPlainMeans tells whether the mean says all that tells the values of an axis apart: they are
// constants, or distributions of one family that has one parameter.
func hasPlainMeans(a experiments.Axis) bool {
	families := make(map[string]bool)
	for _, value := range a.Values {
		family, parameters, isCall := strings.Cut(value, "(")
		if strings.Contains(parameters, ",") {
			return false
		}
		if !isCall {
			family = ""
		}
		families[family] = true
	}
	return len(families) == 1
}

// ownValue returns the author's name for a value. "db.replicas=3" names it on one axis only.
func (s *Style) ownValue(path, value string) (string, bool) {
	var all []string
	for _, spelling := range spellings(path) {
		all = append(all, spelling+"="+value)
	}
	return s.own(append(all, value)...)
}

// Value says a value of an axis in words: "30 days".
func (s *Style) Value(path, value string) string {
	return s.spoken(path, value, !hasPlainMeans(s.axis(path)))
}

var unitAfterNumber = regexp.MustCompile(`^([-+\d.]+)([%A-Za-z])`)

// spoken is Value. With keepsFamily, a distribution stays as it is written.
func (s *Style) spoken(path, value string, keepsFamily bool) string {
	if own, ok := s.ownValue(path, value); ok {
		return own
	}
	reading, said := s.reading(path), value
	switch number := reading.Numbers[value]; {
	case reading.AreMeans && keepsFamily:
	case reading.Dimension == axes.Time:
		said = s.Duration(number)
	case reading.AreMeans, reading.Dimension == axes.Machines:
		said = digits(number)
	case reading.Dimension == axes.Share:
		said = strconv.FormatFloat(100*number, 'g', 10, 64) + " %"
	case reading.Dimension == axes.Size, reading.Dimension == axes.Bandwidth:
		said = unitAfterNumber.ReplaceAllString(value, "$1 $2")
	case value == "true":
		said = s.Language.Format("yes")
	case value == "false":
		said = s.Language.Format("no")
	}
	return s.Rename(said)
}

// reading returns the numbers of an axis, which are read once.
func (s *Study) reading(path string) axes.Reading {
	if _, ok := s.readings[path]; !ok {
		s.readings[path] = axes.Read(s.axis(path))
	}
	return s.readings[path]
}

// timeUnit is a unit with its singular and its plural, and its size in nanoseconds.
type timeUnit struct {
	one, many string
	size      float64
}

// longest is the longest duration for which a plot has a place. A time.Duration ends at 292 years.
const longest = 290 * axes.Year

// tooLong returns an error if a range has an end for which an axis of durations has no place.
func tooLong(r axes.Range, areDurations bool) error {
	if areDurations && (r.From >= longest || r.To >= longest && !math.IsInf(r.To, 1)) {
		return fmt.Errorf("its range must end before %g years", longest/axes.Year)
	}
	return nil
}

// timeUnits are those that people count in, the largest first.
var timeUnits = []timeUnit{
	{"year", "years", axes.Year}, {"day", "days", float64(24 * time.Hour)}, {"h", "h", float64(time.Hour)}, {"min", "min", float64(time.Minute)},
	{"s", "s", 1e9}, {"ms", "ms", 1e6}, {"µs", "µs", 1e3}, {"ns", "ns", 1},
}

// Duration prints nanoseconds as a whole number below 1000 if some unit gives one, and otherwise in the
// largest unit that they have a whole of.
func (s *Style) Duration(nanoseconds float64) string {
	if nanoseconds == 0 {
		return "0 s"
	}
	best := -1
	for i, u := range timeUnits {
		count := math.Abs(nanoseconds / u.size)
		if isWhole := count == math.Trunc(count) && count < 1000; isWhole || best < 0 && (count >= 1 || u.size == 1) {
			best = i
			if isWhole {
				break
			}
		}
	}
	u := timeUnits[best]
	number, name := digits(nanoseconds/u.size), u.many
	if number == "1" {
		name = u.one
	}
	if u.one != u.many {
		name = s.word(name)
	}
	return number + " " + name
}

// digits prints a number with up to five digits, which tell the means of an axis apart.
func digits(number float64) string {
	short, _ := strconv.ParseFloat(strconv.FormatFloat(number, 'g', 5, 64), 64) // printed just now
	return strings.Replace(strconv.FormatFloat(short, 'f', -1, 64), "-", "−", 1)
}

// word returns one of a figure's own words: the author's, or its translation.
func (s *Style) word(english string) string {
	own, _ := s.own(english)
	return cmp.Or(own, s.Language.Text(english))
}
