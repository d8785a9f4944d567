package plots

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
)

// ticks names round values between two coordinates, about so many steps apart. All have one
// notation and one unit. The values of ticks are coordinates.
func (a Axis) ticks(low, high float64, steps int) (unit string, ticks []tick) {
	switch {
	case a.Categories != nil:
		for i, name := range a.Categories {
			if shown, ok := a.Names[float64(i)]; ok {
				name = shown
			}
			ticks = append(ticks, tick{float64(i), name})
		}
		return "", ticks
	case a.Names != nil:
		for _, v := range slices.Sorted(maps.Keys(a.Names)) {
			if at := a.coordinate(v); at >= low && at <= high {
				ticks = append(ticks, tick{at, a.Names[v]})
			}
		}
		return "", ticks
	case a.Scale == Nines && a.countsNines:
		return "nines", ninesCounts(low, high, steps)
	case a.Scale == Nines:
		return "%", ninesPercents(low, high, steps)
	case a.Durations:
		return a.durationTicks(low, high, steps)
	case a.Unavailabilities:
		unit = "%"
	}
	if a.Scale == Logarithmic {
		return unit, logarithmicTicks(low, high, steps)
	}
	return unit, valueTicks(low, high, float64(steps))
}

// durationTicks is ticks for durations.
func (a Axis) durationTicks(low, high float64, steps int) (string, []tick) {
	u, isChosen := a.statedUnit()
	switch {
	case a.Scale == Logarithmic:
		if !isChosen {
			u = unitBetween(low, high)
		}
		shift := logarithm(float64(u.size))
		return u.name, mapped(logarithmicTicks(low-shift, high-shift, steps), func(at float64) float64 { return at + shift })
	case isChosen:
		size := float64(u.size)
		return u.name, mapped(valueTicks(low/size, high/size, float64(steps)), func(v float64) float64 { return v * size })
	}
	first := math.Ceil(low) // a tick on a part of a nanosecond would lie before the axis
	name, ticks := timeTicks(time.Duration(first), time.Duration(min(high, longest)), int64(steps))
	return name, mapped(ticks, func(v float64) float64 { return v + first })
}

// mapped moves ticks to other values.
func mapped(ticks []tick, to func(float64) float64) []tick {
	for i := range ticks {
		ticks[i].value = to(ticks[i].value)
	}
	return ticks
}

// unitBetween returns the unit in which the durations between two logarithms need the fewest zeros.
func unitBetween(low, high float64) unit {
	zeros := func(u unit) float64 {
		size := logarithm(float64(u.size))
		n := max(high-size, 1+size-low)
		if u.size == time.Minute || u.size == time.Hour { // a reader would rather count seconds or days
			n += 1.5
		}
		return n
	}
	return slices.MinFunc(units, func(a, b unit) int { return cmp.Compare(zeros(a), zeros(b)) })
}

// ownTicks names some values themselves, which are rising. It returns none if they need many digits.
func (a Axis) ownTicks(values []float64) (name string, ticks []tick) {
	const digitsMax = 5
	candidates := []unit{{size: 1}}
	if u, isChosen := a.statedUnit(); isChosen {
		candidates = []unit{u}
	} else if a.Durations {
		candidates = units
	}
	shortest := math.MaxInt
	for _, u := range candidates {
		var numbers []float64
		for _, v := range values {
			numbers = append(numbers, v/float64(u.size))
		}
		isInexact := func(v float64) bool { return roundedTo(v, digitsMax) != roundedTo(v, 12) }
		labels := notation(numbers, false)
		length := len(strings.Join(labels, ""))
		if length > shortest || slices.ContainsFunc(numbers, isInexact) {
			continue
		}
		name, ticks, shortest = u.name, nil, length
		for i, v := range values {
			ticks = append(ticks, tick{a.coordinate(v), labels[i]})
		}
	}
	return name, ticks
}

