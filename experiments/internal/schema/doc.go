// Package schema describes scenarios to editors as a JSON Schema of draft 7.
//
// It is made from the tables by which scenarios are read, so it has a program's own kinds too.
// It rejects unknown keys and words, and leaves the rest to the decoder. No key is required,
// because like, a variant or --set may supply it. Any value may be null, which removes an
// inherited key.
//
// Editors read YAML otherwise than nines does, and the schema allows for that: to them 3 and
// off may be no texts, and {a: f(1, 2)} has the two keys "a" and "2)".
package schema
