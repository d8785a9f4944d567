package product

import (
	"strings"
	"testing"
)

func TestExpressions(t *testing.T) {
	for expression, want := range map[string]string{
		"10s - 2s - 1s": "7s", "1s + 2 * 500ms": "2s", "10s * 1.15": "11.5s", "5 / 2": "2", "1m / 20s": "3",
		"1s max 2 * 2s min 3s": "3s", "60s = 1m": "true", "ON = yes": "true", "LOCAL_ONE != local-one": "false",
		"majority > 1": "false", "1 < 2 or 2 < 1 and 3 < 1": "true", "2 <= 2 and 2 >= 3": "false",
		"false and word + 1": "false", "word + 1": "word + 1 is not a number", "1 / 0": "1 / 0 is not a number",
		"1 +1": `"1 +1" is not an expression: an operator needs spaces around it`,
	} {
		v, err := evaluate(strings.Fields(expression), literal)
		if err != nil {
			v.text = err.Error()
		}
		if v.text != want {
			t.Errorf("%s: got %s, want %s", expression, v.text, want)
		}
	}
}
