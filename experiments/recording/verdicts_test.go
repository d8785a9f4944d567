package recording_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"nines/experiments/recording"
	"nines/workloads/check"
)

// demand holds a file to a verdict. A witness must be a violation by itself.
func demand(t *testing.T, name, text string, linearizable bool) {
	t.Helper()
	histories, err := recording.Read(strings.NewReader(text))
	if err != nil {
		t.Errorf("%s: %v", name, err)
		return
	}
	v := check.Linearizable(histories[0].History, 0)
	if v.Status == check.Undecided || (v.Status == check.NoViolation) != linearizable {
		t.Errorf("%s: %v", name, v)
	}
	if v.Status == check.Violated && check.Linearizable(v.Witness, 0).Status != check.Violated {
		t.Errorf("%s: the witness is no violation by itself:\n%v", name, v)
	}
	if linearizable && check.Sequential(histories[0].History, 0).Status != check.NoViolation {
		t.Errorf("%s is linearizable, but not found to be sequential", name)
	}
}

// inTurn writes operations one after the other. Each is function|value|type|value.
func inTurn(process, operations string) (text string) {
	for op := range strings.SplitSeq(operations, "; ") {
		f := strings.Split(op, "|")
		text += fmt.Sprintf("{:process %s, :f :%s, :type :invoke, :value %s}\n{:process %[1]s, :f :%[2]s, :type :%[4]s, :value %[5]s}\n", process, f[0], f[1], f[2], f[3])
	}
	return text
}

func TestJepsensMeaning(t *testing.T) {
	for operations, linearizable := range map[string]bool{
		"write|5|ok|5; cas|[5 6]|fail|[5 6]; read|nil|ok|5":                  true,
		"write|5|ok|5; cas|[5 6]|fail|[5 6]; read|nil|ok|6":                  false,
		"write|5|ok|5; cas|[5 6]|info|[5 6]; read|nil|ok|5; read|nil|ok|6":   true,
		"write|5|ok|5; read|nil|fail|9; read|nil|info|9; read|9|ok|5N":       true,
		"write|5|ok|5; read|nil|ok|nil":                                      false,
		"write|5|ok|6; read|nil|ok|5":                                        false,
		"write|nil|ok|6; read|nil|ok|6; write|7|ok|nil; read|nil|ok|7":       true,
		`write|5|ok|5; read|nil|ok|"5"`:                                      false,
		"write|5|ok|5; read|nil|ok|[5]":                                      false,
		`read|nil|ok|"nil"`:                                                  false,
		`get|nil|ok|""; put|"a"|ok|"a"; get|nil|ok|"a"`:                      true,
		`write|""|ok|""; read|nil|ok|nil`:                                    false,
		"write|{:a 1 :b 2}|ok|nil; read|nil|ok|{:b 2, :a 1}":                 true,
		"write|[1 2]|ok|[1 2]; read|nil|ok|(1 2)":                            true,
		"write|[1 2]|ok|[1 2]; read|nil|ok|nil":                              false,
		"write|[1 2]|ok|nil; write|[3 4]|ok|nil; read|[1 nil]|ok|[1 2]":      true,
		"write|[1 2]|ok|nil; cas|[1 [2 3]]|ok|nil; read|[1 nil]|ok|[1 2]":    false,
		"append|[1 1]|ok|nil; append|[1 2]|ok|nil; get|[1 nil]|ok|[1 [1 2]]": true,
		"append|1|ok|1; append|2|ok|2; read|nil|ok|[2 1]":                    false,
	} {
		for _, process := range []string{"3", `"left"`, ":left", "-1"} {
			demand(t, process+": "+operations, inTurn(process, operations), linearizable)
		}
	}
	demand(t, "the nemesis alone", "[{:process :nemesis, :type :info, :f :pause}]", true)
	demand(t, "Jepsen's word in a comment", "# no :invoke here\n"+own, false)
}

