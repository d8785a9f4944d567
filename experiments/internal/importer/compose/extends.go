package compose

import (
	"cmp"
	"path"
)

// This file resolves `extends`. A scope is the directory and variables of a file. enter and leave detect cycles.

// source is a file whose services can be extended.
type source struct {
	scope
	services *node
	earlier  *node              // the services of the files that it includes or overrides
	others   map[string]*source // the files that extends has named, by path
}

// extend merges the named service over the service that it extends, in place, and returns it. The extends key is
// removed, or set to unreadBase if the base could not be read.
func (l *loader) extend(from *source, name string) *node {
	service := from.services.get(name)
	if service == nil {
		return from.earlier.get(name)
	}
	ref := service.get("extends")
	needsMerge := ref != nil && ref != unreadBase
	if !needsMerge || !l.enter(ref.at, ref.at.file+"#"+name) {
		return service
	}
	defer l.leave()
	home := l.home(from, ref.get("file"))
	if home == nil {
		service.fields["extends"] = unreadBase
		return service
	}
	base := l.extend(home, l.text(cmp.Or(ref.get("service"), ref)))
	if base == nil {
		l.fail(ref.at, "the service that this extends does not exist")
	}
	own := &node{at: service.at, kind: mapping, fields: service.fields}
	delete(own.fields, "extends")
	service.fields = l.merge(base, own).fields
	return service
}

// unreadBase is the value of extends in a service whose base could not be read.
var unreadBase = &node{kind: scalar}

// home returns the file that defines a base service, or nil if it cannot be read. Paths in that file are relative
// to its own directory.
func (l *loader) home(from *source, file *node) *source {
	if file == nil {
		return from
	}
	f, found := l.readReferenced(file, from.scope)
	if found && from.others[f.Path] == nil {
		other := &source{scope: scope{path.Dir(f.Path), from.vars}, others: from.others}
		for _, root := range l.documents(f, other.scope) {
			other.services = l.merge(other.services, root.get("services"))
		}
		from.others[f.Path] = other
	}
	return from.others[f.Path]
}
