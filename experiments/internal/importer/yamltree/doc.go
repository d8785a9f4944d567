// Package yamltree parses the YAML and JSON that users import. It bounds the depth of a tree and what its
// aliases expand to. Its problems give a line and quote nothing, because the text may hold passwords.
package yamltree
