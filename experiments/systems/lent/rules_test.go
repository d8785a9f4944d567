package lent_test

import (
	"testing"

	"nines/experiments/internal/testsupport/mutation"
	"nines/experiments/systems"
)

const small = `
links: {default: 10ms}
systems:
  pool: {kind: lent, machines: 12, files: 20, size: 1kB, needed: 3, pieces: 6, audit: {every: 0s}}
measure: {to: 2d}
`

var rules = []mutation.Rule{
	// Without nights, 3 of 10 pieces with repair below 7 and lives of 30 days move 4.87 times the
	// data a month (see the table lent-churn). A day of grace changes that by a few per cent, and a
	// single run varies by about a tenth.
	{Name: "a night is no reason to repair", Scenario: small, Clean: "repair-traffic(pool) > 3.9; repair-traffic(pool) < 5.8; lost(pool) = 0", Seen: "repair-traffic(pool) > 50",
		Settings: []string{"systems.pool={machines: 48, files: 10, pieces: 10, threshold: 7, fidelity: counters, night: 8h, life: exponential(30d), check-in: 4h, grace: 1d}", "measure={from: 15d, to: 75d}"},
		Broken:   []string{"systems.pool.grace=0s", "measure.to=20d"}},
	// One piece of each file rots. Two devices are replaced, and later two more.
	{Name: "a repair checks the hashes", Scenario: small, Clean: "lost(pool) = 0; count(bad-piece) > 0; intact(pool); yield(users) = 100%", Seen: "lost(pool) > 0; intact(pool); yield(users) < 100%",
		Settings: []string{"systems.pool={machines: 6, size: 1536B}", "faults.rot={rot: pool.device1, sectors: 100, at: 1h}", "faults.first={amnesia: pool.device2+pool.device3, at: 2h, for: 1s}",
			"faults.second={amnesia: pool.device4+pool.device5, at: 20h, for: 1s}", "load.users={calls: pool, open: 2/h, reads: 100%, keys: uniform(20), deadline: 1m}"},
		Changes: []mutation.Change{{File: "task.go", Old: "		if good {\n", New: "good = good || MUTANT && t.repair && a.status == served\nif good {\n"}}},
	{Name: "a read checks the hashes", Scenario: small, Clean: "intact(pool); yield(users) = 100%", Seen: "not intact(pool)",
		Settings: []string{"faults.rot={rot: pool.device1+pool.device2, sectors: 100, at: 1h}", "load.users={calls: pool, open: 2/h, reads: 100%, keys: uniform(20)}"},
		Changes:  []mutation.Change{{File: "task.go", Old: "&& h.fit(at.index, a.content)", New: "&& (h.fit(at.index, a.content) || MUTANT)"}}},
	// With audits that they can foresee, cheats keep one piece and are paid for all.
	{Name: "audits cannot be foreseen", Scenario: small, Clean: "count(disqualification) >= 1; cheated(pool) < 3%",
		Seen:     "count(bad-piece) = 0; count(disqualification) = 0; cheated(pool) > 15%; pieces(pool) = 6",
		Settings: []string{"systems.pool={files: 200, fidelity: counters, cheats: {share: 30%, trick: guess}, audit: {every: 1h}}", "measure.to=20d"},
		Changes:  []mutation.Change{{File: "broker.go", Old: "p := m.pieces[draws.Below(uint64(len(m.pieces)))]", New: "p := m.pieces[draws.Below(uint64(len(m.pieces)))]\nif MUTANT {\np = m.pieces[0]\n}"}}},
	{Name: "an owner has one piece of a file", Scenario: small, Clean: "lost(pool) = 0; readable(pool) = 100%; count(repair) = 100", Seen: "lost(pool) > 0",
		Settings: []string{"sites={home: 4, away: 8}", "systems.pool={machines: {home: 4, away: 8}, broker: {away: 1}, household: 4, needed: 2, pieces: 3, files: 100}", "faults.leaves={amnesia: home, at: 1h, for: 1s}"},
		Broken:   []string{"systems.pool.one-per-owner=false"}},
}

func TestRules(t *testing.T) { mutation.Check(t, systems.Builtin(), rules) }

func TestMutants(t *testing.T) { mutation.Compile(t, "../../../nodes/storage/lent", rules) }