func TestFilesAsTheyAreSaved(t *testing.T) {
	for _, text := range []string{own, jepsen, traced, witnesses} {
		wide := strings.Join(strings.Split(text, ""), "\x00")
		for _, saved := range []string{
			"\ufeff" + text, "\xff\xfe" + wide + "\x00", "\xfe\xff\x00" + wide, "\n" + text + "\n",
			strings.ReplaceAll(text, "\n", "\r"), strings.ReplaceAll(text, "\n", "\r\r\n"),
		} {
			demand(t, fmt.Sprintf("%q", saved), saved, false)
		}
	}
	demand(t, "keys in another order", strings.Replace(traced, `"load":"a","calls":"store"`, `"calls":"store","load":"a"`, 1), false)
	demand(t, "tabs", strings.ReplaceAll(witnesses, ",", "\t"), false)
	demand(t, "a spreadsheet", "\"Operation\"; Check;note\n \n1 b/0 3s..4s read k1 -> 8; linearizable(store);odd\n", false)
}

// record lets five clients use a register whose values repeat, or a list. Each
// operation takes effect at one step between its two lines, so the history is
// linearizable. Then one client reads the final value, or one that was replaced.
func record(seed uint64, list, stale bool) string {
	type client struct{ step, f, old, value, phase string }
	var text strings.Builder
	var clients [5]client
	random, state := rand.New(rand.NewPCG(seed, 0)), "nil"
	if list {
		state = `""`
	}
	for i := range 300 {
		p := random.IntN(len(clients))
		c := &clients[p]
		say := func(phase string) {
			value := c.value
			if c.f == "cas" {
				value = "[" + c.old + " " + value + "]"
			}
			fmt.Fprintf(&text, "%d\t:%s\t:%s\t%s\n", p, phase, c.f, value)
		}
		switch c.step {
		case "":
			*c = client{"act", []string{"read", "write", "cas"}[i%3], fmt.Sprint(random.IntN(3)), fmt.Sprint(random.IntN(3)), "ok"}
			if list && c.f != "read" {
				c.f, c.value = "append", fmt.Sprintf(`"x %d y"`, i)
			}
			say("invoke")
		case "act":
			switch c.step = "answer"; {
			case random.IntN(8) == 0, c.f == "cas" && c.old != state:
				c.phase = "fail"
			case c.f == "read":
				c.value = state
			case list:
				state = state[:len(state)-1] + c.value[1:]
			default:
				state = c.value
			}
		default:
			if c.step = ""; random.IntN(20) == 0 {
				c.phase = "info"
			}
			say(c.phase)
		}
	}
	if stale {
		state = "8"
		text.WriteString("9 :invoke :write 8\n9 :ok :write 8\n9 :invoke :write 9\n9 :ok :write 9\n")
	}
	return text.String() + "9 :invoke :read nil\n9 :ok :read " + state + "\n"
}

func TestConcurrentRecordings(t *testing.T) {
	for seed := range uint64(40) {
		list, stale := seed&1 != 0, seed&2 != 0
		demand(t, fmt.Sprint("seed ", seed), record(seed, list, stale), !stale)
	}
}

// Other people's recordings are not part of the project. testdata/README.md says
// how their folder is laid out.
func TestOutsideRecordings(t *testing.T) {
	folder := os.Getenv("NINES_HISTORIES")
	if folder == "" {
		t.Skip("set NINES_HISTORIES to a folder with the histories of Knossos and Porcupine")
	}
	patterns := map[string]bool{"knossos/good/*.edn": true, "knossos/bad/*.edn": false, "kv/*-ok.txt": true, "kv/*-bad.txt": false}
	verdicts, err := os.ReadFile(filepath.Join(folder, "etcd", "verdicts.csv"))
	if err != nil {
		t.Error(err)
	}
	for line := range strings.Lines(string(verdicts)) {
		if name, verdict, _ := strings.Cut(strings.TrimSpace(line), ","); strings.HasSuffix(verdict, "linearizable") {
			patterns["etcd/"+name] = verdict == "linearizable"
		}
	}
	for pattern, linearizable := range patterns {
		names, _ := filepath.Glob(filepath.Join(folder, pattern))
		if len(names) == 0 {
			t.Errorf("%s has no %s", folder, pattern)
		}
		for _, name := range names {
			text, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			demand(t, name, string(text), linearizable)
		}
	}
}
