package spans

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// This file removes IDs, statements and secrets from names. An operation's Step is its messaging action, such as
// send, or NoStep if it is not about messaging.

const (
	anyID          = "{id}"
	textMax        = 160 // bytes of any field
	shorteningsMax = 9   // how often Operation.shorten can shorten names further
)

// verbs holds the first words of SQL statements and of Redis, memcached and MongoDB commands.
var verbs = indexByWord(map[bool]string{true: `SELECT INSERT UPDATE DELETE UPSERT MERGE REPLACE WITH CALL EXEC EXECUTE BEGIN COMMIT
	ROLLBACK SAVEPOINT CREATE ALTER DROP TRUNCATE GRANT SHOW EXPLAIN COPY LOCK PREPARE DECLARE MATCH QUERY BATCH
	GET GETS GET_MULTI GETEX GETDEL GETSET MGET SET SETEX PSETEX SETNX MSET ADD CAS TOUCH APPEND DEL UNLINK EXISTS EXPIRE PEXPIRE
	TTL INCR INCRBY DECR DECRBY KEYS SCAN HGET HMGET HGETALL HSET HMSET HDEL HEXISTS HINCRBY LPUSH RPUSH LPOP RPOP BLPOP BRPOP
	LRANGE LLEN LTRIM SADD SREM SMEMBERS SISMEMBER ZADD ZREM ZRANGE ZREVRANGE ZRANGEBYSCORE ZSCORE ZINCRBY XADD XREAD XREADGROUP
	EVAL EVALSHA MULTI PIPELINE PING AUTH HELLO FIND FINDONE FINDANDMODIFY AGGREGATE COUNT`})

var methods = indexByWord(map[bool]string{true: "GET DELETE"}) // the HTTP methods that are also database verbs

// technical matches technical terms that contain digits but are not IDs, such as v1beta1 and sha256.
var technical = regexp.MustCompile(`^(?i:v\d{1,2}(\.\d{1,2}|(alpha|beta)\d?)?|base64|sha\d{3}|x509|[ila]1\d[ny]|h26\d|route53)$`)

// patterns matches the parameters of routes that may hold a question mark or a slash.
var patterns = regexp.MustCompile(`\(\?P?<[^)]*\)|\{[^}]*\}`)

// secrets holds the path segments that may be followed by a secret, even one that looks like a plain word.
var secrets = indexByWord(map[bool]string{true: "token tokens secret secrets key keys apikey password session sessions"})

// clauses are pairs of words that show a statement, wherever it is in a name.
var clauses = [][2]string{{"select ", " from "}, {"insert ", " into "}, {"update ", " set "}, {"delete ", " from "}}

// printablePrefix makes a text short and printable. It copies, so that a short part does not keep a long text in
// memory.
func printablePrefix(text string) string {
	if text == "" {
		return ""
	}
	text = strings.ToValidUTF8(text[:min(len(text), textMax)], "")
	return strings.Clone(strings.TrimSpace(strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return ' '
		}
		return r
	}, text)))
}

// firstWord returns the first word of a text, after the comments and brackets that may open a statement.
func firstWord(text string) string {
	for {
		switch text = strings.TrimLeft(text, " \t\r\n("); {
		case strings.HasPrefix(text, "/*"):
			_, text, _ = strings.Cut(text, "*/")
		case strings.HasPrefix(text, "--"):
			_, text, _ = strings.Cut(text, "\n")
		default:
			rest := strings.TrimLeftFunc(text, func(r rune) bool { return r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r) })
			return printablePrefix(text[:len(text)-len(rest)])
		}
	}
}

// verbOf returns the first word of a statement in upper case if it is a known database verb, and otherwise "".
func verbOf(statement string) string {
	if word := strings.ToUpper(firstWord(statement)); verbs[word] {
		return word
	}
	return ""
}

