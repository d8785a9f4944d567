// Package modestest has failure modes for tests that need no scenario and no world.
package modestest
