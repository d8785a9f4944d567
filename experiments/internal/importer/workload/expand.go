package workload

import (
	"regexp"
	"strings"
)

// These bound how much one text can grow.
const (
	hostBytesMax  = 255
	expansionsMax = 1000
)

// Kubernetes expands $(NAME). Shells, envsubst and Spring expand $NAME, ${NAME}, ${NAME:-default} or ${NAME:default}.
var expansion = regexp.MustCompile(`\$(?:\(([\w.-]+)\)|\{([\w.]+)(?:(?::[-=]?|[-=])([^{}]*))?\}|(\w+))`)

// Expand puts the values of variables into a text. A $ remains of each one that is unknown.
func Expand(text string, lookUp func(name string) (value string, known bool)) string {
	left := expansionsMax
	return expansion.ReplaceAllStringFunc(text, func(reference string) string {
		m := expansion.FindStringSubmatch(reference)
		name, fallback := m[1]+m[2]+m[4], m[3]
		if value, known := lookUp(name); known && len(value) <= hostBytesMax && left > 0 {
			left--
			return value
		}
		if isUsableDefault(fallback) {
			return fallback
		}
		if m[1] == "" {
			return reference
		}
		return Unknown
	})
}

// isUsableDefault tells a default from the other forms of a shell, ${NAME:?message} and ${NAME:+other}.
// A local address is meant for a developer's machine, so the real host is still unknown.
func isUsableDefault(text string) bool {
	return text != "" && !strings.ContainsAny(text[:1], "?+") && text != "localhost" && text != "127.0.0.1"
}