// notation prints the numbers of one axis alike: all with an exponent, or none. With isAligned, all
// have equally many decimals.
func notation(numbers []float64, isAligned bool) (labels []string) {
	const plainMin, plainMax = 1e-3, 1e6
	hasExponent := slices.ContainsFunc(numbers, func(v float64) bool {
		return v != 0 && (roundedTo(math.Abs(v), 12) < plainMin || math.Abs(v) >= plainMax)
	})
	arePowers := !slices.ContainsFunc(numbers, func(v float64) bool { return v <= 0 || logarithm(v) != math.Round(logarithm(v)) })
	decimals := 0
	for _, v := range numbers {
		_, fraction, _ := strings.Cut(plain(v), ".")
		decimals = max(decimals, len(fraction))
	}
	for _, v := range numbers {
		label := plain(v)
		switch mantissa, exponent, _ := strings.Cut(strconv.FormatFloat(roundedTo(v, 12), 'e', -1, 64), "e"); {
		case v == 0 && hasExponent:
		case hasExponent:
			n, _ := strconv.Atoi(exponent) // printed just now
			label = "10" + raise + strconv.Itoa(n)
			if !arePowers {
				label = mantissa + "×" + label
			}
		case isAligned:
			label = strconv.FormatFloat(v, 'f', decimals, 64)
		}
		labels = append(labels, strings.ReplaceAll(label, "-", "−"))
	}
	return labels
}

// roundFactors returns the round numbers whose logarithms lie between two, rising: powers of ten, and
// where those are few their doubles and fivefolds too, or numbers in equal steps.
func roundFactors(low, high float64, steps int) (numbers []float64) {
	const fewest, slack = 3, 1e-6
	for _, multiples := range [][]float64{{1}, {1, 2, 5}} {
		numbers = nil
		stride := max(1, int(math.Ceil((math.Floor(high)-math.Ceil(low))/float64(steps+2))))
		for n := int(math.Floor(low)); n <= int(math.Ceil(high)); n++ {
			for _, m := range multiples {
				v := float64(m * decade(n))
				if at := logarithm(v); at >= low-slack && at <= high+slack && n%stride == 0 {
					numbers = append(numbers, v)
				}
			}
		}
		if len(numbers) >= fewest || stride > 1 {
			return numbers
		}
	}
	numbers = nil
	for _, t := range valueTicks(power(low), power(high), fewest+1) {
		numbers = append(numbers, t.value)
	}
	return numbers
}

// power returns 10 to the power of x, without the last bits, which differ between processors.
func power(x float64) float64 { return roundedTo(math.Pow(10, x), 8) }

// logarithmicTicks names round numbers between two logarithms.
func logarithmicTicks(low, high float64, steps int) (ticks []tick) {
	numbers := roundFactors(low, high, steps)
	for i, label := range notation(numbers, false) {
		ticks = append(ticks, tick{logarithm(numbers[i]), label})
	}
	return ticks
}

// ninesPercents names availabilities between two numbers of nines, in per cent: whole nines, and where
// those are few 50, 80, 95, 98 and so on.
func ninesPercents(low, high float64, steps int) (ticks []tick) {
	for _, v := range slices.Backward(roundFactors(-high, -low, steps)) {
		_, fraction, _ := strings.Cut(plain(100*v), ".")
		ticks = append(ticks, tick{0 - logarithm(v), strconv.FormatFloat(100-float64(100*v), 'f', len(fraction), 64)})
	}
	return ticks
}

// ninesCounts names numbers of nines, whole ones if there are enough.
func ninesCounts(low, high float64, steps int) []tick {
	if whole := math.Floor(high) - math.Ceil(low) + 1; whole >= 3 {
		return multiples(low, high, math.Ceil(whole/float64(steps+4)))
	}
	return valueTicks(low, high, float64(steps))
}

// durationName prints a duration in the greatest unit that it has a whole of.
func durationName(nanoseconds float64, number func(float64) string) string {
	for _, u := range units {
		if size := float64(u.size); nanoseconds >= size && u.size >= day && (nanoseconds == size || number(nanoseconds/size) == "1") {
			return "1 " + strings.TrimSuffix(u.name, "s")
		} else if nanoseconds >= size {
			return number(nanoseconds/size) + " " + u.name
		}
	}
	return number(nanoseconds) + " ns"
}

// exponential prints a number; an exponent stands without its plus sign.
func exponential(v float64) string {
	return exponents.Replace(readable(v))
}

var exponents = strings.NewReplacer("e+0", "e", "e+", "e", "e-0", "e−", "e-", "e−", "-", "−")
