package discovery

import (
	"path"
	"slices"
	"strings"

	"nines/experiments/internal/importer/environments"
)

// These are names of directories.
var (
	deploymentNames = strings.Fields(`k8s kube kubernetes manifests deploy deployment deployments infra infrastructure ops
		docker compose docker-compose helm chart charts kustomize overlays envs environments`)
	baseDirNames = strings.Fields("base bases common shared")
	exampleNames = strings.Fields("example examples sample samples demos tutorial tutorials")
	testNames    = strings.Fields("test tests testing testdata test-data test_data fixture fixtures __fixtures__ __tests__ e2e")
	retiredNames = strings.Fields("old deprecated archived")
	// ambiguousNames usually mark auxiliary directories, but may also be the names of services.
	ambiguousNames   = strings.Fields("doc docs documentation demo archive ci hack spec")
	serviceListNames = strings.Fields("services apps base")
)

// IsForDeployment reports whether a directory's name is a usual one for manifests or Compose files.
func IsForDeployment(name string) bool {
	return slices.Contains(deploymentNames, strings.ToLower(strings.TrimPrefix(name, ".")))
}

// MayBeService reports whether a directory's parent, such as services or k8s, usually has one subdirectory per
// service.
func MayBeService(dir string) bool {
	parent := path.Base(path.Dir(dir))
	return IsForDeployment(parent) || slices.Contains(serviceListNames, parent) || environments.OfWord(parent) != environments.Unmarked
}

// IsAside reports whether a directory holds tests, examples or documentation, and not the system itself.
func IsAside(dir string) bool {
	name := strings.ToLower(path.Base(dir))
	if slices.Contains(ambiguousNames, name) {
		return !MayBeService(dir)
	}
	return slices.Contains(exampleNames, name) || slices.Contains(testNames, name) || slices.Contains(retiredNames, name)
}

// relativeTo returns the path of file relative to dir, and whether file is inside dir.
func relativeTo(dir, file string) (rest string, isBelow bool) {
	switch dir {
	case file:
		return "", true
	case ".":
		return file, !strings.HasPrefix(file, "../")
	}
	return strings.CutPrefix(file, strings.TrimSuffix(dir, "/")+"/")
}
