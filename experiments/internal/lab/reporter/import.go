//go:build js

package main

import (
	"errors"
	"io"
	"syscall/js"

	"nines/experiments"
	"nines/experiments/internal/importer/input"
	"nines/experiments/internal/lab"
	"nines/experiments/internal/lab/inquiry"
)

// dropped is a file that the worker's script has, under the same number.
type dropped struct {
	Path  string `json:"path"`
	Named bool   `json:"named"`
	Size  int64  `json:"size"`
}

// importFiles reads the files piece by piece, so they may be larger than the memory.
func importFiles(all []dropped, reg *experiments.Registry, tell func(lab.Progress)) (inquiry.Imported, error) {
	var files []input.File
	var progress lab.Progress
	for i, d := range all {
		progress.Total += d.Size
		files = append(files, input.File{Path: d.Path, Named: d.Named, Reader: &pieces{file: i, size: d.Size, count: func(n int64) {
			progress.Done += n
			tell(progress)
		}}})
	}
	return inquiry.Import(files, reg)
}

// pieces reads a file by the script's function piece(file, from), which gives null if it cannot.
type pieces struct {
	file       int
	size, from int64
	rest       []byte
	count      func(int64)
}

func (p *pieces) Read(into []byte) (int, error) {
	if len(p.rest) == 0 {
		if p.from >= p.size {
			return 0, io.EOF
		}
		piece := js.Global().Call("piece", p.file, p.from)
		if piece.IsNull() || piece.Length() == 0 {
			return 0, errors.New("the browser cannot read it")
		}
		p.rest = make([]byte, piece.Length())
		p.from += int64(js.CopyBytesToGo(p.rest, piece))
		p.count(int64(len(p.rest)))
	}
	n := copy(into, p.rest)
	p.rest = p.rest[n:]
	return n, nil
}
