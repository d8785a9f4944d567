package decode_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/systems"
	"nines/sim/tier"
)

const (
	plainService    = "kind: service, machines: 2, service: 1ms"
	deployedService = plainService + ", deploy: {readiness: 5s, liveness: {}}, autoscale: {max: 4}"
)

// services returns a scenario of n services that call each other in a chain, a fan or layers.
func services(n int, each, shape string) string {
	var b strings.Builder
	fmt.Fprintf(&b, "x-each: &each {%s}\nload: {users: {calls: s0, open: 5/s}}\nmeasure: {to: 1s}\nsystems:\n", each)
	for i := range n {
		from, to := i+1, i+2
		switch {
		case shape == "layers":
			from, to = i/4*4+4, i/4*4+8
		case shape == "fan" && i == 0:
			to = n
		case shape == "fan":
			to = from
		}
		fmt.Fprintf(&b, "  s%d: {<<: *each, calls: {", i)
		for callee := from; callee < min(to, n); callee++ {
			fmt.Fprintf(&b, "s%d: {}, ", callee)
		}
		b.WriteString("}}\n")
	}
	return b.String()
}

func mustDecode(t testing.TB, text string) *experiments.File {
	t.Helper()
	file, err := decode.File("large.yaml", []byte(text), nil, systems.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	return file
}

func copyReadsAgain(t *testing.T, text string) {
	t.Helper()
	copied := string(document.Print(mustDecode(t, text).Tree))
	if string(document.Print(mustDecode(t, copied).Tree)) != copied {
		t.Error("the copy of the copy is another")
	}
}

// There are 4^59 ways through these layers, and more usual measures than are reported.
func TestCopyOfManyServices(t *testing.T) {
	tier.Middle(t)
	copyReadsAgain(t, services(240, deployedService, "layers")+"expect: ['latency(users, p90) < 1s']\n")
}

func TestCopyOfManyHeirs(t *testing.T) {
	tier.Middle(t)
	text := services(1, deployedService, "chain")
	for i := range 2500 {
		text += fmt.Sprintf("  heir%d: {like: s0}\n", i)
	}
	copyReadsAgain(t, text)
}

func TestFilesAreNotChargedToEachPoint(t *testing.T) {
	text := services(1, plainService, "chain") + "study: {axes: {systems.s0.machines: [1, 2, 3, 4, 5, 6, 7, 8], systems.s0.cores: [1, 2, 3, 4, 5, 6, 7, 8]}}\n"
	copyReadsAgain(t, text+"files:\n  a.csv: |\n"+strings.Repeat("    1.2345678\n", 30_000))
}

func TestCopyTooLargeIsRefusedBeforeTheRun(t *testing.T) {
	tier.Middle(t)
	_, err := decode.File("large.yaml", []byte(services(4500, deployedService, "chain")), nil, systems.Builtin())
	if !strings.Contains(fmt.Sprint(err), "cannot be stored with its defaults written out") {
		t.Errorf("got %v", err)
	}
}

// Defaults are filled into a copy, which neither the written tree nor another variant sees.
func TestDefaultsStayInTheirVariant(t *testing.T) {
	file := mustDecode(t, services(1, plainService, "chain")+"study: {variants: {a: {}, b: {systems.s0: {kind: register}}}}\n")
	for tree, want := range map[*document.Node]bool{file.Written: false, file.Variants[0].Resolved: true, file.Variants[1].Resolved: false} {
		if system := tree.Get("systems").Get("s0"); (system.Get("balance") != nil) != want {
			t.Errorf("%v: want the default of balance: %v", system, want)
		}
	}
}

// BenchmarkServices reads scenarios as they are written, and as a folder keeps them. Ten times
// the services should take about ten times as long.
func BenchmarkServices(b *testing.B) {
	for _, each := range [][2]string{{"plain", plainService}, {"deployed", deployedService}} {
		for _, shape := range []string{"chain", "fan", "layers"} {
			for _, form := range []string{"written", "kept"} {
				for _, n := range []int{100, 1000} {
					b.Run(fmt.Sprint(each[0], "/", shape, "/", form, "/", n), func(b *testing.B) {
						text := services(n, each[1], shape)
						if form == "kept" {
							text = string(document.Print(mustDecode(b, text).Tree))
						}
						b.ReportAllocs()
						for b.Loop() {
							mustDecode(b, text)
						}
					})
				}
			}
		}
	}
}
