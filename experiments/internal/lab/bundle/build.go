package bundle

import (
	"bytes"
	"context"
	"io/fs"
	"os/exec"
)

// Build makes the programs that a cache lacks, one at a time and the engine first.
type Build struct {
	Programs        // those that there are so far
	Background bool // the compiler runs at a low priority

	cache    Cache
	entry    string
	source   fs.FS
	compiler *compiler // nil until it is needed
}

// Open returns the programs that are kept for a source of nines, as a Build that can make the others.
func (c Cache) Open(source fs.FS) (*Build, error) {
	entry, err := entryName(source)
	if err != nil {
		return nil, err
	}
	b := &Build{cache: c, entry: entry, source: source}
	b.Programs, _ = c.load(entry) // what is missing or damaged is built
	if _, err := exec.LookPath("go"); err != nil && !b.Complete() {
		return nil, ErrNoGo
	}
	return b, nil
}

// Next builds the first program that is missing, and keeps it. It tells how many of the packages
// that are not in Go's own cache it has reached. After the last one it links and compresses.
func (b *Build) Next(ctx context.Context, tell func(done, total int)) (err error) {
	if b.compiler == nil {
		if b.compiler, err = newCompiler(ctx, b.source); err != nil {
			return err
		}
	}
	// The programs share one loader, so an engine that another Go has built is of no use.
	if !bytes.Equal(b.Loader, b.compiler.loader) {
		b.Programs = Programs{Loader: b.compiler.loader}
	}
	name, program := engineName, &b.Engine
	if b.HasEngine() {
		name, program = reporterName, &b.Reporter
	}
	b.compiler.background = b.Background
	if *program, err = b.compiler.compile(ctx, name, tell); err != nil {
		return err
	}
	b.keep()
	return nil
}

// keep stores what there is, unless another lab has finished meanwhile.
func (b *Build) keep() {
	if kept, _ := b.cache.load(b.entry); kept.Complete() && bytes.Equal(kept.Engine, b.Engine) {
		b.Programs = kept
		return
	}
	switch err := b.cache.store(b.entry, b.Programs); {
	case !b.Complete(): // it is said once, at the end
	case err != nil:
		b.cache.Say("the WebAssembly could not be cached, so the next start builds it again: %v", err)
	default:
		b.cache.Say("cached the WebAssembly in %s for the next start", b.cache.Dir)
	}
}

// Close removes the temporary files.
func (b *Build) Close() {
	if b.compiler != nil {
		b.compiler.remove()
		b.compiler = nil
	}
}
