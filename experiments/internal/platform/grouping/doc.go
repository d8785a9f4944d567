// Package grouping divides a list by a key, in an order that does not depend on a map.
package grouping
