package traits

// Shortcut is a setting that starts a run in the state that a constant load would reach only after
// a long time, such as an exhausted quota or a fully scaled-up service.
type Shortcut struct {
	Key, Value string // of the system, as in a scenario
	Effect     Effect
	Says       string // the assumption as a clause, with %q for the system's name
}

// Effect is what a Shortcut can do to a verdict.
type Effect uint8

// The effects.
const (
	Harms   Effect = iota // a goal must be met with it and without it
	Helps                 // a goal is missed only if it is missed with it too
	Reveals               // without it, a long run stops testing the systems
)

// EndlessStock is the shortcut of a system that can sell out.
var EndlessStock = Shortcut{Key: "stock", Value: "1000000000", Effect: Reveals, Says: "%q never sells out"}
