package layout

import (
	"path"
	"slices"
	"strings"
	"unicode"
)

// environment is what a description is meant for. An earlier one is preferred.
type environment int

const (
	production environment = iota - 1
	unmarked
	staging
	acceptance
	development
	local
	trial
)

var environments = map[string]environment{
	"prod": production, "production": production, "prd": production, "live": production,
	"staging": staging, "stage": staging, "stg": staging, "preprod": staging, "nonprod": staging,
	"qa": acceptance, "uat": acceptance, "sandbox": acceptance, "preview": acceptance,
	"dev": development, "develop": development, "development": development, "debug": development,
	"local": local, "minikube": local, "kind": local,
	"test": trial, "tests": trial, "testing": trial, "ci": trial, "e2e": trial,
}

// These are names of directories.
var (
	deploymentNames = strings.Fields(`k8s kube kubernetes manifests deploy deployment deployments infra infrastructure ops
		docker compose docker-compose helm chart charts kustomize overlays envs environments`)
	sharedNames  = strings.Fields("base bases common shared")
	exampleNames = strings.Fields("example examples sample samples demos tutorial tutorials")
	testNames    = strings.Fields("test tests testing testdata test-data test_data fixture fixtures __fixtures__ __tests__ e2e")
	retiredNames = strings.Fields("old deprecated archived")
	// ambiguousNames are those of services too.
	ambiguousNames   = strings.Fields("doc docs documentation demo archive ci hack spec")
	serviceListNames = strings.Fields("services apps base")
)

// IsForDeployment tells that a directory's name is a usual one for manifests or Compose files.
func IsForDeployment(name string) bool {
	return slices.Contains(deploymentNames, strings.ToLower(strings.TrimPrefix(name, ".")))
}

// MayBeService tells that a directory lies where each service has one.
func MayBeService(dir string) bool {
	parent := path.Base(path.Dir(dir))
	return IsForDeployment(parent) || slices.Contains(serviceListNames, parent) || environments[parent] != unmarked
}

// IsAside tells that a directory holds tests, examples or documentation, and not the system itself.
func IsAside(dir string) bool {
	name := strings.ToLower(path.Base(dir))
	if slices.Contains(ambiguousNames, name) {
		return !MayBeService(dir)
	}
	return slices.Contains(exampleNames, name) || slices.Contains(testNames, name) || slices.Contains(retiredNames, name)
}

func wordsOf(name string) []string {
	return strings.FieldsFunc(strings.ToLower(name), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}

var joinPrefixes = strings.NewReplacer("pre-prod", "preprod-", "non-prod", "nonprod-")

// environmentOf returns the last environment that a name or a path mentions.
func environmentOf(name string) environment {
	for _, word := range slices.Backward(wordsOf(joinPrefixes.Replace(name))) {
		if e, found := environments[strings.TrimRight(word, "0123456789")]; found {
			return e
		}
	}
	return unmarked
}

// below returns a path without a directory that holds it.
func below(dir, file string) (rest string, isBelow bool) {
	switch dir {
	case file:
		return "", true
	case ".":
		return file, !strings.HasPrefix(file, "../")
	}
	return strings.CutPrefix(file, strings.TrimSuffix(dir, "/")+"/")
}
