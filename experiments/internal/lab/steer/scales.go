package steer

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/sim/dist"
)

// Scales do not follow the current value, or they would move away under the slider. Where there are
// several for a unit they share no value, so each value leads back to its own.
var (
	timeScales = scales("100us 200us 500us 1500us 3ms 7ms", "0s 1ms 2ms 5ms 10ms 20ms 40ms 80ms", "25ms 50ms 100ms 200ms 300ms 500ms 1s 2s 5s",
		"1.5s 3s 6s 10s 20s 30s 1m 2m 5m", "10m 30m 1h 2h 6h 12h 1d", "3d 7d 14d 30d 90d 180d 1y 3y 30y")
	rateScales  = scales("0.1 0.2 0.5 1 2 4 8 15", "5 10 20 50 100 200 500 1000", "300 600 1500 2000 3000 5000 10000 20000")
	countScales = scales("1 2 3 4 5 6 7 9", "8 10 12 16 20 24 32 48", "40 50 64 100 150 200 300 500", "400 750 1000 2000 4000")
	lossScale   = strings.Fields("0% 0.1% 0.5% 1% 2% 5% 10% 20%")
	shareScale  = strings.Fields("0% 10% 30% 50% 70% 90% 100%")
)

const valuesMax = 9

func scales(texts ...string) (all [][]string) {
	for _, text := range texts {
		all = append(all, strings.Fields(text))
	}
	return all
}

// distribution matches those whose first parameter says how large their values are.
var distribution = regexp.MustCompile(`^((?:lognormal|exponential|constant)\()([^,()]+)([^()]*\))$`)

// inner parts a value into its number and what stands around it.
func inner(value string) (before, number, after string) {
	if m := distribution.FindStringSubmatch(value); m != nil {
		return m[1], m[2], m[3]
	}
	return "", value, ""
}

// size returns a number by which values of one slider are ordered; NaN if there is none.
func size(value string) float64 {
	_, number, _ := inner(value)
	if x, err := strconv.ParseFloat(strings.TrimSuffix(number, "%"), 64); err == nil {
		return x
	}
	if span, err := dist.ParseSpan(number); err == nil {
		return span
	}
	var r document.Reader
	if x := r.Rate(document.NewText(number)); r.Err() == nil {
		return x
	}
	return math.NaN()
}

// nearest returns the scale that has a number, or else the one whose middle is nearest.
func nearest(all [][]string, number string) []string {
	x := size(number)
	if math.IsNaN(x) {
		return nil
	}
	distance := func(scale []string) float64 {
		if slices.ContainsFunc(scale, func(v string) bool { return size(v) == x }) {
			return 0
		}
		middle := size(scale[len(scale)/2])
		return max(x/middle, middle/x)
	}
	return slices.MinFunc(all, func(a, b []string) int { return cmp.Compare(distance(a), distance(b)) })
}

func around(before string, scale []string, after string) (values []string) {
	for _, v := range scale {
		values = append(values, before+v+after)
	}
	return values
}

// amounts is the scale of a rate, in its own unit, or of a number of clients.
func amounts(k parameter) []string {
	if number, period, ok := strings.Cut(k.value, "/"); ok {
		return around("", nearest(rateScales, number), "/"+period)
	}
	return nearest(countScales, k.value)
}

// usual is the scale of a time, a share or a number. Only a link may take no time.
func usual(k parameter) []string {
	before, number, after := inner(k.value)
	switch _, err := strconv.Atoi(number); {
	case strings.HasSuffix(k.path, ".loss"):
		return lossScale
	case strings.HasSuffix(number, "%"):
		return shareScale
	case strings.HasSuffix(k.path, ".spares"):
		return strings.Fields("0 1 2 3")
	case err == nil:
		return nearest(countScales, number)
	case size(number) == 0 && !strings.HasPrefix(k.path, "links."): // it is switched off
		return nil
	}
	scale := nearest(timeScales, number)
	if before != "" || !strings.HasPrefix(k.path, "links.") {
		scale = slices.DeleteFunc(slices.Clone(scale), func(v string) bool { return v == "0s" })
	}
	if strings.HasSuffix(k.path, ".deadline") && at(k.file.Written, "measure.drain") != nil {
		scale = slices.DeleteFunc(slices.Clone(scale), func(v string) bool { return size(v) > float64(k.shown[0].Window.Drain) })
	}
	return around(before, scale, after)
}

