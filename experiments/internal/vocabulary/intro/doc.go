// Package intro has what a newcomer needs first of each kind of system: a small scenario, and the
// keys that matter most. nines explain prints them, and the lab makes its forms of the keys.
package intro
