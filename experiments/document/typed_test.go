package document_test

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"nines/experiments/document"
)

// typed are documents as people write them, each with its tree or the start of its error.
var typed = []struct{ text, want string }{
	{"a: &x 1s\nb: *x", "{a: 1s, b: 1s}"},
	{"a: &x f(1, 2)\nb: [*x, &x 3, *x]", `{a: "f(1, 2)", b: ["f(1, 2)", 3, 3]}`},
	{`[&x "(", ")", *x]`, `["(", ")", "("]`},
	{"&k a: 1\nb: {*k : 2}", "{a: 1, b: {a: 2}}"},
	{"- &x {a: 1, b: {c: 2}}\n- {<<: *x, b: {d: 3}}", "[{a: 1, b: {c: 2}}, {a: 1, b: {d: 3}}]"},
	{"- &x {a: 1, b: 1}\n- &y {b: 2, c: 2}\n- {a: 3, <<: [*x, *y]}", "[{a: 1, b: 1}, {b: 2, c: 2}, {a: 3, b: 1, c: 2}]"},
	{`"<<": 1`, `{"<<": 1}`},
	{"a: &x [*x]", "f:1:8: a cycle"},
	{"a: &x {<<: *x}", "f:1:12: a cycle"},
	{"a: &x !t 1", "f:1:4: tags"},
	{"a: *", "f:1:4: an anchor (&name) or an alias"},
	{"a: &x [1]\n*x : 2", "f:2:1: a key is a word"},
	{"a: &x " + strings.Repeat("[", 31) + strings.Repeat("]", 31) + "\nb: [[[*x]]]", "f:2:7: nested more than 32 levels deep, once"},
	{"a: &x " + strings.Repeat("y", 16000) + "\nb: [" + strings.Repeat("*x,", 300) + "]", "f:2:788: the document is too large: more than 4194304 characters, once"},

	{"{\n\t\"a\":\t{\n\t\t\"b\": \"1\\/s\"\n\t}\n}\n", "{a: {b: 1/s}}"},
	{"a: 1\t# c\n\t\nb:\t2\t\n", "{a: 1, b: 2}"},
	{"a:\n  b: 1\n\tc: 2", "f:3:1: found a tab"},
	{"\xfe\xff\x00a\x00:\x00 \x53\x17", "{a: 北}"},
	{"a\x00:\x00 \x001\x00", "{a: 1}"},
	{"```yaml\na: 1\n```", "f:1:1: found a Markdown code fence"},

	{"[100,200]", "[100, 200]"},
	{"[0,1,10,100]", "[0, 1, 10, 100]"},
	{"[100,200, 300]", "[100, 200, 300]"},
	{"[100, 1, 000]", "[100, 1, 000]"},
	{"[100, 1,000]", `f:1:8: the comma splits "1,000"`},
	{"[1,000/s]", `f:1:3: the comma splits "1,000/s"`},
	{"[500, 2,500]", `f:1:8: the comma splits "2,500"`},
	{"[0,5s, 1s]", `f:1:3: the comma splits "0,5s"`},
	{"{a: 1,500/s}", `f:1:6: the comma splits "1,500/s"`},

	{"title: 分区：一致性，还是可用性？1,000 次", `{title: "分区：一致性，还是可用性？1,000 次"}`},
	{"a: {北京: 2，上海: 3}", `f:1:10: "，" is a full-width`},
	{"a: 1\nb：2\nc: 3", `f:2:2: "：" is a full-width`},
	{"a：\n  b: 2", `f:1:2: "：" is a full-width`},
	{"a: 1\nb:\u00a02\nc: 3", "{a: 1, b: 2, c: 3}"},
	{"a:\u3000{b:\u20035\u202fms,\u00a0c: 1}\u3000# d\n\u3000\ne:\n\u00a0 -\u00a0f\u00a0", "{a: {b: 5 ms, c: 1}, e: [f]}"},
	{"a:\u00a0[\"b\u00a0\", '\u00a0', 北\u3000京]", `{a: ["b\u00a0", "\u00a0", "北\u3000京"]}`},
	{"a: |\n  \u00a0b\n\n  c:\u3000\nd:\u00a0|\n\u00a0\u00a0e\u00a0f", `{a: "\u00a0b\n\nc:\u3000\n", d: "e\u00a0f"}`},
	{"a: b:\u00a0c", `{a: "b:\u00a0c"}`},
	{"a:\n\u3000b: {}\n# c\n  d: 1", "f:2:1: U+3000"},
	{"a: \xd1\xa7\xc9\xfa", "{a: 学生}"},
	{"a: 学生 # \xd1\xa7\xc9\xfa \ufffd", "{a: 学生}"},
	{"a: 学生\nb: c#\xc9\xfa", "f:2:4: this is not UTF-8"},
	{"a: 学生\nfiles:\n  b: |\n    # \xc9\xfa", "f:3:6: this is not UTF-8"},
	{"a: [1, 2】\nb: 3", `f:1:9: "】"`},
	{"title: 你好，世界\n  b: 2", "f:2:4: a key: value pair is not allowed here"},

	{"files:\n  a.csv: \"\\xb1\\x81\\r\"\n", `{files: {a.csv: "\xb1\x81\r"}}`},
	{"files:\n  a.csv: \"\\ufffd\\\n    1\"\n", "{files: {a.csv: \"\ufffd1\"}}"},
	{"files: {}\nb:\n  c: \"\\x1b\"\n", "f:3:6: character U+001B"},
}

