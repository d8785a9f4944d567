package decode

import (
	"nines/experiments/document"
	"nines/experiments/internal/course"
	"nines/nodes/ask"
	"nines/sim/words"
)

// courseKeys are the parts that make a scenario a lesson for a class.
var courseKeys = []string{"labels", "question", "tour", "challenge"}

// course reports what is wrong with the form of the labels, the question, the tour and the challenge. After settings,
// or in a tree that a program made, one that is wrong is left out: what is run then is another
// experiment. Whether goals and trials fit the scenario is asked only when it is graded, so
// that a challenge does not hinder those who play with its lesson.
func (d *decoder) course(tree *document.Node, asWritten bool) *document.Node {
	var labels, question, tour, challenge document.Reader
	course.ReadLabels(&labels, tree)
	course.ReadQuestion(&question, tree)
	course.ReadTour(&tour, tree, d.eventNames(), d.verbNames())
	course.ReadChallenge(&challenge, tree)
	settle := func(key string, err error) {
		if asWritten {
			d.Add(err)
		} else if err != nil {
			tree = course.With(tree, key, nil)
		}
	}
	settle("labels", labels.Err())
	settle("question", question.Err())
	settle("tour", tour.Err())
	settle("challenge", challenge.Err())
	tree, warnings := course.PruneLabels(tree)
	if asWritten {
		d.strayLabels = warnings
	}
	return tree
}

// verbNames returns the operations of all kinds, not only of those in the scenario, so that a
// student who changes the kind of a system gets no error from the lesson's tour.
func (d *decoder) verbNames() []string {
	names := []string{ask.Read.Name, ask.Write.Name} // a system without a store accepts these
	for _, kind := range d.registry.Systems {
		for _, verb := range kind.Verbs {
			names = words.Once(names, verb.Name)
		}
	}
	return names
}
