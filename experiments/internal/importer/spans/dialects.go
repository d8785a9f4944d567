package spans

import (
	"cmp"
	"strings"
)

// springOutcomes has a status for each outcome of an HTTP request in Spring.
var springOutcomes = map[string]string{
	"INFORMATIONAL": "100", "SUCCESS": "200", "REDIRECTION": "300", "CLIENT_ERROR": "400", "SERVER_ERROR": "500", "UNKNOWN": "",
}

// translate turns the tags of single libraries into the facts of the conventions.
func (f *facts) translate() {
	f.translateSpring()
	f.translateDrivers()
}

func (f *facts) fill(which fact, value string) { f.text[which] = cmp.Or(f.text[which], value) }

// translateSpring reads tags whose names are so plain that one alone may mean anything.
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
	case whole(status) >= 100 && whole(status) < 600:
		f.fill(httpStatus, status)
	case status == "IO_ERROR" || status == "CLIENT_ERROR": // the client has got no answer
		f.fill(errorTag, status)
	default:
		f.fill(httpStatus, class)
	}
	if f.lower(springException) != "none" {
		f.fill(errorType, f.text[springException])
	}
}

// translateDrivers knows a store by a tag that only its clients write.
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
