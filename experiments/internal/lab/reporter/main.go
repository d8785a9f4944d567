//go:build js

package main

import (
	"strings"

	"nines/experiments"
	"nines/experiments/figures"
	"nines/experiments/internal/lab"
	"nines/experiments/internal/lab/inquiry"
	"nines/experiments/internal/platform/tool"
	"nines/experiments/internal/present/language"
	"nines/experiments/page"
	"nines/experiments/systems"
	"nines/plots"
)

func main() {
	reg := systems.Builtin()
	lab.Calls{"report": lab.NewCall(makeReport, reg), "ask": lab.NewCall(inquiry.Ask, reg), "import": lab.NewCall(importFiles, reg)}.Serve()
}

type request struct {
	lab.Source
	Language language.Language `json:"language"`
}

type report struct {
	Page    string   `json:"page"`
	Figures []figure `json:"figures"`
}

type figure struct {
	Title string `json:"title"`
	Files []file `json:"files"` // the picture, then its numbers
}

type file struct {
	Name string `json:"name"`
	Type string `json:"type"`
	Text string `json:"text"`
}

var downloads = []struct {
	format    figures.Format
	mediaType string
}{{figures.SVG, "image/svg+xml"}, {figures.CSV, "text/csv"}}

// makeReport makes the runs again, because those of the engine are in another worker.
func makeReport(r request, reg *experiments.Registry, tell func(lab.Progress)) (report, error) {
	result, err := lab.Execute(r.Source, reg, tell)
	if err != nil {
		return report{}, err
	}
	var made report
	drawn, _ := figures.DrawIn(r.Language, result) // one without values is left out
	for _, d := range drawn {
		f := figure{Title: d.Title + ". " + d.Alt}
		for _, download := range downloads {
			var text strings.Builder
			if err := d.Write(&text, download.format, plots.Style{}); err != nil {
				return report{}, err
			}
			f.Files = append(f.Files, file{d.FileName(download.format), download.mediaType, text.String()})
		}
		made.Figures = append(made.Figures, f)
	}
	p, err := page.From(page.Source{Result: result, Figures: drawn, Tool: tool.Name, Language: r.Language})
	if err != nil {
		return report{}, err
	}
	var text strings.Builder
	err = page.Write(&text, p)
	made.Page = text.String()
	return made, err
}
