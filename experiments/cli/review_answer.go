package cli

import (
	"cmp"
	"fmt"
	"path/filepath"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/present"
	"nines/experiments/report"
)

// answer keeps the reviews of the variants, and prints them even if that fails.
func (r *reviewing) answer(file *experiments.File, each []*present.Review) error {
	improved := nameImproved(each)
	out, source := present.Reviews(each), present.Source{File: file, Language: r.language}
	out.Qualify(file)
	_, lost := r.folder.keep(out.Figure(), append(improved,
		keptFile{present.ScenarioFile, document.Print(file.Tree)},
		keptFile{present.PageFile, out.Page(source)},
		keptFile{present.ReviewFile, report.Encode(out)}, // last, because it marks the folder as whole
	)...)
	if lost == nil {
		out.Results = r.folder.dir
		r.warnOfAdjustments(each)
	}
	lost = cmp.Or(lost, r.junit.write(out.Expectations()))
	switch {
	case r.json:
		return cmp.Or(r.document(out), lost)
	case r.markdown:
		_, err := r.out.Write(out.Markdown(source))
		if out.Results != "" {
			r.say("the report is %s", filepath.Join(out.Results, present.PageFile))
		}
		return cmp.Or(err, lost)
	}
	page := r.page()
	out.Tell(page)
	if out.Results != "" {
		page.Line("\nreport    %s\nimproved  %s", filepath.Join(out.Results, present.PageFile), r.improvedPaths(out))
	}
	return cmp.Or(page.Print(), lost)
}

// nameImproved gives a file to each variant that has remedies. The files are numbered, because the
// names of variants may differ in a way that a file system ignores.
func nameImproved(each []*present.Review) (files []keptFile) {
	for _, one := range each {
		remedies := one.Advice.Remedies
		if len(remedies) == 0 {
			continue
		}
		one.ImprovedFile = present.ImprovedFile
		if len(files) > 0 {
			one.ImprovedFile = fmt.Sprintf("improved-%d.yaml", len(files)+1)
		}
		files = append(files, keptFile{one.ImprovedFile, []byte(remedies[len(remedies)-1].Text)})
	}
	return files
}

// warnOfAdjustments says what differs in the improved files besides the remedies.
func (r *reviewing) warnOfAdjustments(each []*present.Review) {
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
func (r *reviewing) improvedPaths(out *present.Review) string {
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
	return cmp.Or(strings.Join(names, ", "), out.NoImprovedFile(r.language))
}
