// Package outages holds a log of the outages of a fleet of machines.
package outages
