package cluster

import (
	"fmt"
	"strconv"
	"strings"
)

// Ranges prints ascending numbers as Slurm reads them: 1-3,7.
func Ranges(numbers []int64) string {
	var parts []string
	for from := 0; from < len(numbers); {
		to := from
		for to+1 < len(numbers) && numbers[to+1] == numbers[to]+1 {
			to++
		}
		part := strconv.FormatInt(numbers[from], 10)
		if to > from {
			part += "-" + strconv.FormatInt(numbers[to], 10)
		}
		parts, from = append(parts, part), to+1
	}
	return strings.Join(parts, ",")
}

// ParseRanges reads what Ranges prints.
func ParseRanges(text string) (numbers []int64, err error) {
	if text == "" {
		return nil, nil
	}
	least := int64(0)
	for part := range strings.SplitSeq(text, ",") {
		first, last, isRange := strings.Cut(part, "-")
		if !isRange {
			last = first
		}
		from, errFrom := strconv.ParseInt(first, 10, 64)
		to, errTo := strconv.ParseInt(last, 10, 64)
		if errFrom != nil || errTo != nil || from < least || to < from || to > ShardsMax {
			return nil, fmt.Errorf("%q is not a list of ascending numbers, such as 1-3,7", text)
		}
		for i := from; i <= to; i++ {
			numbers = append(numbers, i)
		}
		least = to + 1
	}
	return numbers, nil
}
