//go:build !js

package language

import "sync"

// chinese returns the Chinese catalog. It is parsed on first use, so English output does not pay for
// it.
var chinese = sync.OnceValue(func() *catalog {
	c, err := parse(Source())
	if err != nil {
		panic("language: " + err.Error()) // the files are ours
	}
	return c
})
