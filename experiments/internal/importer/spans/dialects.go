package spans

import (
	"cmp"
	"strings"
)

// This file reads non-standard tags. A fact is one property of a span, whatever a format calls it, and text holds the
// raw value of each.

// springOutcomes has a status for each outcome of an HTTP request in Spring.
var springOutcomes = map[string]string{
	"INFORMATIONAL": "100", "SUCCESS": "200", "REDIRECTION": "300", "CLIENT_ERROR": "400", "SERVER_ERROR": "500", "UNKNOWN": "",
}

// normalizeLibraryTags converts library-specific tags to their equivalents in the OpenTelemetry semantic conventions.
func (f *facts) normalizeLibraryTags() {
	f.translateSpring()
	f.translateDrivers()
}

// fill sets a fact unless it already has a value.
func (f *facts) fill(which fact, value string) { f.text[which] = cmp.Or(f.text[which], value) }

// translateSpring converts Spring's HTTP tags. Their names are generic (method, uri, status), so they are used
// only if the span has a known outcome, or both a method and a URI.
func (f *facts) translateSpring() {
	class, hasOutcome := springOutcomes[f.text[springOutcome]]
	isHTTP := f.text[springURI] != "" || f.text[httpURL] != ""
	if !hasOutcome && (!isHTTP || f.text[springMethod] == "") {
		return
	}
	f.fill(httpMethod, f.text[springMethod])
	if uri := f.text[springURI]; strings.HasPrefix(uri, "/") && hasOutcome {
		f.fill(httpPath, uri)
	}
	switch status := f.text[springStatus]; {
	case parseCount(status) >= 100 && parseCount(status) < 600:
		f.fill(httpStatus, status)
	case status == "IO_ERROR" || status == "CLIENT_ERROR": // the client received no response
		f.fill(errorTag, status)
	default:
		f.fill(httpStatus, class)
	}
	if f.lower(springException) != "none" {
		f.fill(errorType, f.text[springException])
	}
}

// translateDrivers recognizes a database by a tag that only its client library writes.
func (f *facts) translateDrivers() {
	if f.text[cassandraQuery] != "" || f.text[cassandraKeyspace] != "" {
		f.fill(dbSystem, "cassandra")
		f.fill(dbStatement, f.text[cassandraQuery])
	}
	if f.text[mongoCommand] != "" {
		f.fill(dbSystem, "mongodb")
		f.fill(dbVerb, f.text[mongoCommand])
	}
	if f.text[redisCommand] != "" {
		f.fill(dbSystem, "redis")
	}
}
