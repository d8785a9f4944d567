package answer

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/yamledit"
)

// improved returns the user's text with a changed design in the place of a variant, and a sentence
// for all else that had to change. These are also at the top of the text.
func (r Reviewer) improved(variant string, design *experiments.File) (text string, adjustments []string) {
	text, adjustments = r.redesigned(variant, design)
	for _, adjustment := range slices.Backward(adjustments) {
		text = yamledit.Comment("#", "nines review: "+adjustment) + text
	}
	return text, adjustments
}

// redesigned keeps as much as it can: the user's text, or what that says, or at least the design.
func (r Reviewer) redesigned(variant string, design *experiments.File) (text string, adjustments []string) {
	within := func(text string) (string, []string, error) {
		return r.Redesign(r.File.Name, text, variant, design.Written, r.Registry)
	}
	text, err := r.reviewedText()
	if err == nil {
		text, adjustments, err = within(text)
	}
	if err == nil {
		return text, adjustments
	}
	text, adjustments, err = within(string(document.Print(yamledit.With(r.File.Written, []string{"files"}, r.File.Tree.Get("files")))))
	if err == nil {
		return text, append(adjustments, "the comments are missing, because the original text could not be edited")
	}
	return string(document.Print(design.Written)), []string{"this is only the design, without the comments, title, study and figures, because the original text could not be edited"}
}

// reviewedText returns the user's text with the settings, assumed rates and recorded files of the
// review. So it gives the same answer without flags, and in any folder.
func (r Reviewer) reviewedText() (string, error) {
	text := document.PlainText([]byte(r.Text))
	doc, err := document.Parse(r.File.Name, []byte(text))
	if err != nil {
		return "", err
	}
	original, _, err := decode.Respell(doc.Root, r.Registry)
	if err != nil {
		return "", err
	}
	tree := original
	for _, e := range original.Entries {
		if key := e.Key.Text; r.File.Written.Get(key) == nil && !strings.HasPrefix(key, "x-") {
			tree = yamledit.With(tree, []string{key}, nil)
		}
	}
	for _, e := range r.File.Written.Entries {
		isDefault := e.Key.Text == "links" && original.Get("links") == nil && isAddedDefault(e.Value)
		if !isDefault {
			tree = yamledit.With(tree, []string{e.Key.Text}, e.Value)
		}
	}
	if files := r.File.Tree.Get("files"); files != nil {
		tree = yamledit.With(tree, []string{"files"}, files)
	}
	text, _, err = yamledit.Rewrite(text, yamledit.AsWritten(tree, original, doc.Root))
	return text, err
}

// isAddedDefault tells whether the decoder has made the links, so that they have no place in a text or a flag.
func isAddedDefault(links *document.Node) bool {
	usual := links.Get("default")
	return len(links.Entries) == 1 && usual != nil && usual.Pos == document.Position{}
}
