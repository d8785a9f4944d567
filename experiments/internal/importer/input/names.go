package input

import (
	"path"
	"slices"
	"strings"

	"nines/experiments/internal/importer/discovery"
	"nines/experiments/internal/platform/untrusted"
	"nines/sim/words"
)

// tier says how likely an entry of a directory describes the system. One is searched only if those before it gave nothing.
type tier int

const (
	likely   tier = iota
	aside         // tests, examples, documentation and backups
	unlikely      // code, pictures and other projects
	outside       // what links lead to beyond the given paths
	tiers
)

func setOf(names string) map[string]bool {
	set := map[string]bool{}
	for name := range strings.FieldsSeq(names) {
		set[name] = true
	}
	return set
}

var (
	yamlEndings = setOf(".yaml .yml")
	// dataEndings are those of files whose damage is reported. Others, such as a README, may only quote manifests.
	dataEndings     = setOf(".json .jsonl .ndjson .yaml .yml .gz")
	templateEndings = setOf(".j2 .jinja .jinja2 .tpl .tmpl .template .gotmpl .tftpl .erb .in .envsubst")
	backupEndings   = setOf(".bak .orig .old .example .sample .dist .disabled .yaml~ .yml~")
	otherEndings    = setOf(`.go .c .h .cc .cpp .hpp .cs .java .kt .scala .rs .swift .m .py .rb .php .pl .lua .ex .exs .dart
		.js .mjs .cjs .jsx .ts .tsx .vue .svelte .map .css .scss .less .html .xml .sh .ps1 .bat .sql .proto .tf .toml .csv
		.md .mdx .rst .adoc .po .lock .sum .snap .patch .diff .ipynb
		.png .jpg .jpeg .gif .svg .ico .webp .pdf .mp3 .mp4 .woff .woff2 .ttf .o .a .so .dll .exe .class .jar .pyc .wasm .zip .tgz`)
	vendorNames = setOf("node_modules third_party third-party bower_components site-packages venv __pycache__")
)

func ending(file string) string { return strings.ToLower(path.Ext(file)) }

func tierOf(file string, isDir bool) tier {
	if !isDir {
		return tierOfFile(path.Base(file))
	}
	switch {
	case vendorNames[path.Base(file)], path.Base(file) == "vendor" && !discovery.MayBeService(file):
		return unlikely
	case discovery.IsAside(file):
		return aside
	}
	return likely
}

func tierOfFile(name string) tier {
	switch last := ending(name); {
	case otherEndings[last]:
		return unlikely
	case backupEndings[last] || backupEndings[ending(strings.TrimSuffix(name, last))]:
		return aside
	}
	return likely
}

// hiddenDeployments are the hidden directories that are searched.
var hiddenDeployments = setOf(".k8s .kubernetes .deploy .helm")

func isHidden(name string) bool { return strings.HasPrefix(name, ".") && !hiddenDeployments[name] }

// suggestsSystem tells by its name alone that an entry may hold a part of the system.
func suggestsSystem(file string) bool {
	isInDeployment := discovery.IsForDeployment(path.Base(file)) || discovery.IsForDeployment(path.Base(path.Dir(file)))
	return yamlEndings[ending(file)] || isInDeployment && ending(file) == ""
}

// shown names the first of some paths.
func shown(paths []string) string {
	const namedMax = 5
	paths = slices.Clone(paths)
	for i := range min(len(paths), namedMax+1) {
		paths[i] = untrusted.Path(paths[i])
	}
	return words.Some(paths, namedMax)
}
