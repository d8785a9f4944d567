package schedule

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"nines/experiments/document"
	"nines/nodes/ask"
	"nines/sim"
)

// letters name the first keys, in this order.
const letters = "xyzabcdefghijklmnopqrstuvw"

// StepsMax is the length of the longest schedule or transaction.
const StepsMax = 1000

// Key reads x, k3 or 3.
func Key(text string) (key uint64, err error) {
	if i := strings.Index(letters, text); len(text) == 1 && i >= 0 {
		return uint64(i), nil
	}
	if key, err = strconv.ParseUint(strings.TrimPrefix(text, "k"), 10, 63); err != nil {
		return 0, fmt.Errorf("%.32q is not a key: write one letter or a number, such as x or 17", text)
	}
	return key, nil
}

// Session is one transaction of a schedule.
type Session struct {
	Number     int64
	Begins     time.Duration // after the first step of the schedule
	Statements []ask.Statement
}

// Parse reads a schedule whose steps are pace apart. The sessions are in the order of their beginnings.
func Parse(text string, pace time.Duration) (all []*Session, err error) {
	err = eachStep(text, func(i int, number int64, s ask.Statement) error {
		at := time.Duration(i) * pace
		if number == 0 {
			return fmt.Errorf("the step needs a transaction number, starting from 1, as in r1(x) and c1")
		} else if s.At != 0 {
			return fmt.Errorf("a step of a schedule cannot set its own time: its position and `pace` determine it")
		}
		if !slices.ContainsFunc(all, func(one *Session) bool { return one.Number == number }) {
			all = append(all, &Session{Number: number, Begins: at})
		}
		one := all[slices.IndexFunc(all, func(one *Session) bool { return one.Number == number })]
		s.At = at - one.Begins
		return add(&one.Statements, s)
	})
	for _, one := range all {
		if err == nil && !ended(one.Statements) {
			err = fmt.Errorf("transaction %d never ends: add c%[1]d or a%[1]d", one.Number)
		}
	}
	return all, err
}

// ParseTransaction reads the statements of one transaction, which have no numbers.
func ParseTransaction(text string) (all []ask.Statement, err error) {
	err = eachStep(text, func(_ int, number int64, s ask.Statement) error {
		if number != 0 {
			return fmt.Errorf("only the steps of a schedule have transaction numbers")
		}
		return add(&all, s)
	})
	return all, err
}

// Format returns the text that ParseTransaction reads.
func Format(statements []ask.Statement) string {
	texts := make([]string, len(statements))
	for i, s := range statements {
		if texts[i] = s.String(); s.At > 0 {
			texts[i] += "@" + sim.FormatDuration(s.At)
		}
	}
	return strings.Join(texts, " ")
}

func ended(all []ask.Statement) bool { return len(all) > 0 && all[len(all)-1].Action >= ask.Commit }

func add(all *[]ask.Statement, s ask.Statement) error {
	switch {
	case ended(*all):
		return fmt.Errorf("its transaction has already ended")
	case s.Action == ask.Adjust && !slices.ContainsFunc(*all, func(before ask.Statement) bool { return before.Key == s.Key }):
		return fmt.Errorf("its transaction has not read that key")
	}
	*all = append(*all, s)
	return nil
}

var (
	word = regexp.MustCompile(`(?:\([^()]*\)|[^\s,;])+`) // spaces in parentheses do not end it
	step = regexp.MustCompile(`^([a-z])(\d{0,6})(?:\((\w+)(?:=(.+))?\))?(?:@(.+))?$`)
	sum  = regexp.MustCompile(`^(\w+)([-+]\d+)$`)
)

func eachStep(text string, f func(i int, number int64, s ask.Statement) error) error {
	words := word.FindAllStringIndex(text, StepsMax+1)
	if len(words) == 0 || len(words) > StepsMax {
		return fmt.Errorf("expected 1 to %d steps, such as r1(x) w1(x=11) c1", StepsMax)
	}
	for i, at := range words {
		written := strings.Join(strings.Fields(text[at[0]:at[1]]), "")
		number, s, err := parseStep(written)
		if err == nil {
			err = f(i, number, s)
		}
		if err != nil {
			return &document.TextError{Column: utf8.RuneCountInString(text[:at[0]]) + 1, Message: fmt.Sprintf("step %d, %.40s: %v", i+1, written, err)}
		}
	}
	return nil
}

var actions = map[string]ask.Action{"r": ask.Get, "l": ask.Lock, "w": ask.Push, "c": ask.Commit, "a": ask.Rollback}

func parseStep(text string) (number int64, s ask.Statement, err error) {
	parts := step.FindStringSubmatch(text)
	if parts == nil {
		return 0, s, fmt.Errorf("a step looks like r1(x), w1(x=11) or c1")
	}
	letter, key, value, at := parts[1], parts[3], parts[4], parts[5]
	number, _ = strconv.ParseInt(parts[2], 10, 64) // 0 if there is none
	action, known := actions[letter]
	switch s.Action = action; {
	case letter == "n" || letter == "i":
		return 0, s, fmt.Errorf("there are no predicates and no inserts; every key exists from the start")
	case !known:
		return 0, s, fmt.Errorf("a step is r (read), l (read and lock), w (write), c (commit) or a (abort)")
	case action >= ask.Commit && key != "":
		return 0, s, fmt.Errorf("a commit or abort takes no key")
	case action < ask.Commit && key == "":
		return 0, s, fmt.Errorf("it needs a key, as in %s%s(x)", letter, parts[2])
	case action != ask.Push && value != "":
		return 0, s, fmt.Errorf("only a write has a value")
	case action < ask.Commit:
		s.Key, err = Key(key)
	}
	if err == nil && value != "" {
		s.Action, s.Amount, err = parseValue(s.Key, value)
	}
	if err == nil && at != "" {
		s.At, err = sim.ParseDuration(at)
	}
	return number, s, err
}

// parseValue reads what is written to a key: 11, x+1 or read+1.
func parseValue(key uint64, text string) (action ask.Action, amount int64, err error) {
	action = ask.Put
	if parts := sum.FindStringSubmatch(text); parts != nil && parts[1] == "read" {
		action, text = ask.Adjust, parts[2]
	} else if parts != nil {
		if same, err := Key(parts[1]); err == nil && same == key {
			action, text = ask.Add, parts[2]
		}
	}
	if amount, err = strconv.ParseInt(text, 10, 48); err != nil {
		return 0, 0, fmt.Errorf("a write takes a whole number, as in x=11, or a change of the same key, as in x=x+1 and x=read+1")
	}
	return action, amount, nil
}
