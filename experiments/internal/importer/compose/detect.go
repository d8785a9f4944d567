package compose

import (
	"bytes"
	"iter"
	"maps"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"nines/experiments/internal/importer/yamltree"
)

var (
	topKeys = strings.Fields("version name include services jobs networks volumes configs secrets models")
	// legacyKeys are the service keys of Compose file format 1, which has its services at the top level.
	legacyKeys = strings.Fields(`build cap_add cap_drop command container_name cpu_quota cpu_shares cpuset devices dns dns_search
		dockerfile domainname entrypoint env_file environment expose extends external_links extra_hosts hostname image ipc labels
		links log_driver log_opt mem_limit memswap_limit net pid ports privileged read_only restart security_opt shm_size
		stdin_open stop_signal tty ulimits user volume_driver volumes volumes_from working_dir <<`)
	serviceKeys = slices.Concat(legacyKeys, strings.Fields(`configs cpus depends_on deploy develop healthcheck init logging
		network_mode networks platform profiles pull_policy scale secrets stop_grace_period sysctls tmpfs`))

	// Each pattern matches block style, and flow style or JSON.
	servicesKey = regexp.MustCompile(`(?m)^services:[ \t\r]*(#.*)?$|(^|[{,]\s*)"?services"?:\s*\{\s*["'\w]`)
	imageKey    = regexp.MustCompile(`(?m)(^[ \t\x{a0}]+|[{,]\s*"?)(image|build)"?:`)

	sectionLine = regexp.MustCompile(`(?m)^(services|networks|volumes|configs|secrets):`)
)

// Is reports whether a text is a Compose file or an override file. It also accepts invalid YAML that looks like
// one, so that Load can report the line of the error.
func Is(text []byte) bool {
	mentions := func(word string) bool { return bytes.Contains(text, []byte(word)) }
	if !slices.ContainsFunc([]string{"services", "include", "image:", "build:"}, mentions) {
		return false
	}
	if len(text) > yamltree.BytesMax {
		return resembles(text)
	}
	for root, problem := range yamltree.Documents(text) {
		if problem != nil {
			return resembles(text)
		}
		if len(root.Content) == 1 && root.Content[0].ShortTag() != "!!null" {
			return isCurrent(root.Content[0]) || isLegacy(root.Content[0])
		}
	}
	return false
}

// MayOverride reports whether a text has only the top-level keys of a Compose file. That holds for an override that
// sets just networks or volumes, but is too little to recognize a file without another sign.
func MayOverride(text []byte) (hasKeys bool) {
	if len(text) > yamltree.BytesMax {
		return false
	}
	for root, problem := range yamltree.Documents(text) {
		if problem != nil { // as in Is, so that Load can report the line
			return sectionLine.Match(text)
		}
		for _, top := range root.Content {
			isEmpty := top.ShortTag() == "!!null"
			if !isEmpty && !hasOnlyTopKeys(top) {
				return false
			}
			hasKeys = hasKeys || len(top.Content) > 0
		}
	}
	return hasKeys
}

// hasOnlyTopKeys reports whether a node is a mapping without keys that Compose does not know. Old files keep their
// anchors under any key.
func hasOnlyTopKeys(top *yaml.Node) bool {
	for key, value := range entries(top) {
		if !slices.Contains(topKeys, key) && value.Anchor == "" {
			return false
		}
	}
	return top.Kind == yaml.MappingNode
}

// resembles recognizes a Compose file without parsing it.
func resembles(text []byte) bool { return servicesKey.Match(text) && imageKey.Match(text) }

// entries yields the entries of a mapping, skipping "x-" extension keys. It yields nothing for other nodes.
func entries(n *yaml.Node) iter.Seq2[string, *yaml.Node] {
	return func(yield func(string, *yaml.Node) bool) {
		for i := 0; n.Kind == yaml.MappingNode && i < len(n.Content); i += 2 {
			if key := n.Content[i].Value; !strings.HasPrefix(key, "x-") && !yield(key, n.Content[i+1]) {
				return
			}
		}
	}
}

// isCurrent recognizes the current Compose format. It rejects unknown top-level keys, because CI pipelines and
// Helm values also have services with images.
func isCurrent(top *yaml.Node) (found bool) {
	for key, value := range entries(top) {
		switch key {
		case "services":
			found = found || slices.ContainsFunc(value.Content, isService) && value.Kind == yaml.MappingNode
		case "include":
			found = found || slices.ContainsFunc(value.Content, isInclude) && value.Kind == yaml.SequenceNode
		}
	}
	return found && hasOnlyTopKeys(top)
}

func isService(n *yaml.Node) bool {
	for key := range entries(n) {
		if slices.Contains(serviceKeys, key) {
			return true
		}
	}
	return n.Tag == "!reset" // with which an override file removes a service
}

func isInclude(n *yaml.Node) bool {
	return maps.Collect(entries(n))["path"] != nil || strings.HasSuffix(n.Value, ".yaml") || strings.HasSuffix(n.Value, ".yml")
}

// isLegacy recognizes Compose file format 1. It requires links or ports, because little else distinguishes that
// format from a Helm chart's values.
func isLegacy(top *yaml.Node) (connected bool) {
	for name, service := range entries(top) {
		runs := false
		for key, value := range entries(service) {
			if !slices.Contains(legacyKeys, key) {
				return false
			}
			inherits := key == "extends" || key == "<<"
			namesImage := (key == "image" || key == "build") && value.Kind == yaml.ScalarNode
			connects := (key == "links" || key == "ports") && value.Kind == yaml.SequenceNode
			runs = runs || inherits || namesImage
			connected = connected || connects
		}
		if !runs || name == "services" {
			return false
		}
	}
	return connected
}
