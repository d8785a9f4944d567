package compose

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"nines/experiments/internal/importer/environments"
)

// This file reads env files. chargeBytes counts towards the size limit of the expanded project, and returns false
// after any error.

var (
	assignment = regexp.MustCompile(`^(?:export[ \t]+)?([\pL\pN_.\[\]-]+)[ \t\x{a0}]*(?:([=:])[ \t\x{a0}]*|(?m:$))`)
	lineEnds   = strings.NewReplacer("\r\n", "\n", "\r", "\n")
	escapes    = strings.NewReplacer(`\\`, `\`, `\"`, `"`, `\$`, "$$", `\n`, "\n", `\r`, "\r", `\t`, "\t")
)

// examplesOf returns the usual names of templates for an env file, such as .env.example. Production files come
// first.
func examplesOf(file string) (all []string) {
	dir, name := path.Split(file)
	stem, hasSuffix := strings.CutSuffix(name, ".env")
	for _, word := range slices.Concat(environments.ProductionNames, []string{"example", "sample", "template", "dist", "default"}) {
		all = append(all, file+"."+word, file+"-"+word, file+"_"+word)
		if hasSuffix {
			all = append(all, dir+stem+"."+word+".env")
		}
		if name == ".env" {
			all = append(all, dir+word+".env", dir+"env."+word, dir+"env-"+word)
		}
	}
	return all
}

// envOptions say how the values of an environment file are interpolated.
type envOptions struct {
	outer   variables         // take precedence over the file's own variables
	earlier map[string]string // from earlier env files; the file's own variables take precedence
	raw     bool              // quotes and dollar signs are literal
}

// envFile returns the variables of an env file, or of its template if the file cannot be read. whole is true only if
// the file itself was read and every line was valid.
func (l *loader) envFile(file string, o envOptions) (values map[string]string, whole bool) {
	if f, found := l.read(file); found {
		return l.dotenv(f, o)
	}
	state := "is absent"
	if l.noteUnread(file) {
		state = "cannot be read"
	}
	for _, example := range examplesOf(file) {
		if f, found := l.read(example); found {
			l.note("%s %s, so its variables are taken from %s.", file, state, path.Base(example))
			values, _ = l.dotenv(f, o)
			maps.DeleteFunc(values, func(_, value string) bool { return value == "" }) // blanks to fill in
			return values, false
		}
		l.noteUnread(example)
	}
	return nil, false
}

// dotenv parses an env file. Unlike Compose it skips invalid lines, because templates often contain some. whole is
// false if any line was skipped.
func (l *loader) dotenv(f File, o envOptions) (values map[string]string, whole bool) {
	p := envParser{loader: l, at: position{f.Path, 1}, values: map[string]string{}, raw: o.raw}
	if !l.chargeBytes(p.at, len(f.Text)) {
		return nil, false
	}
	p.rest = lineEnds.Replace(strings.TrimPrefix(string(f.Text), "\ufeff"))
	p.vars = o.outer.withFallback(p.values).withFallback(o.earlier)
	whole = true
	// nodeBytes is the approximate memory overhead of one entry.
	for p.skipSpace(); p.rest != "" && l.chargeBytes(p.at, nodeBytes); p.skipSpace() {
		if at := p.at; !p.statement() && whole {
			l.note("%v is not a valid NAME=value line. Such lines are ignored.", at)
			whole = false
		}
	}
	return p.values, whole
}

// envParser holds the state of parsing one env file.
type envParser struct {
	loader *loader
	rest   string // the unparsed input
	at     position
	values map[string]string // the assignments so far
	vars   variables         // for interpolation; includes values
	raw    bool
}

func (p *envParser) take(length int) (taken string) {
	taken, p.rest = p.rest[:length], p.rest[length:]
	p.at.line += strings.Count(taken, "\n")
	return taken
}

func (p *envParser) skipSpace() {
	p.take(len(p.rest) - len(strings.TrimLeftFunc(p.rest, unicode.IsSpace)))
}

func (p *envParser) takeLine() string {
	line, _, _ := strings.Cut(p.rest, "\n")
	return p.take(len(line))
}

// statement reads a comment, a name or an assignment.
func (p *envParser) statement() (valid bool) {
	m := assignment.FindStringSubmatch(p.rest)
	if m == nil {
		return strings.HasPrefix(p.takeLine(), "#")
	}
	p.take(len(m[0]))
	name, hasValue := m[1], m[2] != ""
	value, valid := p.vars.valueOrUnknown(name), true
	if hasValue {
		value, valid = p.value()
	}
	if valid {
		p.values[name] = value
	}
	return valid
}

// value reads the right-hand side of an assignment. Variables are interpolated unless it is raw or single-quoted.
func (p *envParser) value() (value string, valid bool) {
	switch {
	case p.raw:
		return p.takeLine(), true
	case strings.HasPrefix(p.rest, "'"):
		value, valid = p.quoted()
		return strings.ReplaceAll(value, `\'`, "'"), valid
	case strings.HasPrefix(p.rest, `"`):
		if value, valid = p.quoted(); !valid {
			return "", false
		}
		return p.loader.interpolate(p.at, escapes.Replace(value), p.vars)
	}
	value, _, _ = strings.Cut(p.takeLine(), " #")
	return p.loader.interpolate(p.at, strings.TrimSpace(value), p.vars)
}

// quoted reads up to the closing quote, which may be on a later line.
func (p *envParser) quoted() (inner string, closed bool) {
	for i := 1; i < len(p.rest); i++ {
		switch p.rest[i] {
		case '\\':
			i++
		case p.rest[0]:
			return p.take(i + 1)[1:i], true
		}
	}
	p.takeLine()
	return "", false
}
