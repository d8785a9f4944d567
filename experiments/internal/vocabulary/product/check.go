package product

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/param"
)

// check reports the names in conditions that mean nothing. A slip would otherwise be a word
// that is equal to no other, and its condition would never hold.
func (p *Product) check(r *document.Reader, reg *experiments.Registry) {
	table := p.Kind.New().Params()
	owner := Open(reg, p.Name).Kind
	for i, c := range slices.Concat(p.cases, p.conditions) {
		r.Entries(c.keys)
		tokens := strings.Fields(r.String(c.when))
		for k := 0; k < len(tokens); k += 2 {
			var known bool
			switch function, argument := call(tokens[k]); function {
			case "":
				known = p.isOperand(tokens[k]) || k > 0 && p.isValue(tokens[k-2], tokens[k-1], tokens[k])
			case "given", "key", "sum":
				key, _, _ := strings.Cut(argument, ".")
				known = p.setting(argument) != nil || slices.Contains(p.sections, argument) || len(param.Only(table, key)) > 0
			case "word":
				name, _, _ := strings.Cut(argument, ":")
				known = p.setting(name) != nil
			case "fact":
				known = i >= len(p.cases) && slices.Contains(p.Kind.Facts, argument)
			default: // A program may leave out faults that a shipped product names.
				known = i >= len(p.cases) && (owner != nil && function != "events" && function != "gap" || isOfRun(function, argument, p.Kind, reg))
			}
			if !known {
				r.Errorf(c.when, "%s is not defined in this condition", tokens[k])
			}
		}
	}
}

func (p *Product) isOperand(token string) bool {
	plain := []string{"machines", "sites", "machines-of-sites", "all-sites", "regions", "all-regions", "skipped-expiry", "elapsed", "hung-call", "broken-writes", "failed-calls"}
	return slices.Contains(plain, token) || literal(token).isNumber || p.setting(token) != nil
}

// isValue tells whether a word is compared with something that can be equal to it.
func (p *Product) isValue(left, operator, word string) bool {
	if s := p.setting(left); s != nil {
		if _, err := s.parse(word); err != nil {
			return false
		}
	}
	return operator == "=" || operator == "!="
}
