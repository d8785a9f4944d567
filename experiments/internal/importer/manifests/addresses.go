package manifests

import (
	"regexp"
	"slices"
	"strings"
)

// host is a system behind the name of a Service.
type host struct {
	namespace string
	system    *system
}

var (
	// These two tell by the name of a setting that its value is an address, or is none that requests go to.
	addressKey = regexp.MustCompile(`(host(_?name)?|addr(ess(es)?)?|ur[li]|endpoint|server|broker|[_.-]node|seed|upstream|backend|target|service|dsn|connection_?string|contact_?point|^-h)s?$`)
	otherKey   = regexp.MustCompile(`otlp|jaeger|zipkin|tracing|telemetry|statsd|sentry|no_proxy|allowed|redirect|advertise|vhost|` +
		`(^|[_.-])(d?otel|dd|cors|origins?|public|listen|bind)([_.-]|addr|$)|(image|password|passwd|pwd|secret|token)$`)

	token       = regexp.MustCompile(`[\w.-]+`)
	port        = regexp.MustCompile(`^:(\$|\d{2,5}($|[^\w@.-]))`)
	credentials = regexp.MustCompile(`://[^\s/"']*@`)
	ordinal     = regexp.MustCompile(`^[\w-]+-\d+\.`)
	public      = regexp.MustCompile(`^[\w-]+\.(com|org|net|io|co|ai|app|cloud|[a-z]{2})$`)
	inner       = regexp.MustCompile(`^([\w-]+)(?:\.([\w-]+)(?:\.svc(?:\..*)?)?)?$`)

	// Only a value that is an address from end to end can have its host named in a note.
	plainKey     = regexp.MustCompile(`(^|_)(host|addr|address|url|uri|endpoint)$`)
	variableHost = regexp.MustCompile(`^(?:[a-z+:]+://(?:[^\s/]*@)?)?[\w.-]*\$[^@]*$`)
	plainAddress = regexp.MustCompile(`^([a-z+:]+://(?:[^\s?@;=/]*@)?)?([a-z0-9][a-z0-9-]{0,62})(\.[a-z0-9.-]+)?(:\d{2,5})?(/[^@\s]*)?$`)
)

func isAddress(key string) bool { return addressKey.MatchString(key) && !otherKey.MatchString(key) }

// resolve returns the systems that a pod in a namespace reaches by a host name.
func (c *cluster) resolve(name, namespace string) []*system {
	if pod := ordinal.FindString(name); pod != "" { // one pod of a StatefulSet
		if all := c.lookUp(name[len(pod):], namespace); all != nil {
			return all
		}
	}
	return c.lookUp(name, namespace)
}

func (c *cluster) lookUp(name, namespace string) []*system {
	first, _, _ := strings.Cut(name, ".")
	if c.hosts[first] == nil {
		return nil
	}
	parts := inner.FindStringSubmatch(name)
	if parts == nil {
		return nil
	}
	if parts[2] != "" && parts[2] != ownNamespace {
		namespace = parts[2]
	}
	var exact, near []*system
	for _, h := range c.hosts[first] {
		if h.namespace == namespace {
			exact = append(exact, h.system)
		} else if fits(h.namespace, namespace) && !public.MatchString(name) {
			near = append(near, h.system)
		}
	}
	if exact != nil {
		return exact
	}
	return near
}

// mentioned returns the systems whose addresses are among some settings.
func (s *system) mentioned(settings []variable) map[*system]bool {
	found := map[*system]bool{}
	for _, v := range settings {
		if otherKey.MatchString(v.name) && !strings.Contains(v.value, "\n") {
			continue
		}
		key, known := v.name, false
		for line := range strings.Lines(credentials.ReplaceAllString(strings.ToLower(v.value), "://")) {
			if line = strings.TrimSpace(line); strings.HasPrefix(line, "#") || strings.HasPrefix(line, "//") {
				continue
			}
			var names []string
			names, key = hostsOf(line, key)
			for _, name := range names {
				for _, callee := range s.cluster.resolve(name, s.Namespace) {
					found[callee], known = true, true
				}
			}
		}
		if !known {
			s.noteUnknown(v)
		}
	}
	return found
}

// hostsOf returns the words of a line that stand where a host may: in a URL, before a port, or as
// the value of a key such as host. It takes and returns the key that applies to the next word.
func hostsOf(line, key string) (names []string, next string) {
	for _, at := range token.FindAllStringIndex(line, -1) {
		before, word, after := line[:at[0]], line[at[0]:at[1]], line[at[1]:]
		inURL := strings.HasSuffix(before, "://") || strings.HasSuffix(before, ":///") || strings.HasSuffix(before, "@tcp(")
		hasPort, rest := port.MatchString(after), strings.TrimLeft(after, `"' `)
		switch {
		case word == "-" || strings.HasPrefix(after, "://"): // the mark of a list, or a scheme
		case !inURL && !hasPort && (word[0] == '-' || strings.HasPrefix(rest, "=") || strings.HasPrefix(rest, ":")):
			key = word
		default:
			plausible := inURL || !strings.HasSuffix(before, "/") && (hasPort || strings.Contains(word, ".svc") || addressKey.MatchString(key))
			if plausible && !otherKey.MatchString(key) {
				names = append(names, word)
			}
			if !hasPort && !strings.HasPrefix(rest, ",") && !(strings.HasPrefix(line, "- ") && rest == "") {
				key = ""
			}
		}
	}
	return names, key
}

// noteUnknown tells of a variable that is clearly the address of something that the set lacks.
func (s *system) noteUnknown(v variable) {
	if !plainKey.MatchString(v.name) || token.FindString(v.name) != v.name {
		return
	}
	parts := plainAddress.FindStringSubmatch(v.value)
	if parts == nil {
		if variableHost.MatchString(v.value) {
			s.missCall(v.name, "the host in "+strings.ToUpper(v.name)+" depends on a variable that the manifests do not give, so that call is left out")
		}
		return
	}
	scheme, name, domain, port := parts[1], parts[2], parts[3], parts[4]
	switch {
	case slices.Contains([]string{"localhost", "0", "127", "true", "false", "none"}, name) || otherKey.MatchString(name) || scheme == "file://" || scheme == "unix://":
	case domain != "":
		s.missCall(v.name, "the host in "+strings.ToUpper(v.name)+" is not in the manifests, so that call is left out")
	case name[0] >= 'a' && (scheme+port != "" || strings.HasSuffix(v.name, "host")):
		s.missCall(v.name, "its call to "+name+" is left out, because the manifests have no pods for it")
	}
}
