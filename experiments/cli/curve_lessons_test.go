package cli_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"nines/experiments/internal/answer"
	"nines/experiments/scenariotest"
)

// TestCurveLessons checks what the lessons say of real rates.
func TestCurveLessons(t *testing.T) {
	if !scenariotest.Long() {
		t.Skip("takes minutes: NINES_LONG=1")
	}
	const command = "nines sweep replicas --year --goal 99.99% # exit code 1"
	t.Run("replicas", func(t *testing.T) {
		at := sweptLesson(t, command, "faults.wear.life")
		isAbout(t, at["one 30d"], 2900)
		isAbout(t, at["three 30d"], 50)
		isAbout(t, at["five 30d"], 1)
		if p := at["five 1y"]; int(6000*p.Reference.BadMinutes+0.5) != 3 || p.BadMinutes.Value < 6*p.Reference.BadMinutes {
			t.Errorf("five replicas have %v bad minutes, and the formula %v", p.BadMinutes, p.Reference.BadMinutes)
		}
	})
	t.Run("together", func(t *testing.T) {
		at := sweptLesson(t, strings.Replace(command, "--year", "--year --set faults.wear.together=2%", 1), "faults.wear.life")
		if p := at["three 30d"]; !p.Missed || p.BadMinutes.Low < 2*50 || int(p.Reference.BadMinutes+0.5) != 48 {
			t.Errorf("three replicas have %v bad minutes, and the formula %v", p.BadMinutes, p.Reference.BadMinutes)
		}
	})
	t.Run("repair-or-replicate", func(t *testing.T) {
		at := sweptLesson(t, strings.Replace(command, "replicas", "repair-or-replicate", 1), "faults.wear.repair")
		for name, minutes := range map[string]float64{"three 4h": 50, "four 4h": 100, "five 4h": 1, "three 2h": 12} {
			isAbout(t, at[name], minutes)
		}
	})
}

// sweptLesson returns the points of a command by their variant and the mean of an axis.
func sweptLesson(t *testing.T, command, axis string) map[string]answer.YearPoint {
	d := newDesk(t)
	d.enter(strings.Replace(command, "--year", "--year -o swept", 1))
	folder := func(name string) ([]byte, error) { return os.ReadFile(filepath.Join(d.dir, "swept", name)) }
	c, err := answer.ReadCurves(folder)
	if err != nil {
		t.Fatal(err)
	}
	at := make(map[string]answer.YearPoint)
	for _, p := range c.Points {
		at[p.Variant+" "+captured(t, `\((.*)\)`, p.Coordinates[axis])] = p
	}
	return at
}

// isAbout allows for a tenth, or for the rounding to a whole minute.
func isAbout(t *testing.T, p answer.YearPoint, minutes float64) {
	t.Helper()
	if off := max(minutes/10, 0.5); p.BadMinutes.Value < minutes-off || p.BadMinutes.Value > minutes+off {
		t.Errorf("%s at %v has %v bad minutes, and the lesson says about %v", p.Variant, p.Coordinates, p.BadMinutes, minutes)
	}
}
