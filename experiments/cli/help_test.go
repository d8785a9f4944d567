package cli

import (
	"slices"
	"strings"
	"testing"

	"nines/experiments/systems"
)

func TestEachCommandHasOneTask(t *testing.T) {
	var grouped []string
	for _, task := range tasks {
		grouped = append(grouped, strings.Fields(task.commands)...)
	}
	want := []string{"help"}
	for _, command := range (&app{registry: systems.Builtin()}).rootCommand().Commands() {
		if command.IsAvailableCommand() {
			want = append(want, command.Name())
		}
		if len("  completion  "+command.Short) > 80 {
			t.Errorf("the summary of %s does not fit on one line", command.Name())
		}
	}
	slices.Sort(grouped)
	slices.Sort(want)
	if !slices.Equal(grouped, want) {
		t.Errorf("help lists %v, want %v", grouped, want)
	}
}
