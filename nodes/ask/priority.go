package ask

// Priority says which operations an overloaded service turns away first. The zero value is none
// yet: a service may give it one, and otherwise takes it for Normal.
type Priority uint8

const (
	Low Priority = iota + 1
	Normal
	High
)
