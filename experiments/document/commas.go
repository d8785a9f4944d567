package document

import (
	"fmt"
	"regexp"
	"unicode/utf8"

	"go.yaml.in/yaml/v4"
)

const commaHint = "write thousands without a comma, and decimals with a point"

var (
	commaInNumber = regexp.MustCompile(`\d,\d`)
	// Nobody writes a value of its own as 000 or 05.
	surelySplit = regexp.MustCompile(`^[-+]?(0|[1-9]\d*),0\d`)
	// 1,500 and 0,5s are one number where the other commas have a blank after them.
	likelySplit = regexp.MustCompile(`^[-+]?([1-9]\d?,\d{3}$|\d+,\d+ ?[%/\pL]|0,\d+$)`)
)

// touches tells whether nothing but a comma stands between two plain texts.
func touches(left, right *yaml.Node) bool {
	return left.Kind == yaml.ScalarNode && right.Kind == yaml.ScalarNode && left.Style|right.Style == 0 &&
		left.Line == right.Line && right.Column == left.Column+utf8.RuneCountInString(left.Value)+1
}

// checkCommas reports a number that its comma has made two items of a list, as in
// [100, 1,000]. [100,200] has two items, and is meant so.
func (b *treeBuilder) checkCommas(items []*yaml.Node) {
	spaced := false
	for i := 1; i < len(items); i++ {
		_, before := b.source.at(items[i].Line, items[i].Column-1).around()
		spaced = spaced || before == ' ' && items[i].Line == items[i-1].Line
	}
	for i := 1; i < len(items); i++ {
		text := items[i-1].Value + "," + items[i].Value
		if touches(items[i-1], items[i]) && (surelySplit.MatchString(text) || spaced && likelySplit.MatchString(text)) {
			b.split(items[i-1], items[i], commaHint+"; if two values are meant, put a space after the comma")
		}
	}
}

func (b *treeBuilder) split(left, right *yaml.Node, hint string) {
	message := fmt.Sprintf("the comma splits %s into two values", quoted(reveal(left.Value+","+right.Value)))
	b.found = append(b.found, newError(b.source.at(right.Line, right.Column-1), message, hint))
}
