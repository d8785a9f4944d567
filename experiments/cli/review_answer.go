package cli

import (
	"cmp"
	"fmt"
	"path/filepath"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/present"
	"nines/experiments/report"
)

// answer keeps the reviews of the variants, and prints them even if that fails.
func (r *reviewing) answer(file *experiments.File, each []*answer.Review) error {
	improved := nameImproved(each)
	out := answer.Reviews(each)
	out.Qualify(file)
	r.conclude(out)
	worded := present.Document(out, present.Source{File: file, Language: r.language})
	_, lost := r.folder.keep(present.Figure(out), append(improved,
		keptFile{answer.ScenarioFile, document.Print(file.Tree)},
		keptFile{answer.PageFile, worded.HTML()},
		keptFile{answer.ReviewFile, report.Encode(out)}, // last, because it marks the folder as whole
	)...)
	if lost == nil {
		out.Results = r.folder.dir
		r.warnOfAdjustments(each)
	}
	lost = cmp.Or(lost, r.junit.write(present.JUnit(out)))
	switch {
	case r.json:
		return cmp.Or(r.document(out), lost)
	case r.markdown:
		_, err := r.out.Write(worded.Markdown())
		if out.Results != "" {
			r.say("the report is %s", filepath.Join(out.Results, answer.PageFile))
		}
		return cmp.Or(err, lost)
	}
	page := r.told(out)
	if out.Results != "" {
		page.Line("\nreport    %s\nimproved  %s", filepath.Join(out.Results, answer.PageFile), r.improvedPaths(out))
	}
	return cmp.Or(page.Print(), lost)
}

// nameImproved gives a file to each variant that has remedies. The files are numbered, because the
// names of variants may differ in a way that a file system ignores.
func nameImproved(each []*answer.Review) (files []keptFile) {
	for _, one := range each {
		remedies := one.Advice.Remedies
		if len(remedies) == 0 {
			continue
		}
		one.ImprovedFile = answer.ImprovedFile
		if len(files) > 0 {
			one.ImprovedFile = fmt.Sprintf("improved-%d.yaml", len(files)+1)
		}
		files = append(files, keptFile{one.ImprovedFile, []byte(remedies[len(remedies)-1].Text)})
	}
	return files
}

// warnOfAdjustments says what differs in the improved files besides the remedies.
func (r *reviewing) warnOfAdjustments(each []*answer.Review) {
	for _, one := range each {
		remedies := one.Advice.Remedies
		if len(remedies) == 0 {
			continue
		}
		for _, adjustment := range remedies[len(remedies)-1].Adjustments {
			r.printWarnings(one.ImprovedFile + ": " + adjustment)
		}
	}
}

// improvedPaths names the improved files, the first one with its folder.
func (r *reviewing) improvedPaths(out *answer.Review) string {
	var names []string
	for _, one := range out.All() {
		name := one.ImprovedFile
		if name == "" {
			continue
		}
		if names == nil {
			name = filepath.Join(out.Results, name)
		}
		if len(out.All()) > 1 {
			name += " (" + one.Variant + ")"
		}
		names = append(names, name)
	}
	return cmp.Or(strings.Join(names, ", "), present.NoImprovedFile(out, r.language))
}
