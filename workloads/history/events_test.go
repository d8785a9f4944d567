package history

import (
	"fmt"
	"strings"
	"testing"
)

const (
	maps = `{:type :invoke, :f :write, :value 1, :process 0}
{:type :ok, :f :write, :value 1, :process 0}
{:type :invoke, :f :read, :value nil, :process 1}
{:type :ok, :f :read, :value 2, :process 1}
`
	columns = "0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t2\n"
	current = "2025-01-02 03:04:05,678{GMT}\tINFO\t[jepsen worker 0] jepsen.print: "
	running = "INFO [jepsen test runner] jepsen.core: Running test:\n"
	chatter = "WARN [x] main - jepsen.util 3 tries are left\n\tat jepsen.util$retry.invoke(util.clj:1)\n" +
		"INFO [x] main - jepsen.core {:valid? false,\n :op {:process 1,\n :type :ok\n :f :read,\n :value\n 2\n}}\n"
)

func logged(prefix string) (text string) {
	for line := range strings.Lines(columns) {
		text += prefix + line
	}
	return text
}

// spellings are all the same history.
var spellings = []string{
	maps, "[" + maps + "]", "; a note\n(" + maps + ")", "\ufeff" + maps,
	strings.ReplaceAll(maps, "\n", ""),
	strings.ReplaceAll(maps, "\n", " ; a note\r"),
	strings.ReplaceAll(maps, " ", "\r\n "),
	strings.ReplaceAll(maps, "{", "#jepsen.history.Op{"),
	strings.ReplaceAll(maps, ":process", `:debug {:process 9, :value "}"}, :process`),
	strings.ReplaceAll(maps, "{", `{:exception #error {:via [{:type a.B, :at [c <init> nil -1]}], :data #:d{:s #object[S 0x1f "s"], :r 1/3, :t ##Inf}}, `),
	";" + strings.ReplaceAll(maps, "\n", "\n;") + "\n#_{:process 1, :type :invoke, :f :read}" + maps,
	`{:process :nemesis, :type :invoke, :f :cut, :value {"a" #{"b"}}} {:process :clock, :type :info, :f :bump}` + maps,
	columns, strings.TrimSpace(columns), "# a note\n" + strings.ReplaceAll(columns, "\t", "  "),
	":nemesis\t:info\t:kill\t#error {\n :cause nil}\n" + columns,
	"# a note\n#\n" + maps, "process\ttype\tf\tvalue\n" + columns, strings.ReplaceAll(maps, "{", "#my/op {"),
	`{:type :info, :f :start} {:process "nemesis", :type :invoke, :f :stop}` + maps,
	strings.Replace(columns, ":ok\t:write\t1", ":ok\t:write\t\"OK\"", 1),
	strings.Replace(columns, ":write\t1", ":write\tnil", 1),
	strings.Replace(columns, ":ok\t:write\t1", ":ok\t:write\t:written", 1),
	running + logged(current) + running,
	strings.ReplaceAll(maps, ":process 1", ":process 1, :index 7"),
	"INFO read the options\n" + logged("INFO jepsen.util -- "), logged("[INFO] [jepsen.print] "), logged("INFO jepsen.util:12 - "),
	logged(current), logged("INFO  jepsen.util - "), logged("[main] \x1b[32mjepsen.util\x1b[0m: "),
	chatter + logged("control | INFO [2025-01-02 03:04:05,678] jepsen worker 0 - jepsen.print ") + chatter + "Done",
}

func TestSpellingsOfOneHistory(t *testing.T) {
	for _, text := range spellings {
		in, err := ReadJepsen(strings.NewReader(text))
		got := ""
		for i := range in.History {
			who, _, what := in.Tell(&in.History[i])
			got += who + " " + what + "; "
		}
		if got != "process 0 writes 1 to the register: done; process 1 reads the register → 2; " || !in.History[0].Precedes(&in.History[1]) {
			t.Errorf("%s\ngives %s%v", text, got, err)
		}
	}
}

func TestNamesAndErrorsAreTold(t *testing.T) {
	in, err := ReadJepsen(strings.NewReader(columns + "\"c 1\"\t:invoke\t:write\t\"1\"\n\"c 1\"\t:info\t:write\t\"1\"\tno answer: [n1\n  from n2\n"))
	if err != nil {
		t.Fatal(err)
	}
	if got := fmt.Sprintln(in.Tell(&in.History[2])); got != `process "c 1" lines 5 to 6 writes "1 (a string)" to the register: unknown, no answer: [n1`+"\n" {
		t.Error(got)
	}
}

func TestDoubtsAreRemarks(t *testing.T) {
	timed := func(times ...any) string { return fmt.Sprintf(strings.ReplaceAll(maps, "}", ", :time %d}"), times...) }
	const open = current + "2\t:invoke\t:read\tnil\n"
	for text, want := range map[string]string{
		maps:              "",
		timed(1, 4, 3, 5): "",
		timed(3, 4, 1, 2): "line 4 has an earlier :time than line 1",
		logged(current) + open + "INFO jepsen.core - Run complete, writing\nAnalysis invalid!": "",
		strings.ReplaceAll(maps, ":ok", ":fail"):                                               "no operation succeeded",
		"{:process :nemesis, :type :info, :f :kill}":                                           "no operation succeeded",
		strings.ReplaceAll(maps, ":value 1", ":value [:a 1]"):                                  "line 1: [:a 1] is taken as one value",
		strings.Replace(columns, ":ok\t:write\t1", ":ok\t:write\t7", 1):                        "line 2: 7 is taken as the value that was written, not 1 of line 1",
	} {
		in, err := ReadJepsen(strings.NewReader(text))
		if got := strings.Join(in.Remarks, "\n"); err != nil || !strings.HasPrefix(got, want) || want == "" && got != "" {
			t.Errorf("%s\n got %s, %v\nwant %s", text, got, err, want)
		}
	}
}

