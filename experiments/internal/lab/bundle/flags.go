package bundle

// settings override what the user has set for other work. Go takes an empty variable as
// unset and then reads what go env -w has stored, so a list without elements is a comma.
// The settings that say where modules, toolchains and caches are stay as they are.
var settings = []string{
	"GOOS=js", "GOARCH=wasm", "CGO_ENABLED=0", "GO111MODULE=on", "GOWORK=off",
	"GOFLAGS=-mod=readonly", "GOEXPERIMENT=,", "GOWASM=,", "GOFIPS140=off",
	"GOGC=1000", "GOMEMLIMIT=768MiB", // the compiler spends less of its time collecting
}

// buildFlags have nothing for the compiler, so the programs share Go's cache with each other, and with
// any other build for a browser that has -trimpath.
var buildFlags = []string{"-trimpath", "-buildvcs=false", "-ldflags=-s -w"}
