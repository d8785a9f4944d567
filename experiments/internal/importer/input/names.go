package input

import (
	"path"
	"slices"
	"strings"

	"nines/experiments/internal/importer/discovery"
	"nines/experiments/internal/platform/untrusted"
	"nines/sim/words"
)

// tier ranks directory entries by how likely they are to describe the system. A tier is searched only if the
// earlier tiers yielded nothing.
type tier int

const (
	likely   tier = iota
	aside         // tests, examples, documentation and backups
	unlikely      // code, pictures and other projects
	outside       // targets of links that leave the given paths
	tiers         // the number of tiers
)

func setOf(names string) map[string]bool {
	set := map[string]bool{}
	for name := range strings.FieldsSeq(names) {
		set[name] = true
	}
	return set
}

var (
	yamlExtensions = setOf(".yaml .yml")
	// dataExtensions are the extensions of files whose parse errors are reported. Other files, such as a README, may
	// only quote manifests.
	dataExtensions     = setOf(".json .jsonl .ndjson .yaml .yml .gz")
	templateExtensions = setOf(".j2 .jinja .jinja2 .tpl .tmpl .template .gotmpl .tftpl .erb .in .envsubst")
	backupExtensions   = setOf(".bak .orig .old .example .sample .dist .disabled .yaml~ .yml~")
	otherExtensions    = setOf(`.go .c .h .cc .cpp .hpp .cs .java .kt .scala .rs .swift .m .py .rb .php .pl .lua .ex .exs .dart
		.js .mjs .cjs .jsx .ts .tsx .vue .svelte .map .css .scss .less .html .xml .sh .ps1 .bat .sql .proto .tf .toml .csv
		.md .mdx .rst .adoc .po .lock .sum .snap .patch .diff .ipynb
		.png .jpg .jpeg .gif .svg .ico .webp .pdf .mp3 .mp4 .woff .woff2 .ttf .o .a .so .dll .exe .class .jar .pyc .wasm .zip .tgz`)
	vendorNames = setOf("node_modules third_party third-party bower_components site-packages venv __pycache__")
)

func extension(file string) string { return strings.ToLower(path.Ext(file)) }

// tierOf ranks a path by its name. Below a directory such as services or k8s, "vendor" may be a service and not
// vendored code.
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
	switch last := extension(name); {
	case otherExtensions[last]:
		return unlikely
	case backupExtensions[last] || backupExtensions[extension(strings.TrimSuffix(name, last))]:
		return aside
	}
	return likely
}

// hiddenDeployments are the hidden directories that are searched.
var hiddenDeployments = setOf(".k8s .kubernetes .deploy .helm")

func isHidden(name string) bool { return strings.HasPrefix(name, ".") && !hiddenDeployments[name] }

// suggestsSystem reports whether an entry's name suggests that it holds a part of the system.
func suggestsSystem(file string) bool {
	isInDeployment := discovery.IsForDeployment(path.Base(file)) || discovery.IsForDeployment(path.Base(path.Dir(file)))
	return yamlExtensions[extension(file)] || isInDeployment && extension(file) == ""
}

// namedMax is the number of paths or names that a sentence spells out. The rest are counted.
const namedMax = 5

// quotedNames lists the names of workloads for a sentence, in quotes.
func quotedNames(names []string) string { return words.Some(words.Quoted(names), namedMax) }

// pathList lists paths for a sentence, made safe to print.
func pathList(paths []string) string {
	paths = slices.Clone(paths)
	for i := range min(len(paths), namedMax+1) {
		paths[i] = untrusted.Path(paths[i])
	}
	return words.Some(paths, namedMax)
}