// damages replace a part of a history, and say how the error begins.
var damages = []struct{ text, part, with, want string }{
	{maps, "2, :process 1}", "2", "line 4, column 1: this { does not end"},
	{"[" + maps + "]", "]", "", "line 1, column 1: this [ does not end"},
	{maps, "2, :process 1", "2", "line 4: the operation has no :process"},
	{maps, ":value 2", ":valeu 2", "line 4: the operation has no :value"},
	{maps, ":value 1", "", "line 1: the operation has no :value"},
	{maps, ":value 2", ":value 2 :value 1", "line 4: the operation has :value twice"},
	{maps, ":value 2", ":value 2 :key 5", "line 4: the response has a different key than line 3"},
	{maps, ":read, :value 2", ":write, :value 2", "line 4: :write does not match the :read invoked in line 3"},
	{maps, "\n", "\n...\n", "line 2: an operation must be a map, but found ..."},
	{maps, ":ok", ":invoke", "line 2: process 0 invokes another operation, but line 1 has no response"},
	{maps, ":invoke", ":info", "line 1: process 0 has a response without an invocation"},
	{maps, "nil", "[5 nil]", "line 1: other operations have [key value], but this one has 1"},
	{maps, ":value 1", ":value [nil 1]", "line 2: the response has a different value than line 1"},
	{strings.ReplaceAll(maps, "1}", "1, :index 2}"), "0}", "0, :index 5}", "line 3: :index 2 comes after 5"},
	{columns + "?", "?", "#jepsen.history.Op" + maps, "line 5: this operation is a map"},
	{columns + "?", "?", ":nemesis\t:info\t:start\tnil\n" + maps, "line 6: this operation is a map"},
	{logged(current) + "?", "?", current + maps, "line 5: this operation is a map"},
	{logged(current) + "?" + logged(current), "?", running, "line 5: another test begins here"},
	{logged(current), "1\t:ok", ":ok", "line 4: this looks like an operation"},
	{logged(current), "1\t:ok\t:read\t", "1, ok, read, ", "line 4: this looks like an operation"},
	{logged(current), "0] jepsen.print: 1\t:ok\t:read\t2", "17] jep", "line 4: the file is truncated"},
	{columns, "\t2", "", "line 4, column 12: a value is missing"},
	{columns, "\t2", "\t1,000", "line 4: unexpected text after the value: ,000"},
	{columns, "1\t:ok", ":ok", "line 4: this is not an operation"},
	{columns, "1\t:ok", "1\tok", "line 4: ok is not one of"},
	{columns, "nil\n", "nil ", "line 3: more than one operation on a line"},
	{logged(current), "print: 1\t:ok", "other: 1\t:ok", "line 4: this looks like an operation"},
	{logged(current), "print: 1\t:ok\t:read\t2\n", "", "line 4: the file is truncated"},
	{"0 :invoke :append \"a\"\n1 :invoke :read nil\n1 :ok :read ?", "?", `"aa"`, `line 3: "aa" does not tell what was appended`},
	{"0 :invoke :append 1\n1 :invoke :read nil\n1 :ok :read ?", "?", "#{1}", "line 3: #{1} does not tell what was appended"},
}

func TestDamageIsRefused(t *testing.T) {
	for _, d := range damages {
		text := strings.Replace(d.text, d.part, d.with, 1)
		if _, err := ReadJepsen(strings.NewReader(text)); !strings.HasPrefix(fmt.Sprint(err), d.want) {
			t.Errorf("%s\n got %v\nwant %s", text, err, d.want)
		}
	}
}

// An error has a position. A history is in order, and has a name for each number.
func FuzzReadJepsen(f *testing.F) {
	f.Add(log)
	f.Add(`{:process 0, :type :invoke, :f :append, :key "7", :value "x 0 0 y"}`)
	for _, text := range spellings {
		f.Add(text)
	}
	for _, d := range damages {
		f.Add(strings.Replace(d.text, d.part, d.with, 1))
	}
	f.Fuzz(func(t *testing.T, text string) {
		in, err := ReadJepsen(strings.NewReader(text))
		if err != nil && !strings.HasPrefix(err.Error(), "line ") || err == nil && in.Values[0] != "nil" {
			t.Fatal(err, in.Values)
		}
		for i, op := range in.History {
			named := op.Key < uint64(len(in.Keys)) && uint64(max(op.Arg, op.Old, op.Result)) < uint64(len(in.Values))
			if !named || op.Return <= op.Invoke || i > 0 && op.Invoke <= in.History[i-1].Invoke {
				t.Fatalf("operation %d of\n%v", i, in.History)
			}
		}
	})
}

func TestHalfACharacterEscapesNoQuote(t *testing.T) {
	for value, refused := range map[string]bool{
		"\xa5\\":             true,  // 功 in Big5
		"\x83A\x83C\x83\\":   true,  // アイソ in Shift JIS
		"\x81\\":             false, // 乗 in GBK
		"[\\\"\xbc\xd7\\\"]": false,
		`[\"é\"]`:            false,
	} {
		_, err := ReadJepsen(strings.NewReader(strings.ReplaceAll(maps, ":value 1", `:value "`+value+`"`)))
		if refused != (err != nil) || refused && !strings.Contains(err.Error(), "UTF-8") {
			t.Errorf("%q: got %v", value, err)
		}
	}
}
