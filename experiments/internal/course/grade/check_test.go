package grade_test

import (
	"testing"

	"nines/experiments/internal/course"
	"nines/experiments/internal/course/grade"
)

// The lab and nines grade check a challenge before they grade an attempt.
func TestShippedChallengesPassTheCheck(t *testing.T) {
	for _, name := range course.Lessons {
		err := grade.Check(lesson(t, name), registry)
		if err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}
