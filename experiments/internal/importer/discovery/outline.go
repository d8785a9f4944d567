package discovery

import (
	"cmp"
	"path"
	"regexp"
	"slices"

	"go.yaml.in/yaml/v4"
)

// outline holds the fields of a Compose file that show how it relates to other Compose files.
type outline struct {
	Include  yaml.Node
	Services map[string]struct {
		Image, Build, Extends, Environment, Command yaml.Node
		EnvFile                                     yaml.Node `yaml:"env_file"`
		DependsOn                                   yaml.Node `yaml:"depends_on"`
	}
	Networks map[string]struct {
		Name     string
		External yaml.Node
	}
}

func (s *survey) outline(f *File) outline {
	o, known := s.outlines[f]
	if !known {
		o, _ = decode[outline](f.Text) // package compose says what is wrong with it
		s.outlines[f] = o
	}
	return o
}

// references returns a superset of the paths that the file includes or extends: every scalar under those keys.
func (o outline) references(dir string) []string {
	all := scalars(o.Include)
	for _, service := range o.Services {
		all = append(all, scalars(service.Extends)...)
	}
	for i, name := range all {
		all[i] = path.Join(dir, name)
	}
	return all
}

// canRunAlone reports whether the file can run alone: every service has an image, a build or an extends key, or may
// get one from an include.
func (o outline) canRunAlone() bool {
	for _, service := range o.Services {
		lacksImage := service.Image.IsZero() && service.Build.IsZero() && service.Extends.IsZero()
		if lacksImage {
			return !o.Include.IsZero()
		}
	}
	return true
}

// hostPattern matches a word where an address has its host, and not its scheme.
var hostPattern = regexp.MustCompile(`(?:^|//|[@=, ])([\w.-]+)(?:$|:\d|/)`)

// isOverrideOf reports whether the file is an override of base. It is if it cannot run alone, if it refers to a service
// that only base defines, or if it has fewer services and no connections between them.
func (o outline) isOverrideOf(base outline) bool {
	isConnected := false
	for _, service := range o.Services {
		values := slices.Concat(scalars(service.DependsOn), scalars(service.Environment), scalars(service.Command))
		for _, value := range values {
			if o.lacksHost(value, base) {
				return true
			}
			isConnected = isConnected || looksLikeAddress.MatchString(value)
		}
		isConnected = isConnected || !service.DependsOn.IsZero() || !service.EnvFile.IsZero()
	}
	isFragment := !isConnected && len(o.Services) < len(base.Services)
	return !o.canRunAlone() || isFragment
}

var looksLikeAddress = regexp.MustCompile(`://|_(HOST|URL|URI|ADDR)\b`)

// lacksHost reports whether a value refers to a service that base defines and o does not.
func (o outline) lacksHost(value string, base outline) bool {
	return slices.ContainsFunc(hostPattern.FindAllStringSubmatch(value, -1), func(match []string) bool {
		return base.defines(match[1]) && !o.defines(match[1])
	})
}

func (o outline) defines(service string) bool {
	_, found := o.Services[service]
	return found
}

// sharedNetworks returns the names by which other projects can join its networks.
func (o outline) sharedNetworks() (names []string) {
	for key, network := range o.Networks {
		if network.Name != "" || network.External.Value == "true" {
			names = append(names, cmp.Or(network.Name, key))
		}
	}
	return names
}
