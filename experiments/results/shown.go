package results

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io"
	"path"
	"regexp"

	"nines/experiments/figures"
	"nines/experiments/internal/present/language"
	"nines/experiments/page"
	"nines/experiments/report"
	"nines/plots"
)

// PlotsDir is where a folder has its figures.
const PlotsDir = "plots"

// PageFile is the page that shows it all.
const PageFile = "report.html"

// show draws the figures of a result and makes the page, and gives each file to
// take. The figures are in the formats that cost little: the others are there at
// any time, from what is kept.
func show(s page.Source, take func(name string, write func(io.Writer) error) error) ([]figures.Missing, error) {
	drawn, missing := figures.DrawIn(s.Language, s.Result)
	for _, d := range drawn {
		for _, format := range figures.Kept {
			err := take(path.Join(PlotsDir, d.FileName(format)), func(w io.Writer) error {
				return d.Write(w, format, plots.Style{})
			})
			if err != nil {
				return missing, err
			}
		}
	}
	return missing, take(PageFile, func(w io.Writer) error { return writePage(w, s, drawn, PlotsDir) })
}

// writePage makes the page that shows a result with its figures.
func writePage(w io.Writer, s page.Source, drawn []figures.Drawn, plots string) error {
	s.Figures, s.Plots = drawn, plots
	p, err := page.From(s)
	if err != nil {
		return err
	}
	return page.Write(w, p)
}

// WritePage makes the page again from the runs that were kept. The figures' files
// are in the folder plots beside it.
func (s *Stored) WritePage(w io.Writer, drawn []figures.Drawn, plots string) error {
	return s.WritePageIn(nil, w, drawn, plots)
}

// WritePageIn is like WritePage, in a language; nil is English.
func (s *Stored) WritePageIn(l report.Language, w io.Writer, drawn []figures.Drawn, plots string) error {
	return writePage(w, s.source(l), drawn, plots)
}

func (s *Stored) source(l report.Language) page.Source {
	return page.Source{Result: s.Result(), Tool: s.Manifest.Tool, Stored: true, Language: l}
}

// langAttribute is how a page begins to say what language it is in.
var langAttribute = regexp.MustCompile(`^<!DOCTYPE html>\n<html lang="([\w-]+)">`)

// language returns the language in which the folder was drawn, which its page tells.
func (s *Stored) language() language.Language {
	folder, err := openFolder(s.Dir)
	if err != nil {
		return language.English
	}
	defer folder.Close()
	text, _ := read(folder, PageFile) // without a page, there is nothing to go by
	found := langAttribute.FindSubmatch(text)
	if found == nil {
		return language.English
	}
	l, _ := language.Parse(string(found[1]))
	return l
}

// Redrawn draws everything again from the runs that were kept, and returns the
// names of the files that would become others: those of another version of the
// program, as a rule, for what a version draws has the same bytes everywhere.
func (s *Stored) Redrawn() (names []string, err error) {
	_, err = show(s.source(s.language()), func(name string, write func(io.Writer) error) error {
		var b bytes.Buffer
		err := write(&b)
		if err == nil && s.Manifest.Allows(name, b.Bytes()) != nil {
			names = append(names, name)
		}
		return err
	})
	return names, err
}

// Allows returns an error if a file that the folder lists would become another
// one.
func (m *Manifest) Allows(name string, content []byte) error {
	want, listed := m.Files[name]
	if listed && fmt.Sprintf("%x", sha256.Sum256(content)) != want {
		return fmt.Errorf("%s would not be what the manifest lists: another version of the program has drawn it, or somebody has changed the manifest", name)
	}
	return nil
}
