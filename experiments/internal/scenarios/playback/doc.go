// Package playback holds a log of outages as a fault with the key replay plays it, and the text that
// is stored of a large one.
//
// Each target of the fault takes the history of one machine of the fleet. If the log names the targets
// themselves, each takes its own. Otherwise every run draws distinct machines, so the targets fail together
// as often as any group of that size did. While D of N machines are down, the number of targets that are
// down is then hypergeometric.
package playback
