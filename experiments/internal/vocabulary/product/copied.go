package product

import (
	"regexp"
	"slices"
	"strings"

	"nines/experiments/document"
)

// copiedMax is the most settings that a text or a list may have. Real files have a few hundred.
const copiedMax = 2000

var (
	sectionLine = regexp.MustCompile(`^\[([\w.-]+)\]$`)
	startsYAML  = regexp.MustCompile(`^(?:\s*(?:#.*|---)\n)*\s*(?:\{|[\w.-]+:\s)`)
)

// AsMap returns settings that were copied as a text or a list, as the map that says the same.
// It returns any other node as it is. A value has the position of the text that it stands in.
func (p *Product) AsMap(settings *document.Node) *document.Node {
	if settings == nil || settings.Kind == document.Map {
		return settings
	}
	c := &copied{product: p}
	if !c.read(settings) || !c.hasValue || len(c.all) > copiedMax {
		return settings
	}
	return Fold(c.all)
}

// copied collects the settings of a text or a list. As in the real files, the last of equal names counts.
type copied struct {
	product  *Product
	all      []Written
	section  []string // the last heading such as [mysqld], if there was one
	hasValue bool     // bare words alone are no settings, except under a heading
}

// read tells whether all of a node has the form of settings.
func (c *copied) read(n *document.Node) bool {
	if startsYAML.MatchString(n.Text) {
		n = parsedAt(n)
	}
	switch {
	case isCommandLine(n):
		var words []string
		for _, item := range n.Items {
			words = append(words, item.Text)
		}
		return c.addAll(flagsOf(words), n.Pos)
	case n.Kind == document.List:
		return !slices.ContainsFunc(n.Items, func(item *document.Node) bool { return !c.read(item) })
	case n.Kind == document.Text:
		return c.readLines(n)
	case n.Get("name") != nil && n.Get("value") != nil: // env of Kubernetes, parameter of Terraform
		c.add(n.Get("name"), n.Get("value"))
	case n.Get("name") != nil && n.Get("valueFrom") != nil:
		c.add(n.Get("name"), n.Get("valueFrom"))
	default:
		for _, e := range n.Entries {
			c.add(e.Key, e.Value)
		}
	}
	c.hasValue = true
	return n.Kind == document.Map
}

// isCommandLine tells whether a list has the words of a command, as args of a container has.
func isCommandLine(n *document.Node) bool {
	return slices.ContainsFunc(n.Items, func(item *document.Node) bool { return flagWord.MatchString(item.Text) }) &&
		!slices.ContainsFunc(n.Items, func(item *document.Node) bool { return item.Kind != document.Text })
}

func (c *copied) readLines(n *document.Node) bool {
	mayBeFolded := !strings.Contains(strings.TrimSpace(n.Text), "\n")
	for line := range strings.Lines(strings.ReplaceAll(n.Text, "\\\n", " ")) {
		line = statementOf(line)
		if m := sectionLine.FindStringSubmatch(line); m != nil {
			c.section = m[1:]
		} else if line != "" && !c.addAll(c.product.pairsOf(line, mayBeFolded), n.Pos) {
			return false
		}
	}
	return true
}

func (c *copied) addAll(pairs []pair, at document.Position) bool {
	for _, p := range pairs {
		value := strings.Join(p.words, " ")
		if p.words == nil { // a switch, such as skip-name-resolve
			value = "on"
		}
		c.hasValue = c.hasValue || p.words != nil || c.section != nil
		c.add(textAt(p.name, at), textAt(unquoted(value), at))
	}
	return pairs != nil
}

func (c *copied) add(key, value *document.Node) {
	if len(c.all) > copiedMax {
		return
	}
	path := append(slices.Clip(c.section), key.Text)
	earlier := slices.IndexFunc(c.all, func(w Written) bool { return slices.Equal(w.Path, path) })
	if earlier < 0 {
		c.all = append(c.all, Written{Entry: document.Entry{Key: key, Value: value}, Path: path})
		return
	}
	// An empty value clears those before it, as save "" does in redis.conf.
	if s := c.product.At(strings.Join(path, ".")); s != nil && s.repeats && value.Text != "" {
		before, _ := flat(c.all[earlier].Value)
		value = textAt(strings.TrimSpace(before+" "+value.Text), value.Pos)
	}
	c.all[earlier].Value = value
}

func textAt(text string, at document.Position) *document.Node {
	return &document.Node{Kind: document.Text, Text: text, Pos: at}
}
