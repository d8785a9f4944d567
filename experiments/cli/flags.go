package cli

import (
	"errors"
	"fmt"
	"math"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"nines/experiments/figures"
	"nines/plots"
	"nines/sim"
)

// flagValue is what a flag takes.
type flagValue struct {
	kind    string                  // its name in help texts
	initial string                  // what it is without the flag, as help texts tell it
	take    func(text string) error // says what is wrong with a text
}

// Set takes a text.
func (v flagValue) Set(text string) error { return v.take(text) }

// String prints the initial value.
func (v flagValue) String() string { return v.initial }

// Type names the value in help texts.
func (v flagValue) Type() string { return v.kind }

// numberFlag takes a whole number within bounds; no upper one is math.MaxInt64.
func numberFlag(to *int64, least, most int64) flagValue {
	want := fmt.Sprintf("want a whole number from %d", least)
	if most < math.MaxInt64 {
		want += fmt.Sprintf(" to %d", most)
	}
	return flagValue{"N", "", func(text string) error {
		n, err := strconv.ParseInt(text, 10, 64)
		if err != nil || n < least || n > most {
			return errors.New(want)
		}
		*to = n
		return nil
	}}
}

const countMax = 1_000_000

// countFlag takes a number of things.
func countFlag(to *int64) flagValue { return numberFlag(to, 1, countMax) }

// seedFlag takes any number of 64 bits.
func seedFlag(to *uint64) flagValue {
	return flagValue{"N", strconv.FormatUint(*to, 10), func(text string) error {
		n, err := strconv.ParseUint(text, 10, 64)
		if err != nil {
			return errors.New("want a whole number from 0 to 18446744073709551615")
		}
		*to = n
		return nil
	}}
}

// settingsFlag takes key=value, each time that it is given. It is not split at
// commas, which values may contain, and whether it is right is for the scenario
// to say.
func settingsFlag(to *[]string) flagValue {
	return flagValue{"key=value", "", func(text string) error { *to = append(*to, text); return nil }}
}

// folderFlag takes the name of a folder.
func folderFlag(to *string) flagValue {
	return textFlag(to, "DIR", *to, "the name of a folder")
}

// nameFlag takes the name of something.
func nameFlag(to *string) flagValue {
	return textFlag(to, "NAME", "", "a name")
}

// textFlag takes any text but an empty one.
func textFlag(to *string, kind, initial, wanted string) flagValue {
	return flagValue{kind, initial, func(text string) error {
		if *to = text; text == "" {
			return errors.New("want " + wanted)
		}
		return nil
	}}
}

// textsFlag takes any text but an empty one, each time that it is given.
func textsFlag(to *[]string, kind, wanted string) flagValue {
	return flagValue{kind, "", func(text string) error {
		var one string
		err := textFlag(&one, kind, "", wanted).take(text)
		*to = append(*to, one)
		return err
	}}
}

// namesFlag takes a name each time that it is given.
func namesFlag(to *[]string) flagValue {
	return textsFlag(to, "NAME", "a name")
}

// instantFlag takes a time since the start of a run.
func instantFlag(to *sim.Time) flagValue {
	return flagValue{"TIME", "", func(text string) error {
		d, err := sim.ParseDuration(text)
		if err == nil && d < 0 {
			err = errors.New("want a time since the start of the run")
		}
		*to = sim.Time(d)
		return err
	}}
}

// fileFlag takes the name of a file that can be written: whether there can be
// such a file is found out before anything is run. Commands declare it through outputFlag.
func fileFlag(to *string) flagValue {
	return flagValue{"FILE", "", func(name string) error {
		if name == "" {
			return errors.New("want the name of a file")
		}
		if isFolder(name) {
			return errors.New("that is a folder, not a file")
		}
		if dir := filepath.Dir(name); !isFolder(dir) {
			return fmt.Errorf("there is no folder %s", dir)
		}
		*to = name
		return nil
	}}
}

// formatsFlag takes formats of figures, parted by commas.
func formatsFlag(to *[]figures.Format) flagValue {
	var initial []string
	for _, format := range *to {
		initial = append(initial, string(format))
	}
	return flagValue{"LIST", strings.Join(initial, ","), func(text string) (err error) {
		*to, err = figures.ParseFormats(text)
		return err
	}}
}

// widthFlag takes the place where figures will stand.
func widthFlag(to *plots.Width) flagValue {
	widths := []string{plots.Screen: "screen", plots.SingleColumn: "column", plots.DoubleColumn: "page", plots.Slide: "slide"}
	return flagValue{"WIDTH", widths[*to], func(text string) error {
		i := slices.Index(widths, text)
		if i < 0 {
			return unknown("width", text, widths)
		}
		*to = plots.Width(i)
		return nil
	}}
}
