package appconfig

import (
	"regexp"
	"slices"
	"strings"

	"nines/experiments/internal/importer/workload"
	"nines/sim/words"
)

// This file resolves hosts. Workload.Follow calls a resolver for each address in some settings, and collects
// unresolved stores in Outside. An address IsOfBackend if it seems to belong to an API or store. Auxiliary roles are
// load generators, jobs, admin tools and telemetry.

// hosts maps each host name that needs no question to the workloads with that name. The value is nil for the
// developer's machine, and for external hosts that the deployment already mentions.
type hosts map[string][]*workload.Workload

// hostsOf collects the names and aliases of the workloads, and every host in their deployed settings.
func hostsOf(workloads []workload.Workload) hosts {
	known := hosts{"host.docker.internal": nil}
	for i := range workloads {
		w := &workloads[i]
		if w.Role.IsAuxiliary() {
			continue
		}
		for _, name := range append([]string{w.Name}, w.Aliases...) {
			for _, host := range []string{name, name + "." + w.Namespace} {
				known[host] = words.Once(known[host], w)
			}
		}
		// Follow is used here only to enumerate the addresses in the settings.
		new(workload.Workload).Follow(w.Settings, func(a workload.Address) ([]*workload.Workload, string) {
			if _, has := known[a.Host]; !has {
				known[a.Host] = nil
			}
			return nil, ""
		})
	}
	return known
}

// lookUp finds a host as SERVICE.NAMESPACE, then as a service without a namespace, and then literally. A leading pod
// name, as in db-0.db, is dropped.
func (h hosts) lookUp(host string) (found []*workload.Workload, isKnown bool) {
	service, namespace := workload.SplitHost(workload.WithoutPod(host))
	if service == "" {
		service, namespace = workload.SplitHost(host)
	}
	spellings := []string{host}
	if service != "" {
		spellings = []string{strings.TrimSuffix(service+"."+namespace, "."), service + ".", host}
	}
	for _, spelling := range spellings {
		if found, isKnown = h[spelling]; isKnown {
			break
		}
	}
	return found, isKnown
}

// hostSetting matches a host without a domain, as a whole value or within a connection string.
var hostSetting = regexp.MustCompile(`(?:host|[=;] *(?:server|data\s+source))=([a-z][\w-]*)(?:$|[,;\\])`)

var noHosts = []string{"true", "false", "none", "null"}

// follow returns the known workloads that the settings call, and the stores at unknown hosts.
func (h hosts) follow(settings []workload.Setting) (callees []*workload.Workload, lacking []workload.OutsideStore) {
	isHost := map[string]bool{}
	for _, s := range settings {
		for _, m := range hostSetting.FindAllStringSubmatch(strings.ToLower(s.Name+"="+s.Value), -1) {
			isHost[m[1]] = !slices.Contains(noHosts, m[1])
		}
	}
	var probe workload.Workload // a throwaway caller, in which Follow collects the stores
	probe.Follow(settings, func(a workload.Address) ([]*workload.Workload, string) {
		found, isKnown := h.lookUp(a.Host)
		if len(found) == 1 && a.IsOfBackend() {
			callees = append(callees, found...)
		}
		if a.IsLocal() || isKnown {
			return []*workload.Workload{&probe}, "" // a call to itself, which Follow ignores
		}
		isBareHost := !strings.Contains(a.Host, ".") && (a.Port != "" || isHost[a.Host])
		if isBareHost {
			return nil, a.Host + ".internal" // the added domain lets Follow accept it as an external store
		}
		return nil, ""
	})
	return callees, probe.Outside
}
