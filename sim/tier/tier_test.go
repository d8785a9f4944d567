package tier_test

import (
	"fmt"
	"os"
	"testing"

	"nines/sim/tier"
)

// recorder stands for a test, and notes what happens to it.
type recorder struct {
	testing.TB
	skipped bool
	log     string
}

func (*recorder) Helper()            {}
func (r *recorder) Log(args ...any)  { r.log = fmt.Sprint(args...) }
func (r *recorder) Skip(args ...any) { r.skipped, r.log = true, fmt.Sprint(args...) }

func Example() {
	defer os.Setenv("NINES_MIDDLE", os.Getenv("NINES_MIDDLE"))
	os.Setenv("NINES_MIDDLE", "1")
	fmt.Println(tier.Size(&recorder{}, 5, 200), "seeds")
	// Output: 200 seeds
}

func TestOnlyTheQuickTierLeavesWorkOut(t *testing.T) {
	for _, c := range []struct {
		middle, long string
		quick        bool
	}{{"", "", true}, {"1", "", false}, {"", "1", false}} {
		t.Setenv("NINES_MIDDLE", c.middle)
		t.Setenv("NINES_LONG", c.long)
		var whole, sized recorder
		tier.Middle(&whole)
		small := tier.Size(&sized, true, false)
		if whole.skipped != c.quick || small != c.quick || sized.skipped || sized.log != whole.log || (sized.log != "") != c.quick {
			t.Errorf("%+v: Middle gives %+v, and Size %v with %+v", c, whole, small, sized)
		}
	}
}
