// Package tool names versions of nines: this one, and those that made stored results.
package tool
