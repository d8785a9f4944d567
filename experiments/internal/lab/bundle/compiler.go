package bundle

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"nines/experiments/internal/platform/parallel"
)

// ErrNoGo is the error of a build on a machine without the go command.
var ErrNoGo = errors.New("there is no go command on the PATH")

// compiler is the go command in a temporary copy of the source. With -trimpath the name of
// the folder does not matter to Go's own cache.
type compiler struct {
	work       string // holds the copy, and all that is made
	env        []string
	loader     []byte
	background bool
}

func newCompiler(ctx context.Context, source fs.FS) (*compiler, error) {
	temp, err := filepath.Abs(os.TempDir())
	if err != nil {
		return nil, err
	}
	work, err := os.MkdirTemp(temp, "nines-lab-")
	if err != nil {
		return nil, err
	}
	// A go command that is killed does not remove its temporary files.
	c := &compiler{work: work, env: append([]string{"GOTMPDIR=" + work}, settings...)}
	if err := c.prepare(ctx, source); err != nil {
		c.remove()
		return nil, err
	}
	return c, nil
}

func (c *compiler) module() string { return filepath.Join(c.work, "source") }

func (c *compiler) remove() { _ = os.RemoveAll(c.work) }

// prepare copies the source, and finds Go's loader and cache.
func (c *compiler) prepare(ctx context.Context, source fs.FS) error {
	err := eachSourceFile(source, func(name string, data []byte) error {
		path := filepath.Join(c.module(), filepath.FromSlash(name))
		return cmp.Or(os.MkdirAll(filepath.Dir(path), 0o777), os.WriteFile(path, data, 0o666))
	})
	if err != nil {
		return err
	}
	// Asked inside the module, because its go.mod may select another toolchain.
	places, err := c.run(ctx, &packageCounter{}, "env", "GOROOT", "GOCACHE")
	if err != nil {
		return err
	}
	root, cache, _ := strings.Cut(strings.TrimSuffix(places, "\n"), "\n")
	if c.loader, err = os.ReadFile(filepath.Join(root, "lib", "wasm", loaderName)); err != nil {
		return fmt.Errorf("this Go installation lacks the WebAssembly loader: %w", err)
	}
	if !isWritable(cache) { // Go does not build without one
		c.env = append(c.env, "GOCACHE="+filepath.Join(c.work, "cache"))
	}
	return nil
}

// compile returns one of the programs, gzipped.
func (c *compiler) compile(ctx context.Context, name string, tell func(done, total int)) ([]byte, error) {
	target := append(buildFlags(), "./experiments/internal/lab/"+name)
	const uncached = "{{if and .Stale .DepOnly}}{{.ImportPath}}{{end}}"
	listed, err := c.run(ctx, &packageCounter{}, slices.Concat([]string{"list", "-deps", "-f", uncached}, target)...)
	if err != nil {
		return nil, err
	}
	counter := &packageCounter{packages: strings.Fields(listed), tell: tell}
	tell(0, len(counter.packages))
	program := filepath.Join(c.work, name)
	if _, err := c.run(ctx, counter, slices.Concat([]string{"build", "-v", "-o", program}, target)...); err != nil {
		return nil, err
	}
	counter.finish()
	return parallel.Unless(func() bool { return ctx.Err() != nil }, func() ([]byte, error) { return compress(program) })
}

// run returns the standard output. An error quotes what Go has said.
func (c *compiler) run(ctx context.Context, said *packageCounter, args ...string) (string, error) {
	var out bytes.Buffer
	command := exec.CommandContext(ctx, "go", args...)
	command.Dir, command.Stdout, command.Stderr = c.module(), &out, said
	command.Env = append(command.Environ(), c.env...)
	command.WaitDelay = time.Second // a compiler may outlive the go command
	if c.background {
		lowerPriority(command)
	}
	switch err := command.Run(); {
	case ctx.Err() != nil:
		return "", ctx.Err()
	case errors.Is(err, exec.ErrNotFound):
		return "", ErrNoGo
	case err != nil:
		return "", fmt.Errorf("go %s: %w%s", args[0], err, strings.TrimRight("\n"+said.complaints(), "\n"))
	}
	return out.String(), nil
}

// isWritable tells whether files can be made in a folder, which it creates. Go calls a
// cache "off" when it has no place for it.
func isWritable(dir string) bool {
	if !filepath.IsAbs(dir) || os.MkdirAll(dir, 0o777) != nil {
		return false
	}
	probe, err := os.MkdirTemp(dir, "nines-")
	return err == nil && os.Remove(probe) == nil
}

// compressionLevel takes half the time of the best one, and gives 0.3% more bytes.
const compressionLevel = 7

// compress returns the file of a program gzipped.
func compress(path string) ([]byte, error) {
	program, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	return gzipped(joinSegments(program)), nil
}

// gzipped writes a header with no name and no time, so the same data gives the same bytes.
func gzipped(data []byte) []byte {
	var packed bytes.Buffer
	w, _ := gzip.NewWriterLevel(&packed, compressionLevel) // the level is valid
	_, _ = w.Write(data)                                   // a buffer takes everything
	_ = w.Close()
	return packed.Bytes()
}
