package workload

import (
	"cmp"
	"regexp"
	"strings"
)

// Unknown stands for a value, or a part of one, that the files do not give.
const Unknown = "$"

// UnknownAddress is such a value, of which something else than its name shows that it is an address.
const UnknownAddress = Unknown + ":" + Unknown

// Setting may hold addresses. It is a variable, a file, or the arguments, which have no name.
type Setting struct{ Name, Value string }

// Settings may hold passwords.
type Settings []Setting

// String keeps them out of whatever prints a workload.
func (Settings) String() string { return "(settings)" }

// browserPrefix marks the variables that a framework hands to the browser. They are not about a public address.
var browserPrefix = regexp.MustCompile(`^(?:next|nuxt|expo)_public_|public_(api|backend)`)

func (s Setting) key() string { return browserPrefix.ReplaceAllString(strings.ToLower(s.Name), "$1") }

func (s Setting) isFile() bool { return strings.Contains(strings.TrimSpace(s.Value), "\n") }

// Address is a word of a setting that stands where a host may.
type Address struct {
	Host, Port string
	key        string // the name of the variable, or the nearest key within the value
	scheme     string
	isSure     bool // its place or its domain shows that it is called, whatever its key is
}

const addressEndings = `host(_?name)?|addr(ess(es)?)?|ur[li]|endpoint|dsn|servers|brokers|contact[_.-]?point|cached?_location|` +
	`conn(ection)?[_.-]?str(ing)?|_conn|connectionstrings__\w+|(rds|db|sql)_proxy|^source`

var (
	// plainKey is surely that of an address.
	plainKey = regexp.MustCompile(`(` + addressEndings + `)s?$`)
	// addressKey may be one. It also matches EMAIL_BACKEND and LOG_TARGET.
	addressKey = regexp.MustCompile(`(` + addressEndings + `|server|broker|[_.-]node|seed|upstream|backend|target|service|sentinel|^-h|^--(replica|slave)of)s?$`)
	// publicKey is that of an address for browsers. It is called only if it has a host that browsers do not know.
	publicKey = wordAmong(`public`)
	// otherKey is that of an address to which no request goes.
	otherKey = regexp.MustCompile(`xdebug|otlp|jaeger|zipkin|tracing|telemetry|statsd|sentry_(\w+_)?dsn|no_proxy|allowed|trusted|redirect|advertise|vhost|` +
		`app(lication)?insights|new_?relic|posthog|pushgateway|kube-dns|audience|(slack|discord|teams)_webhook|` +
		`(^|[_.-])(d?otel|dd|apm|cors|csrf|origins?|listen|listeners|bind|virtual|letsencrypt)([_.-]|addr|$)|(image|password|passwd|pwd|secret|token)$`)
	// directive is a key that only a blank separates from its host, as in the files of nginx, Caddy and Redis.
	directive = regexp.MustCompile(`(^|[\s{;])(server|\w+_pass|reverse_proxy|replicaof|slaveof|nslookup|nc( -\w+( \d+)?)+|monitor \S+)\s+$`)

	// providerHost matches the domains of managed stores.
	providerHost = regexp.MustCompile(`\.((rds|cache|docdb)\.amazonaws\.com|(database|cache)\.(azure\.com|windows\.net)|mongodb\.net)$`)

	token = regexp.MustCompile(`[\w.$-]+`)
	port  = regexp.MustCompile(`^:(?:\$|(\d{2,5})(?:$|[^\w@.-]))`)
	// A password may have a slash, but then it does not begin like a port.
	credentials = regexp.MustCompile(`://([^\s/:]*:\d*[^\d\s/,;"'$][^\s,]*|[^\s/"']*)@`)
	schemeAtEnd = regexp.MustCompile(`([a-z][a-z\d+]*):///?$`)
	reference   = regexp.MustCompile(`\$\{[^{}]*\}`)
)

func isAddress(key string) bool {
	return addressKey.MatchString(key) && !otherKey.MatchString(key) && !publicKey.MatchString(key)
}

// addresses returns those of a setting, in lower case.
func (s Setting) addresses() (all []Address) {
	key := s.key()
	if bare, isPath := strings.CutSuffix(key, "_file"); isPath && isAddress(bare) && s.Value != "" { // as with Docker's secrets
		return []Address{{Host: Unknown, key: bare}}
	}
	if otherKey.MatchString(key) && !s.isFile() {
		return nil
	}
	text := reference.ReplaceAllLiteralString(strings.ToLower(s.Value), Unknown)
	for line := range strings.Lines(credentials.ReplaceAllString(text, "://")) {
		if line = strings.TrimSpace(line); strings.HasPrefix(line, "#") || strings.HasPrefix(line, "//") {
			continue
		}
		var found []Address
		found, key = addressesIn(line, key)
		all = append(all, found...)
	}
	return all
}

