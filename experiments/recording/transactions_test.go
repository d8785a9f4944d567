package recording_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"nines/experiments/recording"
)

// levels returns the anomaly at each level, the strictest first; "-" is none.
func levels(text string) (string, error) {
	histories, err := recording.Read(strings.NewReader(text))
	if err != nil {
		return "", err
	}
	rule, err := recording.RuleFor(&histories[0], "")
	var all []string
	for _, l := range recording.Judge("", &histories[0], rule, 0).Levels {
		name := regexp.MustCompile(`G[\w-]+`).FindString(l.Anomaly)
		if l.Verdict == "holds" {
			name = "-"
		}
		all = append(all, name)
	}
	return strings.Join(all, " "), err
}

// stale has a read that misses an append which had ended, and one that nobody answered.
const stale = `{:index 0, :type :invoke, :process 0, :f :txn, :value [[:append :x 0] [:r :z nil]]}
{:index 1, :type :ok, :process 0, :f :txn, :value [[:append :x 0] [:r :z nil]]}
{:index 2, :type :info, :process :nemesis, :f :start, :value [:isolated]}
{:index 3, :type :invoke, :process 0, :f :txn, :value [[:r :x nil] [:append :y 0]]}
{:index 4, :type :info, :process 0, :f :txn, :value [[:r :x nil] [:append :y 0]], :error :timeout}
{:index 5, :type :invoke, :process 0, :f :txn, :value [[:r :x nil] [:r :y nil]]}
{:index 6, :type :ok, :process 0, :f :txn, :value [[:r :x []] [:r :y [0]]]}
`

func edited(text, pattern, by string) string {
	return regexp.MustCompile(pattern).ReplaceAllString(text, by)
}

func asJSON(text string) string {
	text = edited(edited(text, `([{,] ?):(\w+) `, `$1"$2":`), `, `, ",")
	return strings.NewReplacer(" ", ",", "nil", "null").Replace(edited(text, `:([a-z]{1,2}|[a-z]{4,}|txn)\b`, `"$1"`))
}

func TestFormsOfListAppendHistories(t *testing.T) {
	lines := asJSON(stale)
	for name, text := range map[string]string{
		"as Jepsen writes it":    stale,
		"without :f and :index":  edited(stale, `:f :txn, |:index \d, `, ""),
		"without :process":       edited(stale, `:process 0, `, ""),
		"reads without a result": edited(stale, `(:invoke.*:r :x) nil`, "$1"),
		"records in a vector":    "[" + edited(stale, `\{`, "#jepsen.history.Op{") + "]",
		"string keys":            edited(stale, `:([xyz]) `, `"$1" `),
		"no answer":              edited(edited(stale, `.*:timeout}\n`, ""), `(:index 3.*:process) 0`, "$1 9"),
		"columns":                edited(stale, `.*:type (\S+), :process (\S+), :f (\S+), :value (\[.*\]).*`, "$2\t$1\t$3\t$4"),
		"lines of JSON":          lines,
		"an array of JSON":       "[\n" + strings.ReplaceAll(strings.TrimSpace(lines), "\n", ",\n") + "]",
	} {
		if got, err := levels(text); got != "G-single-realtime - - -" {
			t.Errorf("%s: %q (%v)\n%s", name, got, err, text)
		}
	}
	if got, err := levels(edited(stale, `.*:invoke.*\n|:process 0, `, "")); got != "- - - -" {
		t.Errorf("answers alone have no real time: %q (%v)", got, err)
	}
}

func TestMalformedTransactionsNameTheirLine(t *testing.T) {
	lines := asJSON(stale)
	for _, c := range [][2]string{
		{edited(stale, `:append :y`, ":w :y"), "line 4: [:w :y 0] is neither :r nor :append"},
		{edited(stale, `:y \[0\]`, ":y 0"), "line 7: [:r :y 0] does not return a vector"},
		{edited(stale, `:y \[0\]`, ":y"), "line 7: [:r :y] does not return a vector"},
		{edited(stale, `:y \[0\]`, ":z [0]"), "line 7: the response has different reads or appends than line 6"},
		{edited(stale, `:append :y 0`, ":append :x 0"), "line 4: 0 was already appended to key :x in line 1"},
		{edited(stale, `:append :y 0`, ":append :y nil"), "line 4: [:append :y nil] appends no value"},
		{edited(stale, `\[:append :y 0\]`, "7"), "line 4: 7 is not [:r key list]"},
		{edited(stale, `.*:index 5.*`, ""), "line 7: process 0 has a response without an invocation"},
		{edited(stale, `.*:index 3.*`, ""), "line 5: process 0 has a response without an invocation"},
		{edited(stale, `:index 5`, ":index 1"), "line 6: :index 1 comes after 4"},
		{stale + "{:process 1, :type :invoke, :f :read}", "line 8: :read is not a transaction"},
		{lines[:len(lines)-9], "line 7: the JSON does not end"},
		{"[" + strings.ReplaceAll(strings.TrimSpace(lines), "\n", ",\n"), "line 7: the JSON does not end"},
		{edited(lines, `"timeout"`, "timeout"), "line 5: this is not JSON"},
		{lines + `{"value":` + strings.Repeat("[", 300), "line 8: this is not JSON: values are nested more than 200"},
	} {
		if got, err := levels(c[0]); err == nil || !strings.HasPrefix(err.Error(), c[1]) {
			t.Errorf("got %q (%v), want %s", got, err, c[1])
		}
	}
}

func TestOutsideTransactions(t *testing.T) {
	folder := os.Getenv("NINES_HISTORIES")
	if folder == "" {
		t.Skip("set NINES_HISTORIES to a folder with the histories of Elle")
	}
	for name, want := range map[string]string{
		"elle/si-without-g-single.edn":   "G2-item G2-item - -",
		"elle-cli/list-append-gh-30.edn": "G2-item G2-item - -",
		"elle-cli/paper-example.edn":     "G-single G-single G-single -",
		"elle-cli/paper-example.json":    "G-single G-single G-single -",
	} {
		text, err := os.ReadFile(filepath.Join(folder, "elle", name))
		if err != nil {
			t.Fatal(err)
		}
		if got, err := levels(string(text)); got != want {
			t.Errorf("%s: %q (%v), want %q", name, got, err, want)
		}
	}
}

func TestATraceHasOnlyTheLastAttempt(t *testing.T) {
	const text = `{"trace":1}
{"load":"a","calls":"db","key":"key"}
{"operation":"1.1 a/0 1s..3s txn 1.1 {append k1} -> ok"}
{"operation":"2 a/0 4s..5s txn 2 {read k1 [1,1.1]} -> ok"}
{"left":"out"}`
	if got, err := levels(text); got != "- - - -" {
		t.Errorf("got %q (%v)", got, err)
	}
	if got, err := levels(strings.Replace(text, "[1,1.1]", "[1]", 1)); got != "G-single-realtime - - -" {
		t.Errorf("got %q (%v)", got, err)
	}
}

func TestAnUnansweredTransferHasNoStatements(t *testing.T) {
	const text = `{"trace":1}
{"load":"a","calls":"db","key":"key"}
{"operation":"1 a/0 1s..3s transfer k1 k2 1 -> unknown"}
{"operation":"2 a/0 4s..5s txn 2 {read k1 [1]; read k2 [1]} -> ok"}
{"left":"out"}`
	if got, err := levels(text); got != "- - - -" {
		t.Errorf("got %q (%v)", got, err)
	}
	if got, err := levels(strings.Replace(text, "k2 [1]", "k2 []", 1)); got != "G-single G-single G-single -" {
		t.Errorf("got %q (%v)", got, err)
	}
}
