package language

import "cmp"

// Event says the name of an event in words. In English the name is the word.
func (l Language) Event(name string) string {
	if l != Chinese {
		return name
	}
	return cmp.Or(chinese().exact[phrase{"event", name}], name)
}
