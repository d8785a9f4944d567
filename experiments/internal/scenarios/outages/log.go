package outages

import "time"

// Log is the outages of a fleet of machines. Times count from the start of the log.
type Log struct {
	// Machines names those that had an outage, in the order of their first ones. The fleet may have more.
	Machines []string
	// Outages are sorted by Down, and then by Machine. Those of one machine neither overlap nor touch.
	Outages []Outage
	// Length is the time for which the fleet was watched. No outage ends later.
	Length time.Duration

	// Remarks say what was assumed, merged or left out. Each begins with the name of the file.
	Remarks []string
	// Warnings are those Remarks that doubt what the file means.
	Warnings []string
}

// Outage is a time in which one machine was down.
type Outage struct {
	Down, Up time.Duration // Down <= Up
	Machine  int32         // its index in Log.Machines
	Open     bool          // the machine was still down at the end of the log, which Up then is
}
