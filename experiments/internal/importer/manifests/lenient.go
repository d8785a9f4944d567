package manifests

import (
	"strconv"

	"go.yaml.in/yaml/v4"
)

// Files often hold placeholders such as ${PORT}. These types take what they cannot read as not given.

// lenient keeps the parts of a value that can be read.
type lenient[T any] struct{ Value T }

func (l *lenient[T]) UnmarshalYAML(n *yaml.Node) error {
	l.Value = partsOf[T](n)
	return nil
}

func partsOf[T any](n *yaml.Node) (value T) {
	_ = load(n, &value) // the library goes on after a wrong field
	return value
}

type lenientList[T any] []T

func (l *lenientList[T]) UnmarshalYAML(n *yaml.Node) error {
	var items []lenient[T]
	_ = load(n, &items) // what is no list has no items
	for _, item := range items {
		*l = append(*l, item.Value)
	}
	return nil
}

type lenientText string

func (t *lenientText) UnmarshalYAML(n *yaml.Node) error {
	*t = lenientText(n.Value)
	return nil
}

// portNumber is 0 for the name of a port.
type portNumber int

func (p *portNumber) UnmarshalYAML(n *yaml.Node) error {
	if number, err := strconv.ParseUint(n.Value, 10, 16); err == nil {
		*p = portNumber(number)
	}
	return nil
}
