package history

import (
	"slices"
	"strings"
	"testing"
)

const log = "INFO  jepsen.core - a line of another logger\n" +
	"INFO  jepsen.util - 0\t:invoke\t:write\t4\n" +
	"INFO  jepsen.util - 1\t:invoke\t:cas\t[4 0]\n" +
	"INFO  jepsen.util - 0\t:ok\t:write\t4\n" +
	"INFO  jepsen.util - :nemesis\t:info\t:start\t\"cut off #{:n1}\"\n" +
	"INFO  jepsen.util - 1\t:fail\t:cas\t[4 0]\r\n" +
	"INFO  jepsen.util - 2   :invoke :read   nil\n" +
	"INFO  jepsen.util - 3\t:invoke\t:cas\t[4 9]\n" +
	"INFO  jepsen.util - 2\t:ok\t:read\tnil\n" +
	"INFO  jepsen.util - 3\t:fail\t:cas\t:timed-out\n" +
	"INFO  jepsen.util - 4\t:invoke\t:write\t0\n" +
	"INFO  jepsen.util - 5\t:invoke\t:write\t9\n" +
	"INFO  jepsen.util - 4\t:info\t:write\t:timed-out\n"

func TestReadJepsenLog(t *testing.T) {
	in, err := ReadJepsen(strings.NewReader(log))
	if err != nil {
		t.Fatal(err)
	}
	want := `0  jepsen/0  0.002s..0.004s  write k0 1  -> ok
1  jepsen/1  0.003s..0.006s  cas k0 1 2  -> fail
2  jepsen/2  0.007s..0.009s  read k0     -> nil
3  jepsen/3  0.008s..0.01s   cas k0 1 3  -> fail "timed-out"
4  jepsen/4  0.011s..0.013s  write k0 2  -> unknown "timed-out"
5  jepsen/5  0.012s..never   write k0 3  -> unknown
`
	if in.History.String() != want {
		t.Errorf("got\n%vwant\n%v", in.History, want)
	}
	if want := []string{"nil", "4", "0", "9"}; !slices.Equal(in.Values, want) {
		t.Errorf("values = %q, want %q", in.Values, want)
	}
}

func TestReadJepsenMaps(t *testing.T) {
	in, err := ReadJepsen(strings.NewReader(`
		{:process 0, :type :invoke, :f :append, :key "7", :value "x 0 0 y"}
		{:process 0, :type :ok, :f :append, :key "7", :value "x 0 0 y"}
		{:process :nemesis, :type :info, :f :start, :value {:cut [n1 n2]}}
		{:index 4, :process 1, :type :invoke, :f :put, :key "3", :value "x 1 0 y"}
		{:index 5, :process 2, :type :invoke, :f :get, :key "7", :value nil}
		{:process 2, :type :ok, :f :get, :key "7", :value "x 0 0 yx 1 0 y"}
		{:process 3, :type :invoke, :f :get, :key "3", :value nil}
		{:process 3, :type :ok, :f :get, :key "3", :value ""}
		{:process 4, :type :invoke, :f :read, :key "3", :value nil}
		{:process 4, :type :ok, :f :read, :key "3", :value [5 6]}
	`))
	if err != nil {
		t.Fatal(err)
	}
	want := `0  jepsen/0  0.002s..0.003s  append k0 1  -> ok
1  jepsen/1  0.005s..never   write k1 2   -> unknown
2  jepsen/2  0.006s..0.007s  read k0      -> [1,2]
3  jepsen/3  0.008s..0.009s  read k1      -> []
4  jepsen/4  0.01s..0.011s   read k1      -> [3,4]
`
	if in.History.String() != want {
		t.Errorf("got\n%vwant\n%v", in.History, want)
	}
	if want := []string{"7", "3"}; !slices.Equal(in.Keys, want) {
		t.Errorf("keys = %q, want %q", in.Keys, want)
	}
}

// Tests of independent keys put the key before each value. In history.txt lines
// begin with the process.
func TestReadJepsenIndependentKeys(t *testing.T) {
	const maps = `[#jepsen.history.Op{:index 0, :time 8, :type :invoke, :process 0, :f :write, :value ["a b" "maybe"]}
		{:type :ok, :process 0, :f :write, :value ["a b" "maybe"]}
		{:type :invoke, :process 1, :f :read, :value ["a b" nil]}
		{:type :ok, :process 1, :f :read, :value ["a b" "maybe"]}
		{:type :invoke, :process 2, :f :cas, :value [7 [2 4]]}
		{:type :fail, :process 2, :f :cas, :value [7 [2 4]]}
		{:type :invoke, :process 3, :f :cas, :value [7 [2 4]]}
		{:type :fail, :process 3, :f :cas, :value [7 [2 4]], :error :refused}]`
	const columns = "0\t:invoke\t:write\t[\"a b\" \"maybe\"]\n0\t:ok\t:write\t[\"a b\" \"maybe\"]\n" +
		"1\t:invoke\t:read\t[\"a b\" nil]\n1\t:ok\t:read\t[\"a b\" \"maybe\"]\n" +
		"2\t:invoke\t:cas\t[7 [2 4]]\n2\t:fail\t:cas\t[7 [2 4]]\n" +
		"3\t:invoke\t:cas\t[7 [2 4]]\n3\t:fail\t:cas\t[7 [2 4]]\t:refused\n"
	want := `0  jepsen/0  0.001s..0.002s  write k0 1  -> ok
1  jepsen/1  0.003s..0.004s  read k0     -> 1
2  jepsen/2  0.005s..0.006s  cas k1 2 3  -> fail
3  jepsen/3  0.007s..0.008s  cas k1 2 3  -> fail "refused"
`
	for _, text := range []string{maps, columns} {
		in, err := ReadJepsen(strings.NewReader(text))
		if err != nil || in.History.String() != want {
			t.Errorf("got\n%v%v\nwant\n%v", in.History, err, want)
		}
		if want := []string{"a b", "7"}; !slices.Equal(in.Keys, want) {
			t.Errorf("keys = %q, want %q", in.Keys, want)
		}
	}
}

func TestReadJepsenErrors(t *testing.T) {
	tests := []struct{ text, want string }{
		{`{:process 0, :type :ok, :f :get, :key "7", :value "x"}`, "process 0 has a response without an invocation"},
		{`{:process 0, :type :invoke, :f :txn, :value nil}`, "the :value of a transaction is a vector such as [[:r 1 nil] [:append 1 7]]"},
		{`{:process 0, :type :invoke, :f :cas, :value 3}`, ":cas has the wrong number of values: 3"},
		{`{:process 0, :type :invoke, :f :cas, :value [1 2 3]}`, ":cas has the wrong number of values: [1 2 3]"},
		{`{:process 0, :type :invoke, :f :append, :value [1 2 3]}`, ":append has the wrong number of values: [1 2 3]"},
		{`{:process 0, :type :invoke, :f :add, :value 3}`, ":add is not a supported function"},
		{`[{:process 0, :type :invoke, :f :read, :value nil} {:process 0}]`, "the operation has no :type"},
	}
	for _, test := range tests {
		_, err := ReadJepsen(strings.NewReader("\n" + test.text))
		if err == nil || err.Error() != "line 2: "+test.want {
			t.Errorf("%s\n got %v\nwant line 2: %s", test.text, err, test.want)
		}
	}
	_, err := ReadJepsen(strings.NewReader("{:process 0, :type :invoke, :f :read, :value nil}\n" +
		"{:process 0, :type :done, :f :read, :value nil}"))
	if want := "line 2: :done is not one of :invoke, :ok, :fail and :info"; err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}