// contextBytes is how far before a word its scheme or directive is sought. It keeps the time for a long line linear.
const contextBytes = 48

// addressesIn returns the words of a line that are in a URL, before a port, or the value of a key
// such as host. It takes and returns the key that applies to the next word.
func addressesIn(line, key string) (all []Address, next string) {
	for _, at := range token.FindAllStringIndex(line, -1) {
		before, word, after := line[max(0, at[0]-contextBytes):at[0]], line[at[0]:at[1]], line[at[1]:]
		a, rest := Address{Host: strings.TrimSuffix(word, "."), key: key, scheme: schemeOf(before)}, strings.TrimLeft(after, `"' `)
		inURL, number := a.scheme != "", port.FindStringSubmatch(after)
		hasPort := number != nil
		if hasPort {
			a.Port = number[1]
		}
		isPort := strings.HasSuffix(before, ":") && strings.Trim(word, "0123456789$") == ""
		isScheme := strings.HasPrefix(after, "://") || strings.HasPrefix(after, "+") || word == "jdbc" || word == "tcp"
		isConstant := strings.HasPrefix(rest, ",") && strings.HasSuffix(word, "_host") // as in PHP's define
		isKey := word[0] == '-' || strings.HasPrefix(rest, "=") || strings.HasPrefix(rest, ":") || isConstant
		switch {
		case word == "-" || isScheme: // the mark of a list
		case !inURL && !hasPort && isKey:
			key = word
		default:
			followsDirective := strings.HasSuffix(before, " ") && directive.MatchString(before)
			a.isSure = followsDirective && hasPort || strings.Contains(word, ".svc") || providerHost.MatchString(word)
			isMarked := a.isSure || hasPort || followsDirective || addressKey.MatchString(key)
			isPlausible := inURL || isMarked && !isPort && !strings.HasSuffix(before, "/")
			if isPlausible && !otherKey.MatchString(key) && !a.isForBrowsers() {
				all = append(all, a)
			}
			if !hasPort && !strings.HasPrefix(rest, ",") && !(strings.HasPrefix(line, "- ") && rest == "") {
				key = ""
			}
		}
	}
	return all, key
}

// schemeOf returns that of the URL whose host follows a text, or "".
func schemeOf(before string) string {
	switch {
	case strings.HasSuffix(before, "@tcp("): // of Go's driver
		return "mysql"
	case !strings.HasSuffix(before, "://") && !strings.HasSuffix(before, ":///"):
		return ""
	}
	if m := schemeAtEnd.FindStringSubmatch(before); m != nil {
		return m[1]
	}
	return Unknown
}

// IsLocal tells whether an address leads to the caller's own machine.
func (a Address) IsLocal() bool {
	return listed("localhost 127.0.0.1 0.0.0.0", a.Host) || strings.HasSuffix(a.Host, ".localhost")
}

func (a Address) isForBrowsers() bool {
	isInternal := a.scheme != "" && !a.IsLocal() && !strings.ContainsAny(a.Host, "."+Unknown)
	return publicKey.MatchString(a.key) && !isInternal
}

var backendKey = wordAmong(`api|backend|gateway|graphql|service`)

// IsOfBackend tells an address to which requests go from one that is only shown, such as a link to the application itself.
func (a Address) IsOfBackend() bool { return backendKey.MatchString(a.key) || a.store() != nil }

// IsLink tells by its key that an application shows an address or listens on it, and does not call it.
func (a Address) IsLink() bool { return linkKey.MatchString(a.key) }

// protocol returns the store whose protocol an address speaks, or nil.
func (a Address) protocol() *store {
	if named := storeNamed(stores, a.scheme); named != nil || a.isWeb() || listed(ambiguousPorts, a.Port) {
		return named
	}
	return storeAtPort(a.Port)
}

func (a Address) isWeb() bool { return listed("http https ws wss grpc", a.scheme) }

// store returns the store to which an address seems to lead, or nil.
func (a Address) store() *store {
	named := cmp.Or(a.protocol(), storeNamed(stores, a.key), storeNamed(stores, a.Host))
	if !a.isWeb() {
		return cmp.Or(named, storeAtPort(a.Port), storeOfKey(a.key), storeNamed(sorts, a.Host))
	}
	if speaksHTTP := named != nil && listed(OtherStore+" sqs etcd", named.kind); speaksHTTP {
		return named
	}
	return nil
}

// storeOfKey returns the store that the name of a setting is about, or nil.
func storeOfKey(key string) *store { return cmp.Or(storeNamed(stores, key), storeNamed(sorts, key)) }
