package curve

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

// StepsMax is how many steps are kept of a large file: more than a day has seconds.
const StepsMax = 100_000

// Shorten joins neighbouring steps until at most StepsMax are left. It keeps the number of
// requests, and returns how many steps have become one.
func (r *Recording) Shorten(file string) (joined int) {
	if joined = (len(r.Rates) + StepsMax - 1) / StepsMax; joined == 1 {
		return joined
	}
	short, times := Table{Length: r.Length, Origin: r.Origin, peak: r.Peak()}, append(slices.Clone(r.Times), r.Length)
	for from := 0; from < len(r.Rates); from += joined {
		sum, to := 0.0, min(from+joined, len(r.Rates))
		for i := from; i < to; i++ {
			sum += float64(r.Rates[i] * float64(times[i+1]-times[i]))
		}
		// More digits would only make the stored text longer.
		mean, _ := strconv.ParseFloat(strconv.FormatFloat(sum/float64(times[to]-times[from]), 'g', 6, 64), 64)
		short.Rates, short.Times = append(short.Rates, mean), append(short.Times, times[from])
	}
	if share := slices.Max(short.Rates) / short.peak; share < 0.9 {
		r.Warnings = append(r.Warnings, fmt.Sprintf("%s: every %d rows are replaced by their mean, which reaches only %.0f%% of the highest rate; to keep short bursts, export at most %d rows", file, joined, 100*share, StepsMax))
	}
	r.Table = short
	return joined
}

const summaryHeading = "curve 1 per %d origin %d peak %g"

// Summary returns the text that is stored in the place of a large file. After a heading with
// the number of the format, each line has rates that last equally long, behind that length.
// Times are nanoseconds. Warnings follow, and begin with "! ".
func (r Recording) Summary() string {
	text, last := fmt.Appendf(nil, summaryHeading, r.Per, r.Origin, r.Peak()), time.Duration(0)
	times := append(slices.Clone(r.Times), r.Length)
	for i, rate := range r.Rates {
		if step := times[i+1] - times[i]; step != last || i%20 == 0 {
			text, last = fmt.Appendf(text, "\n%d", step), step
		}
		text = strconv.AppendFloat(append(text, ' '), rate, 'g', -1, 64)
	}
	return strings.Join(append([]string{string(text)}, r.Warnings...), "\n! ") + "\n"
}

// ReadSummary reads what Summary returned.
func ReadSummary(text string) (r Recording, err error) {
	parts := strings.Split(strings.TrimSuffix(text, "\n"), "\n! ")
	heading, body, _ := strings.Cut(parts[0], "\n")
	damaged := errors.New("its summary is damaged: remove it, so that the file is read again")
	if _, err := fmt.Sscanf(heading, summaryHeading, &r.Per, &r.Origin, &r.peak); err != nil || min(r.Per, r.Origin) < 0 || !(r.peak <= 1e30) {
		return r, damaged
	}
	for line := range strings.SplitSeq(body, "\n") {
		length, rates, _ := strings.Cut(line, " ")
		step, wrong := strconv.ParseInt(length, 10, 64)
		for number := range strings.SplitSeq(rates, " ") {
			rate, err := strconv.ParseFloat(number, 64)
			if cmp.Or(wrong, err) != nil || !(rate >= 0 && rate <= r.peak) || step <= 0 || r.Length+time.Duration(step) < 0 {
				return r, damaged
			}
			r.Rates, r.Times, r.Length = append(r.Rates, rate), append(r.Times, r.Length), r.Length+time.Duration(step)
		}
	}
	r.Warnings = parts[1:]
	return r, nil
}
