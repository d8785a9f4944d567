package appconfig

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"nines/experiments/internal/importer/environments"
	"nines/experiments/internal/importer/workload"
	"nines/experiments/internal/platform/untrusted"
	"nines/sim/words"
)

// Ask gives the workloads a missing call for each store that only the files have. The environment "" is production.
func Ask(files []File, workloads []workload.Workload, environment string) {
	if len(files) == 0 {
		return
	}
	known, byDir := hostsOf(workloads), map[string][]File{}
	for _, f := range files {
		if !slices.ContainsFunc(f.Dirs, func(dir string) bool { return isOfOther(dir, environment) }) {
			byDir[path.Dir(f.Path)] = append(byDir[path.Dir(f.Path)], f)
		}
	}
	services, asked := servicesOf(workloads), questions{}
	for _, dir := range slices.Sorted(maps.Keys(byDir)) {
		owners := ownersOf(byDir[dir][0], services)
		if owners == nil {
			continue
		}
		var all []section
		for _, f := range byDir[dir] {
			all = append(all, f.sections()...)
		}
		for _, s := range effective(all, deployed(owners...), environment) {
			for _, store := range known.lacking(s.settings) {
				asked.add(owners[0], s.file, store)
			}
		}
	}
}

// questions has the hosts that were asked about under each name.
type questions map[string][][sha256.Size]byte

// add numbers further stores of one kind, so that one answer does not hide them.
func (q questions) add(w *workload.Workload, file string, store workload.OutsideStore) {
	name := w.Name + "-config-" + store.Product
	q[name] = words.Once(q[name], store.Host)
	if i := slices.Index(q[name], store.Host); i > 0 {
		name = fmt.Sprintf("%s-%d", name, i+1)
	}
	why := fmt.Sprintf("the file %s has the address of a store that the scenario lacks, of the kind %s", untrusted.Path(file), store.Product)
	w.Miss(workload.MissingCall{Name: name, Kind: store.Product, Why: why})
}

var testProject = regexp.MustCompile(`([._-]t|T)ests?$`)

// isOfOther tells that a directory is for tests or another environment.
func isOfOther(dir, environment string) bool {
	stage := environments.OfWord(strings.ToLower(dir))
	isOtherStage := stage != environments.Unmarked && stage != cmp.Or(environments.Of(environment), environments.Production)
	return isOtherStage || testProject.MatchString(dir)
}

// servicesOf returns the workloads that may read such files, the likeliest first.
func servicesOf(workloads []workload.Workload) []*workload.Workload {
	var withProfile, servers, others []*workload.Workload
	for i := range workloads {
		switch w := &workloads[i]; {
		case w.Product != "" || w.Role.IsAuxiliary() || w.Role == workload.Scheduler:
		case !w.IsApplication() || w.Role != workload.Server:
			others = append(others, w)
		case deployed(w).profiles() != nil:
			withProfile = append(withProfile, w)
		default:
			servers = append(servers, w)
		}
	}
	return slices.Concat(withProfile, servers, others)
}

// layoutNames are those of directories within one application.
var layoutNames = []string{"src", "main", "resources", "config"}

// ownersOf returns the services after which the nearest directory is named, or else all.
func ownersOf(f File, services []*workload.Workload) (owners []*workload.Workload) {
	for _, dir := range slices.Backward(f.Dirs) {
		if slices.Contains(layoutNames, dir) {
			continue
		}
		wanted := subject(dir)
		for _, w := range services {
			image, _, _ := strings.Cut(path.Base(strings.TrimSuffix(w.Image, "/Dockerfile")), ":")
			if wanted == subject(environments.StemOf(*w)) || wanted == subject(image) {
				owners = append(owners, w)
			}
		}
		if owners != nil {
			return owners
		}
	}
	return services
}

// subject gives Orders.API, OrderService and orders one spelling.
func subject(name string) string {
	return strings.TrimSuffix(strings.TrimSuffix(keyOf(cmp.Or(workload.Subject(name), name)), "service"), "s")
}

// hosts are those that the scenario accounts for, and those of a developer's own machine.
type hosts map[string]bool

func hostsOf(workloads []workload.Workload) hosts {
	known := hosts{"host.docker.internal": true}
	for _, w := range workloads {
		if w.Role.IsAuxiliary() {
			continue
		}
		for _, name := range append([]string{w.Name}, w.Aliases...) {
			known[name], known[name+"."+w.Namespace] = true, true
		}
		new(workload.Workload).Follow(w.Settings, func(a workload.Address) ([]*workload.Workload, string) {
			known[a.Host] = true
			return nil, ""
		})
	}
	return known
}

// clusterHost has the Service and the namespace as its groups.
var clusterHost = regexp.MustCompile(`^(?:[\w-]+-\d+\.)?([\w-]+)(?:\.([\w-]+)(?:\.svc(?:\..*)?)?)?$`)

func (h hosts) has(host string) bool {
	m := clusterHost.FindStringSubmatch(host)
	return h[host] || m != nil && (h[m[1]+"."+m[2]] || h[m[1]+"."] || m[2] == "" && h[m[1]])
}

// lacking returns the stores at other hosts.
func (h hosts) lacking(settings []workload.Setting) []workload.OutsideStore {
	isHost := map[string]bool{}
	for _, s := range settings {
		if host := strings.ToLower(s.Value); strings.HasSuffix(keyOf(s.Name), "host") && !slices.Contains(noHosts, host) {
			isHost[host] = true
		}
	}
	var probe workload.Workload
	probe.Follow(settings, func(a workload.Address) ([]*workload.Workload, string) {
		if a.IsLocal() || h.has(a.Host) {
			return []*workload.Workload{&probe}, ""
		}
		if !strings.Contains(a.Host, ".") && (a.Port != "" || isHost[a.Host]) {
			return nil, a.Host + ".internal" // without a domain, Follow would take it for no outside store
		}
		return nil, ""
	})
	return probe.Outside
}

var noHosts = []string{"true", "false", "none", "null"}