// isStatement reports whether a span name looks like a database statement, or a command with a key such as "GET
// user:1". Such a name may contain private data even if the span has no database attributes.
func isStatement(name string, o *Operation) bool {
	name = strings.TrimSpace(name)
	i := strings.IndexFunc(name, unicode.IsSpace)
	if i < 0 {
		return false
	}
	verb, rest := verbOf(name), name[i+1:]
	if strings.ContainsFunc(rest, unicode.IsSpace) {
		plain := strings.Join(strings.Fields(strings.ToLower(name)), " ")
		if slices.ContainsFunc(clauses, func(c [2]string) bool { return strings.Contains(plain, c[0]) && strings.Contains(plain, c[1]) }) {
			return true
		}
	}
	isURL := strings.HasPrefix(rest, "/") || strings.Contains(rest, "://")
	isOtherProtocol := o.Step != NoStep || o.Method != "" || o.Route != ""
	looksLikeHTTP := methods[verb] && (o.Kind == Server || isURL)
	if verb == "" || isOtherProtocol || looksLikeHTTP {
		return false
	}
	return o.Kind == Client || name[:i] == verb || strings.ContainsAny(rest, `:=*'"(`)
}

// splitURL returns the host and the path of a URL or of a path, without the query and the fragment.
func splitURL(url string) (host, path string) {
	if i := strings.IndexAny(url, "?#"); i >= 0 {
		url = url[:i]
	}
	scheme, rest, found := strings.Cut(url, "//")
	hasInvalidScheme := scheme != "" && (!strings.HasSuffix(scheme, ":") || strings.Contains(scheme, "/"))
	if !found || hasInvalidScheme {
		return "", url
	}
	host, path, _ = strings.Cut(rest, "/")
	return host, "/" + path
}

// cleanHost returns the host name in an address, without credentials or port. It returns "" for an IP address or a
// connection string.
func cleanHost(name string) string {
	host, path := splitURL(name)
	host = cmp.Or(host, path)
	host, port, _ := strings.Cut(host[strings.LastIndexByte(host, '@')+1:], ":")
	port, _, _ = strings.Cut(port, ",")
	isIPv4 := strings.Trim(host, "0123456789.") == ""
	hasOtherSyntax := strings.Trim(port, "0123456789") != "" || strings.ContainsAny(host, "[=;")
	if isIPv4 || hasOtherSyntax {
		return ""
	}
	return printablePrefix(host)
}

// secretLengthMin is the shortest segment that is treated as a secret, so that /session/new is kept. It is a
// heuristic.
const secretLengthMin = 8

// cleanPath replaces the path segments that are IDs or secrets with {id}. declared says that the path is a route
// template written by a programmer, in which numbered segments such as step-12 are kept.
func cleanPath(path string, declared bool) string {
	segments := strings.SplitN(path, "/", textMax)
	for i, segment := range segments {
		segment, _, _ = strings.Cut(segment, ";")
		isSecret := !declared && i > 0 && len(segment) >= secretLengthMin && secrets[segments[i-1]]
		if segments[i] = segment; isSecret || identifierAt(segment, declared) >= 0 || strings.Contains(segment, " ") {
			segments[i] = anyID
		}
	}
	return printablePrefix(strings.Join(segments, "/"))
}

// cleanRoute normalizes a route template, which may be a regular expression, and replaces its parameters with
// {id}.
func cleanRoute(route string) string {
	if strings.Contains(route, "?") {
		route = patterns.ReplaceAllString(route, anyID)
	}
	_, route = splitURL(strings.Trim(route, "^$"))
	return cleanPath(route, true)
}

// cleanName removes IDs and values from a span name. A word with a slash is cleaned as a URL. In any other word,
// {id} replaces everything from the first ID on.
func cleanName(name string) string {
	name, _, _ = strings.Cut(name[:min(len(name), 4096)], "?")
	words := strings.Fields(name)
	for i, word := range words {
		if strings.Contains(word, "/") {
			_, path := splitURL(word)
			if first, rest, _ := strings.Cut(path, "/"); strings.Contains(first, ":") { // Envoy's host:port/route
				path = cmp.Or(cleanHost(first), anyID) + "/" + rest
			}
			words[i] = cleanPath(path, false)
		} else if at := identifierAt(word, true); at >= 0 {
			words[i] = word[:at] + anyID
		}
		// What follows a fragment, a quote or an equals sign may be the rest of a value.
		if strings.ContainsAny(word, `='"`) || strings.Contains(word, "/") && strings.Contains(word, "#") {
			words = words[:i+1]
			break
		}
	}
	return printablePrefix(strings.Join(words, " "))
}

