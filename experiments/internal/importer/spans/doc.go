// Package spans reads the spans of distributed traces, and keeps only what a model needs.
//
// A [Set] reads JSON as a stream, and knows each format by its keys:
//
//	OTLP, Tempo   resourceSpans or batches → resource, scopeSpans → spans
//	Jaeger        data → processes, spans
//	Zipkin v2     spans in lists, or one on each line
//
// The JSON is read in one pass, in about the time that encoding/json needs to fill plain structs.
// All formats become the same [Span], whether their attributes follow the old or the new conventions
// of OpenTelemetry, or those of OpenTracing. Queries, statements, keys and identifiers are removed
// while reading, so later steps cannot show them. The order of spans and files changes nothing.
//
// The tags of Spring, and of Zipkin's clients for Cassandra, MongoDB and Redis, are read too.
// [OneEnvironment] keeps staging and production apart.
//
// The sources are the JSON encoding of OTLP and the semantic conventions (opentelemetry.io/docs/specs),
// the JSON of Jaeger's query service, and Zipkin's API (zipkin.io/zipkin-api).
package spans
