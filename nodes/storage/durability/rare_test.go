package durability_test

import (
	"math"
	"os"
	"strings"
	"testing"
	"time"

	"nines/nodes/storage/durability"
	"nines/nodes/storage/raid"
	"nines/sim/dist"
	"nines/sim/tier"
)

// moments gives a mean and its variance.
type moments struct{ n, sum, squares float64 }

func (m *moments) add(x float64)     { m.n, m.sum, m.squares = m.n+1, m.sum+x, m.squares+x*x }
func (m *moments) mean() float64     { return m.sum / m.n }
func (m *moments) variance() float64 { return (m.squares/m.n - m.mean()*m.mean()) / m.n }

// Where losses can still be counted, the sampler finds as many as plain missions do.
func TestSamplerAgreesWithCounting(t *testing.T) {
	tier.Middle(t)
	d := func(text string) dist.Distribution {
		parsed, err := dist.ParseDuration(text)
		if err != nil {
			t.Fatal(err)
		}
		return parsed
	}
	recorded, err := dist.ReadCSV(strings.NewReader("0h\n100h\n4000h\n4024h\n4030h\n"+strings.Repeat("9000h\n", 60)), dist.Table{})
	if err != nil {
		t.Fatal(err)
	}
	shape := func(level raid.Level, disks int64) durability.Shape {
		return durability.Of(raid.Layout{Level: level, Disks: disks})
	}
	five, six, life, day := shape(raid.Level5, 5), shape(raid.Level6, 8), d("exponential(3y)"), d("24h")
	grouped := raid.Layout{Level: raid.ReedSolomon, Disks: 9, Checks: 3, LocalGroups: 2}
	local := durability.Of(grouped)
	samples := uint64(1500)
	if os.Getenv("NINES_LONG") != "" {
		samples = 100_000
	}
	for name, o := range map[string]durability.Options{
		"one in a thousand": {Shape: six, Life: d("exponential(1y)"), Repair: d("exponential(24h)")},
		"frequent":          {Shape: five, Life: d("exponential(1y)"), Repair: d("exponential(30d)")},
		"no redundancy":     {Shape: shape(raid.Level0, 2), Life: life, Repair: day},
		"wear":              {Shape: six, Life: d("weibull(3, 1y)"), Repair: d("3d"), Discipline: durability.Serial},
		"infant mortality":  {Shape: six, Life: d("weibull(0.5, 10y)"), Repair: d("lognormal(3d, 1)")},
		"equal lifetimes":   {Shape: six, Life: recorded, Repair: day},
		"no repair":         {Shape: six, Life: d("exponential(10y)")},
		"spares run out":    {Shape: six, Life: d("exponential(5y)"), Spares: 2, Rebuild: 100 * time.Hour},
		"deliveries":        {Shape: six, Life: life, Repair: d("3d"), Spares: 1, Delivery: d("exponential(30d)")},
		"latent errors":     {Shape: five, Life: life, Repair: day, Latent: d("weibull(2, 100d)"), Scrub: d("exponential(2d)")},
		"no scrub":          {Shape: six, Life: life, Repair: d("3d"), Latent: life},
		"read errors":       {Shape: six, Life: life, Repair: d("3d"), Unreadable: 0.05},
		"local groups":      {Shape: local, Code: grouped.Code(), Life: life, Repair: d("14d")},
		"local read errors": {Shape: local, Code: grouped.Code(), Life: life, Repair: d("3d"), Unreadable: 0.05, Latent: life, Scrub: d("7d")},
		"mirrors":           {Shape: shape(raid.Level10, 12), Life: life, Repair: d("7d"), Discipline: durability.Serial},
		"groups overlap":    {Shape: shape(raid.Level10, 5), Life: life, Repair: d("7d"), Unreadable: 0.01, Latent: life, Scrub: day},
	} {
		o.Length, o.Renew = 8760*time.Hour, name != "groups overlap"
		var counted, sampled [2]moments
		mission, sampler := durability.New(o), durability.NewSampler(o)
		for i := range 10 * samples {
			losses := float64(mission.Run(1, i).Losses)
			counted[0].add(min(1, losses))
			counted[1].add(losses)
		}
		for i := range samples {
			s := sampler.Sample(2, i)
			sampled[0].add(s.Chance)
			sampled[1].add(s.Losses)
		}
		for i, what := range []string{"chance", "losses"} {
			c, s := counted[i], sampled[i]
			t.Logf("%s, %s: counted %.4g ± %.2g, sampled %.4g ± %.2g", name, what, c.mean(), math.Sqrt(c.variance()), s.mean(), math.Sqrt(s.variance()))
			if z := (s.mean() - c.mean()) / math.Sqrt(c.variance()+s.variance()); !(math.Abs(z) < 4) && (i == 0 || o.Renew) {
				t.Errorf("%s, %s: %.1f standard errors apart", name, what, z)
			}
		}
	}
}
