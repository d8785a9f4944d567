package cluster

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"nines/experiments/internal/platform/shell"
)

// Call is one execution of a scheduler's program. No shell is involved.
type Call struct {
	Program string
	Args    []string
	In      string
	Out     io.Writer // nil discards
	Env     []string  // nil is that of this process
}

// Caller executes a call. Its error has what the program said on standard error.
type Caller func(context.Context, Call) error

// Execute is the Caller that starts a process.
func Execute(ctx context.Context, c Call) error {
	var said bytes.Buffer
	command := exec.CommandContext(ctx, c.Program, c.Args...)
	command.Stdin, command.Stdout, command.Stderr, command.Env = strings.NewReader(c.In), c.Out, &said, c.Env
	command.WaitDelay = time.Second // the program may be a wrapper, whose child keeps the pipes
	if err := command.Run(); err != nil {
		return fmt.Errorf("%s failed: %s", c.Program, cmp.Or(strings.TrimSpace(said.String()), err.Error()))
	}
	return nil
}

// answerWithin bounds calls that move little data. kubectl has no time-out by default.
const answerWithin = 5 * time.Minute

// output returns what a call prints.
func (call Caller) output(ctx context.Context, c Call) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	var out strings.Builder
	c.Out = &out
	err := call(ctx, c)
	return out.String(), err
}

// shellLine quotes words for sh.
func shellLine(words ...string) string {
	quoted := make([]string, len(words))
	for i, word := range words {
		quoted[i] = shell.QuotePOSIX(word)
	}
	return strings.Join(quoted, " ")
}

const tailLines = 10

// ResumeLabel begins the line on which an interrupted run prints the command that resumes it.
const ResumeLabel = "to resume:"

// tail returns the last lines of a log, without the task's advice to go on by hand.
func tail(log string) string {
	lines := strings.Split(strings.TrimSpace(log), "\n")
	lines = slices.DeleteFunc(lines, func(line string) bool { return strings.HasPrefix(line, ResumeLabel) })
	return strings.Join(lines[max(0, len(lines)-tailLines):], "\n")
}

// tailOf returns the last lines of a file.
func tailOf(name string) (string, error) {
	const bytesMax = 4096
	file, err := os.Open(name)
	if err != nil {
		return "", err
	}
	defer file.Close()
	_, _ = file.Seek(-bytesMax, io.SeekEnd) // a shorter file is read from its start
	raw, err := io.ReadAll(io.LimitReader(file, bytesMax))
	return tail(string(raw)), err
}
