package yamledit_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments/document"
	"nines/experiments/internal/scenarios/yamledit"
)

func Example() {
	text := "faults:\n  cut: {partition: [A, B], at: 10s} # for ever\n"
	doc, _ := document.Parse("cap", []byte(text))
	want := yamledit.With(doc.Root, []string{"faults", "cut", "for"}, document.NewText("2s"))
	text, line, _ := yamledit.Rewrite(text, want)
	fmt.Print(line, "\n", text)
	// Output:
	// 2
	// faults:
	//   cut: {partition: [A, B], at: 10s, for: 2s} # for ever
}

var rewrites = []struct{ name, text, setting, want string }{
	{"block", "f:\n  a: 1 # one\n\n# next\nm: 2\n", "f.b={x: 1}", "f:\n  a: 1 # one\n  b: {x: 1}\n\n# next\nm: 2\n"},
	{"deep block", "f:\n    a:\n        x: 1", "f.a.y=2", "f:\n    a:\n        x: 1\n        y: 2"},
	{"flow", "f: {a: {x: f(1, 2)}} # }\n", "f.a.y=2", "f: {a: {x: f(1, 2), y: 2}} # }\n"},
	{"flow in lines", "f: {\n  a: 1 # one, }\n}\n", "f.b=2", "f: {\n  a: 1, # one, }\n  b: 2\n}\n"},
	{"last comma", "f: {\n  a: 1,\n}\ng: 1\n", "f.b=2", "f: {\n  a: 1,\n  b: 2,\n}\ng: 1\n"},
	{"json", `{"f": {"a":"}\""}}`, "f.b=2", `{"f": {"a":"}\"", b: 2}}`},
	{"missing", "m: 1\n# end\n", "f.a=1", "m: 1\nf:\n  a: 1\n# end\n"},
	{"omitted", "f: # none\nm: 1\n", "f.a=1", "f: # none\n  a: 1\nm: 1\n"},
	{"null", "f: ~\nm: 1\n", "f.a=1", "f:\n  a: 1\nm: 1\n"},
	{"empty", "f: {} # none\n", "f.a=1", "f: # none\n  a: 1\n"},
	{"empty within", "f:\n  v: {}\n", "f.v.a=1", "f:\n  v: {a: 1}\n"},
	{"files", "m: 1\nfiles:\n  a.csv: |\n    1\n", "f.a=1", "m: 1\nf:\n  a: 1\nfiles:\n  a.csv: |\n    1\n"},
	{"after a block text", "l: |\n  a\n\n  # b\n", "f=1", "l: |\n  a\n\n  # b\nf: 1\n"},
	{"CRLF", "\ufefff:\r\n  a: 1\r\nm: 2\r\n", "f.b=2", "\ufefff:\r\n  a: 1\r\n  b: 2\r\nm: 2\r\n"},
	{"Chinese", "f: {名: 北京, a: 1} # 注\n", "f.a=上海", "f: {名: 北京, a: 上海} # 注\n"},
	{"quotes stay", "f: {a: 'it''s', b: 1}\n", "f.a=x", "f: {a: 'x', b: 1}\n"},
	{"quotes come", "f: {a: 1}\n", `f.no="g(1, 2)"`, "f: {a: 1, \"no\": \"g(1, 2)\"}\n"},
	{"call", "f: g(1, 2) # c\n", "f=3", "f: 3 # c\n"},
	{"no blank", "f: {a:1, b:2}\n", "f.a=3", "f: {a:3, b:2}\n"},
	{"anchor", "a: &x {p: 1}\nb: *x\n", "a.q=2", "a: &x {p: 1, q: 2}\nb: {p: 1}\n"},
	{"block anchor", "a: &x\n  p: 1\n", "a.q=2", "a: &x\n  p: 1\n  q: 2\n"},
	{"alias", "a: &x {p: 1}\nb: *x # c\n", "b.p=2", "a: &x {p: 1}\nb: {p: 2} # c\n"},
	{"merged", "a: &x {p: 1}\nb: {<<: *x}\n", "b.p=2", "a: &x {p: 1}\nb: {<<: *x, p: 2}\n"},
	{"merged in a block", "a: &x {p: 1}\nb:\n  <<: *x\n", "b.q=2", "a: &x {p: 1}\nb:\n  <<: *x\n  q: 2\n"},
	{"anchor of a merge", "a: &x {p: 1}\nb: {<<: *x} # c\n", "a.q=2", "a: &x {p: 1, q: 2}\nb: {p: 1} # c\n"},
	{"anchor of a merge in a block", "a: &x {p: 1}\nb:\n  <<: *x # c\n", "a.q=2", "a: &x {p: 1, q: 2}\n# c\nb:\n  p: 1\n"},
	{"first item", "s:\n- b\n", "s=[a, b]", "s:\n- a\n- b\n"},
	{"middle item", "s:\n  - p: 1\n    q: 2\n  # c\n  - b\n  - d\n", "s=[{p: 1, q: 2}, b, c, d]", "s:\n  - p: 1\n    q: 2\n  # c\n  - b\n  - c\n  - d\n"},
	{"flow item", "s: [a, c]\n", "s=[a, b, c]", "s: [a, b, c]\n"},
	{"script", "l:\n  a: 1\n", "l.h={c: s, s: [{at: 1s}]}", "l:\n  a: 1\n  h:\n    c: s\n    s:\n      - {at: 1s}\n"},
	{"remove in flow", "f: {a: 1, b: 2, c: 3}\n", "f.b=~", "f: {a: 1, c: 3}\n"},
	{"remove the first", "f: {a: 1, b: 2}\n", "f.a=~", "f: {b: 2}\n"},
	{"remove a line", "f:\n  a: 1\n  b: 2\n", "f.a=~", "f:\n  b: 2\n"},
	{"remove but a comment", "f:\n  a: 1 # c\n  b: 2\n", "f.a=~", "f:\n  # c\n  b: 2\n"},
	{"a block becomes a text", "f:\n  a: 1 # a\n  b:\n    c: 1 # c\n", "f.b=2", "f:\n  a: 1 # a\n  # c\n  b: 2\n"},
	{"printed anew", "m: 1 # m\nf: # c\n  a: >\n    long\n  b: 2 # d\n", "f.a=x", "m: 1 # m\n# c\n# d\nf:\n  a: x\n  b: 2\n"},
}

