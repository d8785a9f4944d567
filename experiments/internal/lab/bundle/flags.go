package bundle

// settings override what the user has set for other work. Go takes an empty variable as
// unset and then reads what go env -w has stored, so a list without elements is a comma.
// The settings that say where modules, toolchains and caches are stay as they are.
var settings = []string{
	"GOOS=js", "GOARCH=wasm", "CGO_ENABLED=0", "GO111MODULE=on", "GOWORK=off",
	"GOFLAGS=-mod=readonly", "GOEXPERIMENT=,", "GOWASM=,", "GOFIPS140=off",
	"GOGC=1000", "GOMEMLIMIT=768MiB", // the compiler spends less of its time collecting
}

// cold are packages in which no run spends its time. Without inlining they take less to download
// and to compile. Those of the kinds mostly read options and build what runs in nodes.
var cold = []string{
	"go/...", "go.yaml.in/...", "github.com/jedib0t/...", "golang.org/x/text/...", "google.golang.org/protobuf/...",
	"nines/sim/internal/table", "nines/experiments/systems/...",
	"nines/experiments/decode", "nines/experiments/document", "nines/experiments/param", "nines/experiments/report",
	"nines/experiments/faults", "nines/experiments/formula", "nines/experiments/policies",
	"nines/experiments/internal/course/...", "nines/experiments/internal/lab/...", "nines/experiments/internal/verdicts/caveat",
	"nines/experiments/internal/present/architecture", "nines/experiments/internal/present/language",
	"nines/experiments/internal/scenarios/intro", "nines/experiments/internal/scenarios/mistake", "nines/experiments/internal/scenarios/product",
	"nines/experiments/internal/scenarios/rates", "nines/experiments/internal/scenarios/yamledit",
	"nines/experiments/internal/scenarios/curve", "nines/experiments/internal/scenarios/schedule", "nines/experiments/run",
	"nines/experiments/internal/verdicts/judge", "nines/workloads/internal/edn",
	"nines/experiments/measures", "nines/experiments/stats",
}

// hot are the exceptions from cold.
var hot = []string{"nines/experiments/systems/raid"}

// buildFlags are the same for both programs, so that the reporter reuses the engine's packages.
func buildFlags() []string {
	flags := []string{"-trimpath", "-buildvcs=false", "-ldflags=-s -w"}
	for _, pattern := range cold {
		flags = append(flags, "-gcflags="+pattern+"=-l")
	}
	for _, pattern := range hot { // the last pattern that matches counts
		flags = append(flags, "-gcflags="+pattern+"=")
	}
	return flags
}
