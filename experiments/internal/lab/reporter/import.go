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
		file := &pieces{file: i, count: func(n int64) {
			progress.Done = min(progress.Done+n, progress.Total) // a file may be read twice
			tell(progress)
		}}
		files = append(files, input.File{Path: d.Path, Named: d.Named, Reader: io.NewSectionReader(file, 0, d.Size)})
	}
	return inquiry.Import(files, reg)
}

// pieces reads a file by the script's function piece(file, from), which gives null if it cannot.
type pieces struct {
	file  int
	from  int64 // where rest begins
	rest  []byte
	count func(int64)
}

func (p *pieces) ReadAt(into []byte, from int64) (done int, err error) {
	if from != p.from {
		p.from, p.rest = from, nil
	}
	for done < len(into) {
		if len(p.rest) == 0 {
			piece := js.Global().Call("piece", p.file, p.from)
			if piece.IsNull() || piece.Length() == 0 {
				return done, errors.New("the browser cannot read it")
			}
			p.rest = make([]byte, piece.Length())
			p.count(int64(js.CopyBytesToGo(p.rest, piece)))
		}
		n := copy(into[done:], p.rest)
		p.from, p.rest = p.from+int64(n), p.rest[n:]
		done += n
	}
	return done, nil
}
