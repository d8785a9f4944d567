package product

import "strings"

// Meaning says all that a user needs to know of a setting.
func (s *Setting) Meaning() string {
	text := s.Doc
	if s.Numeric || s.Values != nil {
		text += " (" + s.takes() + ")"
	}
	for _, fact := range [][2]string{{"unit", s.Unit}, {"default", s.Default}, {"also called", strings.Join(s.Also, ", ")}, {"source", s.Source}} {
		if fact[1] != "" {
			text += "; " + fact[0] + ": " + fact[1]
		}
	}
	return text
}
