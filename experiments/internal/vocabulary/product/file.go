package product

import (
	"io/fs"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/mistake"
	"nines/experiments/internal/scenarios/trees"
)

// The sections of a shipped file that are no part of the definition. No run depends on them, so
// no scenario stores them, and each is parsed only by the package that needs it.
const (
	namesSection        = "names"
	IntroductionSection = "introduction"
	DesignerSection     = "designer"
	ImporterSection     = "importer"
)

// File is the shipped file of a product, not yet parsed. The zero File has no sections.
type File struct {
	Name string
	Kind *experiments.System
	text string
}

// Open returns the file of a product in the first kind that has it, or the zero File. A program's
// own kind comes later, so it cannot take over the products of a kind whose name it bears.
func Open(reg *experiments.Registry, name string) File {
	for _, kind := range reg.Systems {
		if kind.Files == nil {
			continue
		}
		if raw, err := fs.ReadFile(kind.Files, folder+"/"+name+".yaml"); err == nil {
			return File{name, kind, string(raw)}
		}
	}
	return File{}
}

// definition returns the part of the file that a scenario may hold too.
func (f File) definition() string {
	_, rest := Sections(f.text, namesSection, IntroductionSection, DesignerSection, ImporterSection)
	return rest
}

// Section returns the value of a section, or nil.
func (f File) Section(key string) *document.Node {
	text, _ := Sections(f.text, key)
	if text == "" {
		return nil
	}
	return f.parse(text).Get(key)
}

// Read hands the keys of a section to read, if the file has that section. It panics if they are
// wrong, because the file is a part of the program.
func (f File) Read(key string, read func(*document.Reader, *document.Fields)) {
	section := f.Section(key)
	if section == nil {
		return
	}
	r := new(document.Reader)
	fields := r.Map(section)
	read(r, fields)
	fields.Done()
	if err := r.Err(); err != nil {
		panic("product: under " + key + ": " + err.Error())
	}
}

func (f File) parse(part string) *document.Node { return trees.Must(f.Name+".yaml", []byte(part)) }

// Sections divides a YAML text into the given top-level keys and the rest. It works on lines,
// which is far cheaper than parsing and keeps the comments, which cite the source of each value.
func Sections(yaml string, keys ...string) (chosen, rest string) {
	var inside, outside strings.Builder
	to := &outside
	for line := range strings.Lines(yaml) {
		key, _, hasColon := strings.Cut(line, ":")
		isTopLevelKey := hasColon && !strings.ContainsAny(line[:1], " #-")
		switch {
		case isTopLevelKey && slices.Contains(keys, key):
			to = &inside
		case isTopLevelKey:
			to = &outside
		}
		to.WriteString(line)
	}
	return inside.String(), outside.String()
}

// OtherNames are the words that lead to a product, besides its name.
type OtherNames struct {
	Kinds []string // for which the product is suggested, if a scenario has them as a kind
	Terms []string // under which a search finds it first
}

// OtherNames reads the section names. An alias counts in both lists.
func (f File) OtherNames() (names OtherNames) {
	f.Read(namesSection, func(r *document.Reader, fields *document.Fields) {
		aliases := Texts(r, fields.Get("aliases"))
		names.Kinds = slices.Concat(aliases, Texts(r, fields.Get("suggested-for")))
		names.Terms = slices.Concat(aliases, Texts(r, fields.Get("search-terms")))
	})
	return names
}

// SuggestedFor returns the name of the shipped product that an unknown kind stands for, or "".
func SuggestedFor(reg *experiments.Registry, kind string) string {
	for _, name := range Names(reg) {
		if slices.Contains(Open(reg, name).OtherNames().Kinds, mistake.Plain(kind)) {
			return name
		}
	}
	return ""
}
