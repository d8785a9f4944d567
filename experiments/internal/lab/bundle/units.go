package bundle

import (
	"encoding/json"

	"nines/experiments/internal/course"
	"nines/experiments/internal/lab"
	"nines/experiments/systems"
)

// addCourse writes the shipped lessons to a file, which spares the engine that work before its first picture.
// The manifest lists them without their texts, so that the opening page waits for nothing else.
func (d *draft) addCourse() error {
	units, err := lab.Units(systems.Builtin())
	if err != nil {
		return err
	}
	whole, _ := json.Marshal(units) // of texts
	d.manifest.Lessons = d.files.add("lessons", ".json.gz", gzipped(whole))
	for _, unit := range units {
		for i := range unit.Lessons {
			unit.Lessons[i].Text = ""
		}
	}
	d.manifest.Units, d.manifest.Path = units, course.Path
	return nil
}
