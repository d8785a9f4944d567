package param

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"nines/experiments/document"
	"nines/sim"
	"nines/sim/dist"
)

// Day is a usual upper bound of waits: nobody waits longer.
const Day = 24 * time.Hour

// formatBound prints a bound of a time. Tables are made anew for each use, and to format
// their bounds would be a quarter of the work of reading a scenario, so the usual ones are ready.
func formatBound(d time.Duration) string {
	if text, ok := usualBounds[d]; ok {
		return text
	}
	return sim.FormatDuration(d)
}

var usualBounds = func() map[time.Duration]string {
	texts := make(map[time.Duration]string)
	for _, d := range []time.Duration{0, 1, time.Microsecond, time.Millisecond, Day} {
		texts[d] = sim.FormatDuration(d)
	}
	return texts
}()

// scalar is a value that is written as one text.
func scalar[T comparable](into *T, says string, read func(*Reader, *document.Node) T, text func(T) string) Value {
	return Value{
		Says: says,
		dry:  parser[T](read),
		read: func(r *Reader, n *document.Node, _ string) { *into = read(r, n) },
		node: func() *document.Node { return document.NewText(text(*into)) },
		zero: func() bool { var zero T; return *into == zero },
	}
}

// Text is any text.
func Text(into *string) Value {
	return scalar(into, "text", func(r *Reader, n *document.Node) string { return r.String(n) }, func(text string) string { return text })
}

// Bool is true or false.
func Bool(into *bool) Value {
	v := scalar(into, "true or false", func(r *Reader, n *document.Node) bool { return r.Bool(n) }, strconv.FormatBool)
	v.Choices = []string{"true", "false"}
	return v.As(FormChoice)
}

// Duration is a span of time. Like those of Int and Number its bounds are the
// least and the greatest value; without any it may be anything but negative.
func Duration(into *time.Duration, bounds ...time.Duration) Value {
	least, most := between(bounds, math.MaxInt64)
	return scalar(into, "time, such as 500ms"+within(bounds, formatBound), func(r *Reader, n *document.Node) time.Duration {
		return r.DurationIn(n, least, most)
	}, sim.FormatDuration).As(FormDuration)
}

// Int is a whole number.
func Int(into *int64, bounds ...int64) Value {
	least, most := between(bounds, math.MaxInt64)
	text := func(value int64) string { return strconv.FormatInt(value, 10) }
	v := scalar(into, "whole number"+within(bounds, text), func(r *Reader, n *document.Node) int64 { return r.Int(n, least, most) }, text)
	return asNumber(v, bounds, text)
}

// Number is any number.
func Number(into *float64, bounds ...float64) Value {
	least, most := between(bounds, math.Inf(1))
	v := scalar(into, "number"+within(bounds, formatFloat), func(r *Reader, n *document.Node) float64 { return r.Float(n, least, most) }, formatFloat)
	return asNumber(v, bounds, formatFloat)
}

// Share is a part of one, written 70% or 0.7.
func Share(into *float64) Value {
	return scalar(into, "share, such as 70%", func(r *Reader, n *document.Node) float64 { return r.Percent(n) }, formatFloat)
}

// Size is a number of bytes, written 64KiB.
func Size(into *int64) Value {
	return scalar(into, "size, such as 64KiB", func(r *Reader, n *document.Node) int64 { return r.Size(n) },
		func(value int64) string { return strconv.FormatInt(value, 10) + "B" })
}

// Bandwidth is a number of bytes a second, written 10MB/s.
func Bandwidth(into *int64) Value {
	return scalar(into, "bytes per second, such as 10MB/s", func(r *Reader, n *document.Node) int64 { return r.Bandwidth(n) },
		func(value int64) string { return strconv.FormatInt(value, 10) + "B/s" })
}

// ShareOrBandwidth is a Share, or a Bandwidth above 0 with a share of 1.
func ShareOrBandwidth(share *float64, bytesPerSecond *int64) Value {
	v, part, speed := Share(share), Share(share), Bandwidth(bytesPerSecond)
	v.Says, v.dry = "share, or speed such as 150MB/s", nil
	v.read = func(r *Reader, n *document.Node, path string) {
		*share, *bytesPerSecond = 1, 0
		if !strings.ContainsAny(n.Text, "Bb/") {
			part.read(r, n, path)
			return
		}
		before := r.Reports()
		if speed.read(r, n, path); speed.zero() && r.Reports() == before {
			r.Errorf(n, "%s is too slow: the speed must be above 0", n.Text)
		}
	}
	v.node = func() *document.Node {
		if speed.zero() {
			return part.node()
		}
		return speed.node()
	}
	return v
}

