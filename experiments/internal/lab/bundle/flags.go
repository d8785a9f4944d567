package bundle

import (
	_ "embed"
	"strings"
)

// settings override what the user has set for other work. Go takes an empty variable as
// unset and then reads what go env -w has stored, so a list without elements is a comma.
// The settings that say where modules, toolchains and caches are stay as they are.
var settings = []string{
	"GOOS=js", "GOARCH=wasm", "CGO_ENABLED=0", "GO111MODULE=on", "GOWORK=off",
	"GOFLAGS=-mod=readonly", "GOEXPERIMENT=,", "GOWASM=,", "GOFIPS140=off",
	"GOGC=1000", "GOMEMLIMIT=768MiB", // the compiler spends less of its time collecting
}

//go:embed gcflags.txt
var gcflags string

// buildFlags are the same for both programs, so that the reporter reuses the engine's packages.
func buildFlags() []string {
	flags := []string{"-trimpath", "-buildvcs=false", "-ldflags=-s -w"}
	for line := range strings.Lines(gcflags) {
		if strings.HasPrefix(line, "-") {
			flags = append(flags, strings.TrimSpace(line))
		}
	}
	return flags
}
