package present

import (
	"testing"

	"nines/experiments/internal/platform/shell"
)

func TestCommandsForCmd(t *testing.T) {
	for word, want := range map[string]string{
		`results\cap\latest`:     `results\cap\latest`,
		`C:\My Results\`:         `"C:\My Results\\"`,
		`yield(users) >= 99%`:    `"yield(users) >= 99%"`,
		`a^2`:                    `"a^2"`,
		`it's`:                   `"it's"`,
		``:                       `""`,
		`empirical("a & b.csv")`: `"empirical("\^""a & b.csv"\^"")"`,
	} {
		if got := shell.QuoteCmd(word); got != want {
			t.Errorf("%s: got %s, want %s", word, got, want)
		}
	}
	if got := cmdExamples("nines find --goal 'a < 1' \\\n  --cost 'b * 2'"); got != "nines find --goal \"a < 1\" ^\n  --cost \"b * 2\"" {
		t.Errorf("got %s", got)
	}
}