// identifierAt returns the offset of the first ID in word, or -1. declared is as in cleanPath.
func identifierAt(word string, declared bool) int {
	if strings.ContainsAny(word, `@%={}<>[]'"&`) || len(word) > 1 && strings.ContainsAny(word[:1], ":*$") {
		return 0
	}
	for at := 0; at < len(word); {
		size := strings.IndexAny(word[at:], "-_.:,#+~()")
		if size < 0 {
			size = len(word) - at
		}
		// A word that begins with a digit is a value, wherever it stands.
		if isIdentifier(word[at:at+size], declared && !unicode.IsDigit(rune(word[0]))) {
			if word[0] == 'v' && technical.MatchString(word) { // v1.2
				break
			}
			return at
		}
		at += size + 1
	}
	return -1
}

const (
	// codeLengthMin is the length from which a hexadecimal or upper-case code is an ID. These lengths are all
	// heuristics.
	codeLengthMin = 8
	// mixedLengthMin applies to mixed-case tokens of which over a third is capitals and digits, as in base64.
	mixedLengthMin = 16
	// declaredMixedLengthMin applies instead in declared names, which are often camel case.
	declaredMixedLengthMin = 24
	// lowerLengthMin applies to tokens without capitals.
	lowerLengthMin = 32
	// wordLengthMax is the length above which every token is an ID.
	wordLengthMax = 60
	// technicalLengthMax is the longest token that technical can match.
	technicalLengthMax = 9
)

// isIdentifier reports whether a token looks like a serial number or a random ID. declared is as in cleanPath.
func isIdentifier(token string, declared bool) bool {
	var digits, upper, lower int
	for _, c := range []byte(token) {
		switch {
		case '0' <= c && c <= '9':
			digits++
		case 'A' <= c && c <= 'Z':
			upper++
		case 'a' <= c && c <= 'z':
			lower++
		}
	}
	size := digits + upper + lower
	isLong := size >= declaredMixedLengthMin || size >= mixedLengthMin && !declared
	isMixed := lower > 0 && 3*(upper+digits) > size
	switch {
	case size >= codeLengthMin && strings.Trim(token, "0123456789abcdefABCDEF") == "": // hex
		return true
	case isLong && isMixed, size >= lowerLengthMin && upper == 0, size > wordLengthMax: // random
		return true
	case digits == 0, declared && digits <= 2 && len(strings.TrimRight(token, "0123456789")) == len(token)-digits: // such as step12
		return false
	case digits == size:
		return true
	case digits == 1: // oauth2 and ListObjectsV2, but not OLJCESPC7Z
		return size >= codeLengthMin && lower == 0
	}
	return size > technicalLengthMax || !technical.MatchString(token)
}

// shorten truncates the name, path and route of an operation to reduce cardinality. Step 0 changes nothing, and
// each further step keeps one segment fewer. Routes are the most informative, so they keep four more segments.
func (o Operation) shorten(step int) Operation {
	if step > 0 {
		parts := shorteningsMax - step
		o.Name, o.Path, o.Route = cutAfter(o.Name, parts-4), cutAfter(o.Path, parts-4), cutAfter(o.Route, parts)
	}
	return o
}

// cutAfter keeps the first word of a text, and a number of the segments or words after it.
func cutAfter(text string, parts int) string {
	for i, c := range []byte(text) {
		if c == '/' || c == ' ' && !strings.HasPrefix(text[i+1:], "/") || c == ':' {
			if parts--; parts < 0 {
				return text[:i+1] + anyID
			}
		}
	}
	return text
}