func TestAsPeopleType(t *testing.T) {
	for _, c := range typed {
		parsed, err := document.Parse("f", []byte(c.text))
		got := fmt.Sprint(err)
		if err == nil {
			got = parsed.Root.String()
		}
		if !strings.HasPrefix(got, c.want) {
			t.Errorf("%.80q: %s\nwant %s", c.text, got, c.want)
		}
	}
}

var spellings = map[string]float64{
	"100 rps": 100, "100QPS": 100, "120 rpm": 2, "100 req/s": 100, "100 / sec": 100, "7200 requests per hour": 2, "5次/秒": 5,
	"64 KiB": 65536, "8 Mbps": 1e6, "10 MB/s": 1e7, "99.9 %": 0.999, "5 min": 300,
}

// quantities returns what a text is as each sort of quantity that can read it.
func quantities(text string) (values []float64) {
	n := document.NewText(text)
	for _, read := range []func(*document.Reader) float64{
		func(r *document.Reader) float64 { return r.Rate(n) },
		func(r *document.Reader) float64 { return float64(r.Size(n)) },
		func(r *document.Reader) float64 { return float64(r.Bandwidth(n)) },
		func(r *document.Reader) float64 { return r.Percent(n) },
		func(r *document.Reader) float64 { return r.Duration(n).Seconds() },
	} {
		var r document.Reader
		if value := read(&r); r.Err() == nil {
			values = append(values, value)
		}
	}
	return values
}

func TestSpellingsOfQuantities(t *testing.T) {
	for text, want := range spellings {
		if got := quantities(text); len(got) != 1 || got[0] != want {
			t.Errorf("%s is %v, want %v", text, got, want)
		}
	}
	for _, text := range []string{"1,000 rps", "1 000/s", "5/10s", "rps", "10 MBps", "1e308/ns"} {
		if got := quantities(text); got != nil {
			t.Errorf("%s passes for %v", text, got)
		}
	}
}

// FuzzQuantities looks for a text with two meanings, or with an impossible one.
func FuzzQuantities(f *testing.F) {
	for text := range spellings {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		values := quantities(text)
		for _, value := range values {
			if value != values[0] || value < 0 || math.IsInf(value, 0) {
				t.Fatalf("%q is %v", text, values)
			}
		}
	})
}

func TestBooleansWithCapitals(t *testing.T) {
	r, n := new(document.Reader), document.NewText
	got := fmt.Sprintln(r.Bool(n("True")), r.Bool(n("FALSE")), r.OneOf(n("TRUE"), "true", "false"), r.OneOf(n("True"), "true", "True"), r.Err())
	if got != "true false true True <nil>\n" {
		t.Error(got)
	}
}

func TestAGuessIsAWarningOutsideComments(t *testing.T) {
	for text, warns := range map[string]bool{"a: \xc9\xfa": true, "a: 1 # \xc9\xfa": false, "a: 生": false} {
		if doc, err := document.Parse("f", []byte(text)); err != nil || strings.Contains(doc.Warning, "GBK") != warns {
			t.Errorf("%q: %+v, %v", text, doc, err)
		}
	}
}