// Word is one of several words.
func Word(into *string, words ...string) Value { return choice(into, words, words) }

// Retired is like Word, but also reads a word that only old files have. No list, error or
// completion offers that word.
func Retired(into *string, retired string, words ...string) Value {
	v := scalar(into, strings.Join(words, ", "), func(r *Reader, n *document.Node) string {
		if n.Text == retired {
			return retired
		}
		return r.OneOf(n, words...)
	}, func(word string) string { return word })
	v.Choices, v.Instead = words, retired
	return v.As(FormChoice)
}

// Choice is one of several words, separated by blanks, each of which stands for
// the value at its place.
func Choice[T comparable](into *T, words string, values ...T) Value {
	return choice(into, strings.Fields(words), values)
}

func choice[T comparable](into *T, words []string, values []T) Value {
	if len(words) != len(values) {
		panic(fmt.Sprintf("param: the words %q stand for %d values", words, len(values)))
	}
	v := scalar(into, strings.Join(words, ", "), func(r *Reader, n *document.Node) (value T) {
		word := r.OneOf(n, words...)
		for i := range words {
			if words[i] == word {
				value = values[i]
			}
		}
		return value
	}, func(value T) string {
		for i := range values {
			if values[i] == value {
				return words[i]
			}
		}
		return ""
	})
	v.Choices = words
	return v.As(FormChoice)
}

// Words are some of several words, in a list.
func Words(into *[]string, words ...string) Value {
	return Value{
		Says: "list of " + strings.Join(words, ", "), Choices: words,
		read: func(r *Reader, n *document.Node, _ string) {
			*into = nil
			for _, item := range r.List(n) {
				*into = append(*into, r.OneOf(item, words...))
			}
		},
		node: func() *document.Node {
			var items []*document.Node
			for _, word := range *into {
				items = append(items, document.NewText(word))
			}
			return document.NewList(items...)
		},
		zero: func() bool { return *into == nil },
	}.As(FormChoices)
}

// SomeWords is Words with at least one word, which needs no list around it.
func SomeWords(into *[]string, words ...string) Value {
	v := Words(into, words...)
	list := v.read
	v.read = func(r *Reader, n *document.Node, path string) {
		if n.Kind == document.Text {
			n = document.NewList(n)
		}
		if list(r, n, path); *into == nil && n.Kind == document.List {
			r.Errorf(n, "the list is empty: choose from %s", strings.Join(words, ", "))
		}
	}
	return v
}

// Times is a distribution of spans of time. It is not negative on the whole;
// single negative samples, of a normal distribution, count as 0.
func Times(into *dist.Distribution) Value {
	return scalar(into, "distribution of time", func(r *Reader, n *document.Node) dist.Distribution { return r.Delays(n) }, dist.Distribution.String)
}

// Lifetimes is Times for the time to a failure, which may exceed the 292 years of the clock. A
// sample beyond them means never, so add it to a time only with sim.Time.Add.
func Lifetimes(into *dist.Distribution) Value {
	return scalar(into, "distribution of time", (*Reader).lifetimes, dist.Distribution.String)
}

// Numbers is a distribution of plain numbers.
func Numbers(into *dist.Distribution) Value {
	return scalar(into, "distribution of numbers", func(r *Reader, n *document.Node) dist.Distribution { return r.Numbers(n) }, dist.Distribution.String)
}

// between returns the bounds of a number.
func between[T int64 | float64 | time.Duration](bounds []T, highest T) (least, most T) {
	switch len(bounds) {
	case 0:
		return 0, highest
	case 1:
		return bounds[0], highest
	case 2:
		return bounds[0], bounds[1]
	}
	panic(fmt.Sprintf("param: a number has a least and a greatest value, not %v", bounds))
}

// within says them.
func within[T any](bounds []T, text func(T) string) string {
	switch len(bounds) {
	case 0:
		return ""
	case 1:
		return ", at least " + text(bounds[0])
	}
	return ", from " + text(bounds[0]) + " to " + text(bounds[1])
}

func formatFloat(value float64) string { return strconv.FormatFloat(value, 'g', -1, 64) }

// Percent is a share that is kept in whole per cent, of which there is one at
// least.
func Percent(into *int64) Value {
	return scalar(into, "share, at least 1%", func(r *Reader, n *document.Node) int64 {
		before := r.Reports()
		percent := int64(math.Round(100 * r.Percent(n)))
		if percent < 1 && r.Reports() == before {
			r.Errorf(n, "%s is too small: at least 1%%", n.Text)
		}
		return percent
	}, func(value int64) string { return strconv.FormatInt(value, 10) + "%" })
}
