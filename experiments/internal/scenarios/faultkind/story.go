package faultkind

// Story has the words in which a trace tells that a fault begins. A fault has one of the three
// sentences, by what it is aimed at.
type Story struct {
	// Whole is for a system or a path. Its %q is the target as the scenario has it.
	Whole string
	// Hit is for one group. Its %s is the machines or the components.
	Hit Forms
	// Between is for several groups. It may hold {first} and {second}, {groups} for a list of them
	// all, and {sides} for a clause that says which of them do not reach each other.
	Between Forms

	Details []Detail // they follow the sentence
}

// Forms are a sentence about one machine, and about several. Of groups, the first decides.
type Forms struct {
	One     string
	Several string // empty: the same as One
}

// Of returns the form for one or for several.
func (f Forms) Of(plural bool) string {
	if plural && f.Several != "" {
		return f.Several
	}
	return f.One
}

// Detail has the words for a parameter of a fault.
type Detail struct {
	Param   string
	Format  string // its %s is the value
	IsShare bool   // the value is printed as a percentage
	Implied string // the value that goes without saying
}

// Does returns the story of a fault whose sentence begins with those that it hits: "crashes", "crash".
func Does(one, several string, details ...Detail) Story {
	return Story{Hit: Forms{"%s " + one, "%s " + several}, Details: details}
}

// Befalls returns the story of a fault whose sentence ends with those that it hits: "memory leaks on".
func Befalls(text string, details ...Detail) Story {
	return Story{Hit: Forms{One: text + " %s"}, Details: details}
}