func TestRewrite(t *testing.T) {
	for _, c := range rewrites {
		doc, err := document.Parse(c.name, []byte(c.text))
		setting, wrong := document.ParseSetting(c.setting)
		if err != nil || wrong != nil {
			t.Fatal(err, wrong)
		}
		if setting.Value.Kind == document.Null {
			setting.Value = nil
		}
		got, _, err := yamledit.Rewrite(c.text, yamledit.With(doc.Root, strings.Split(setting.Key.Text, "."), setting.Value))
		if got != c.want {
			t.Errorf("%s: got %q (%v), want %q", c.name, got, err, c.want)
		}
	}
}

func TestRenamedKeyKeepsItsPlace(t *testing.T) {
	for text, want := range map[string]string{
		"c: {a: 1, b: 2}  # two\n":           "c: {z: 1, b: 2}  # two\n",
		"c:\n  'a':  # one\n    1\n  b: 2\n": "c:\n  z:  # one\n    1\n  b: 2\n",
	} {
		renamed, _ := document.Parse("", []byte(want))
		if got, _, err := yamledit.Rewrite(text, renamed.Root); got != want {
			t.Errorf("got %q (%v), want %q", got, err, want)
		}
	}
}

// FuzzRewrite holds that whatever comes back reads as it should.
func FuzzRewrite(f *testing.F) {
	for _, c := range rewrites {
		f.Add(c.text, c.setting)
	}
	f.Fuzz(func(t *testing.T, text, change string) {
		doc, err := document.Parse("", []byte(text))
		setting, wrong := document.ParseSetting(change)
		if err != nil || wrong != nil {
			return
		}
		want := yamledit.With(doc.Root, strings.Split(setting.Key.Text, "."), setting.Value)
		if got, _, err := yamledit.Rewrite(text, want); err == nil {
			if again, err := document.Parse("", []byte(got)); err != nil || !yamledit.Equal(again.Root, want) {
				t.Errorf("%q does not read as %v", got, want)
			}
		}
	})
}
