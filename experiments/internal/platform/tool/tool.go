package tool

import "strings"

// Version is that of nines. It stands in the source because the build information has
// none for an archive, and names the user's module when nines is a library.
const Version = "v1.2.0"

// Name is what this program calls itself in the results that it stores.
const Name = "nines " + Version

// Unknown describes a program that recorded no version.
const Unknown = "nines (version unknown)"

// Describe names the program that a folder has recorded. Where Go knew no version,
// programs before v0.3.0 recorded a word that stands for none.
func Describe(recorded string) string {
	if recorded == "" || strings.HasSuffix(recorded, "(devel)") || strings.HasSuffix(recorded, "-000000000000") {
		return Unknown
	}
	return recorded
}

// Both names the program that a folder has recorded, and this one.
func Both(recorded string) string {
	return "it was made by " + Describe(recorded) + ", and this is " + Name
}
