package workload

import (
	"regexp"
	"strings"
)

// These limit how much Expand can grow a text. A value longer than a DNS name is not substituted.
const (
	hostBytesMax  = 255
	expansionsMax = 1000
)

// Kubernetes expands $(NAME). Shells, envsubst and Spring expand $NAME, ${NAME}, ${NAME:-default} or ${NAME:default}.
var expansion = regexp.MustCompile(`\$(?:\(([\w.-]+)\)|\{([\w.]+)(?:(?::[-=]?|[-=])([^{}]*))?\}|(\w+))`)

// Expand substitutes variables in a text. An unknown variable without a usable default leaves [Unknown] in the
// result.
func Expand(text string, lookUp func(name string) (value string, known bool)) string {
	left := expansionsMax
	return expansion.ReplaceAllStringFunc(text, func(reference string) string {
		m := expansion.FindStringSubmatch(reference)
		name, fallback := m[1]+m[2]+m[4], m[3]
		value, known := lookUp(name)
		isWithinLimits := len(value) <= hostBytesMax && left > 0
		if known && isWithinLimits {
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

// isUsableDefault reports whether text is a real default, unlike the shell forms ${NAME:?message} and
// ${NAME:+other}. A local address is meant for a developer's machine, so the deployed host is still unknown.
func isUsableDefault(text string) bool {
	isLocal := text == "localhost" || text == "127.0.0.1"
	return text != "" && !strings.ContainsAny(text[:1], "?+") && !isLocal
}