// lengths is the scale of a fault: round times up to the end of the measurement.
func lengths(k parameter) []string {
	s := k.shown[0]
	f := s.Fault(steps(k.path)[1])
	most := s.Window.To.Sub(f.At)
	if f.Every != nil {
		most = min(most, time.Duration(min(f.Every.Mean(), math.MaxInt64/2)))
	}
	round := strings.Fields("1ms 2ms 5ms 10ms 20ms 50ms 100ms 200ms 500ms 1s 2s 3s 5s 10s 15s 20s 30s 1m 2m 5m 10m 20m 30m 1h 2h 6h 12h 1d 3d 7d 30d 90d 1y")
	round = slices.DeleteFunc(round, func(v string) bool { return size(v) >= float64(most) })
	return append([]string{"0s"}, round[max(0, len(round)-7):]...)
}

// counts is the scale of a number of machines. That of a site counts only for systems that do not place their own.
func counts(k parameter) []string {
	if n, err := strconv.Atoi(k.value); err != nil || n == 0 || n == 1 && at(k.shown[0].Resolved, k.path).Pos.Line == 0 {
		return nil // a kind that has one machine by default may not take more
	}
	if site, ok := strings.CutPrefix(k.path, "sites."); ok && !slices.ContainsFunc(k.shown[0].Systems, func(p experiments.Placed) bool {
		own := at(k.shown[0].Resolved, "systems."+p.Name)
		return own.Get("machines") == nil && own.Get("replicas") == nil && float64(p.Options.Places().At(site)) == size(k.value)
	}) {
		return nil
	}
	scale := nearest(countScales, k.value)
	if system, ok := strings.CutSuffix(k.path, ".copies"); ok {
		most := len(k.shown[0].Machines(experiments.Selector{Name: steps(system)[1]}))
		scale = slices.DeleteFunc(slices.Clone(scale), func(v string) bool { return size(v) > float64(most) })
	}
	return scale
}

// quorums is the scale of a number of copies that must answer.
func quorums(k parameter) (values []string) {
	s, system := k.shown[0], steps(k.path)[1]
	if _, err := strconv.Atoi(k.value); err != nil {
		if words := []string{"one", "quorum", "all"}; steps(k.path)[2] != "ack" && slices.Contains(words, k.value) {
			return words
		}
		return nil
	}
	most := float64(len(s.Machines(experiments.Selector{Name: system})))
	if copies := at(s.Resolved, "systems."+system+".copies"); copies != nil && size(copies.Text) > 0 {
		most = size(copies.Text)
	}
	for n := 1; float64(n) <= min(most, valuesMax); n++ {
		values = append(values, strconv.Itoa(n))
	}
	return values
}

// thinned returns as many values as a slider takes, with the first and the last.
func thinned(values []string) (some []string) {
	if len(values) <= valuesMax {
		return values
	}
	for i := range valuesMax {
		some = append(some, values[i*(len(values)-1)/(valuesMax-1)])
	}
	return some
}

// slider returns one with the values of a scale and the current one; none if that leaves no choice.
// The value of the shipped lesson stays on it, as the way back.
func (k parameter) slider(scale []string) []Slider {
	values := slices.Clone(scale)
	for _, c := range k.file.Changed {
		if c.Path == k.path && c.Before != nil && c.After != nil && yamledit.Spelled(c.After) == k.value && len(scale) > 0 {
			values, _ = including(values, yamledit.Spelled(c.Before))
		}
	}
	values, i := including(values, k.value)
	if len(values) < 2 {
		return nil
	}
	return []Slider{{Path: k.path, Label: label(k.path), Values: values, Index: int64(i)}}
}

// including returns values with one more in its place, or instead of another spelling of it.
func including(values []string, value string) (all []string, index int) {
	if i := slices.Index(values, value); i >= 0 {
		return values, i
	}
	before, _, after := inner(value)
	i := slices.IndexFunc(values, func(v string) bool { return size(v) >= size(value) })
	if i < 0 {
		return append(values, value), len(values)
	}
	if b, _, a := inner(values[i]); size(values[i]) == size(value) && a == after && b == before {
		values[i] = value
		return values, i
	}
	return slices.Insert(values, i, value), i
}
