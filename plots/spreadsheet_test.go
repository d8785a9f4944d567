package plots

import (
	"encoding/csv"
	"strings"
	"testing"
)

// oneCell is a figure of which only the table is used.
type oneCell struct {
	Figure
	text string
}

func (c oneCell) table() [][]string { return [][]string{{c.text, "x"}} }

func TestNoCellIsAFormula(t *testing.T) {
	for text, want := range map[string]string{
		"=SUM(1)": "'=SUM(1)", "+1 server": "'+1 server", "-1+1": "'-1+1", "@home": "'@home", "-A1": "'-A1", "+2nd": "'+2nd",
		"\t=1": "'\t=1", ` "=1`: `' "=1`, "＝1": "'＝1", "a;=1;-2": "a;'=1;'-2", "-5;=1": "'-5;'=1",
		"": "", "a=1": "a=1", "'=1": "'=1", "zone-a": "zone-a",
		"-5": "-5", "-.5": "-.5", "+3": "+3", "-1.5e-07": "-1.5e-07", "+Inf": "+Inf", "-Inf": "-Inf", "-5ms": "-5ms", "-10%": "-10%",
	} {
		var file strings.Builder
		if err := WriteCSV(&file, oneCell{text: text}); err != nil {
			t.Fatal(err)
		}
		row, err := csv.NewReader(strings.NewReader(file.String())).Read()
		if err != nil {
			t.Fatal(err)
		}
		if row[0] != want {
			t.Errorf("%q is written as %q, want %q", text, row[0], want)
		}
	}
}
