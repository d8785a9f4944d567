package dist

import (
	"fmt"
	"regexp"
	"strings"
)

// pointedThousands is 10.000, which a German writes for 10000 and hardly anybody for 10.
var pointedThousands = regexp.MustCompile(`^[1-9]\d{0,2}\.000$`)

// checkCommas looks for a number that a comma has split into two parameters, or that has a
// point in the place of that comma.
func (p Parser) checkCommas(n *node) error {
	if n.kind == valueNode && pointedThousands.MatchString(n.text) && p.Remark != nil {
		p.Remark(fmt.Sprintf("%s is read as %s: write thousands without a point", n.text, strings.TrimSuffix(n.text, ".000")))
	}
	for i := range n.arguments {
		right := &n.arguments[i]
		if err := p.checkCommas(right); err != nil {
			return err
		}
		if i == 0 || n.text == "where" || right.kind != valueNode {
			continue
		}
		left := &n.arguments[i-1]
		if left.kind != valueNode || leadingDigits(left.text) < len(left.text) {
			continue
		}
		if right.offset != left.offset+len(left.text)+1 {
			if right.text == "000" && p.Remark != nil {
				p.Remark(fmt.Sprintf("%s, 000 are two parameters of %s: write thousands without a comma", left.text, n.text))
			}
			continue
		}
		told := fmt.Sprintf("the comma in %s,%s separates two parameters of %s: write thousands without a comma and decimals with a point, or put a space after it", left.text, right.text, n.text)
		// Nobody writes a parameter as 000. But uniform(1,500) makes sense in both ways.
		isSplit := right.text[0] == '0' && leadingDigits(right.text) > 1
		mayBe := n.text == "uniform" && left.text != "0" && len(left.text) < 3 && len(right.text) == 3 && leadingDigits(right.text) == 3
		if isSplit && !p.Lenient {
			return &fault{offset: right.offset - 1, message: told, splitNumber: true}
		}
		if (isSplit || mayBe) && p.Remark != nil {
			p.Remark(told)
		}
	}
	return nil
}

func leadingDigits(text string) int { return len(text) - len(strings.TrimLeft(text, "0123456789")) }
