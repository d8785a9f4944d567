package manifests

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"nines/experiments/internal/importer/workload"
)

// findCalls looks for addresses in all that the containers are given.
func (c *cluster) findCalls() {
	for _, s := range c.systems {
		s.identify()
	}
	for _, s := range c.systems {
		for _, o := range s.members {
			s.Follow(s.settings(o.pod()), s.reach)
			s.followInit(o.pod())
			s.missInjected(o)
		}
		s.Follow(s.gatekeepers, s.reach)
	}
	for _, s := range c.systems {
		s.missNamesakes()
	}
	workload.Conclude(c.workloads())
}

func (c *cluster) workloads() (all []*workload.Workload) {
	for _, s := range c.systems {
		all = append(all, &s.Workload)
	}
	return all
}

// followInit finds what init containers wait for, or migrate.
func (s *system) followInit(pod *podSpec) {
	job := workload.Workload{Program: workload.Program{Role: workload.Job}}
	for _, c := range pod.InitContainers {
		job.Follow(s.variables(&c), s.reach)
	}
	s.DependsOn = append(s.DependsOn, job.Calls...)
	s.Outside = append(s.Outside, job.Outside...)
	if len(s.Calls)+len(s.DependsOn)+len(s.Outside) == 0 { // or else it is probably about one of these
		for _, call := range job.MissingCalls {
			s.Miss(call)
		}
	}
}

// identify adds the signs that only the whole system has, such as the name of its Deployment.
func (s *system) identify() {
	main := s.lead().main().signs()
	for _, service := range s.services {
		for _, port := range service.Spec.Service.Ports {
			if len(s.lead().main().Ports) == 0 {
				main.Ports = append(main.Ports, strconv.Itoa(int(cmp.Or(port.TargetPort, port.Port))))
			}
		}
	}
	if s.Program = workload.Identify(main); s.Product == "" && s.Role == workload.Server {
		main.Name = s.Name
		s.Program = workload.Identify(main)
	}
	s.Image = main.Image
	s.Failover = s.Failover || main.Elects(s.Product)
	for _, o := range s.members {
		if slices.ContainsFunc(o.pod().Containers, func(c container) bool { return workload.Identify(c.signs()).Role == workload.Sentinel }) {
			s.Sentinels += int64(o.replicas())
		}
	}
}

// settings returns the variables, arguments and files of pods, and records the sources that are out of sight.
func (s *system) settings(pod *podSpec) (all []workload.Setting) {
	for _, c := range pod.Containers {
		if c.Name == "istio-proxy" || c.observes() {
			continue
		}
		for _, e := range c.Env {
			s.callStoreOf(e.ValueFrom.SecretKeyRef.Name)
		}
		own := s.variables(&c)
		all = append(all, own...)
		for _, from := range c.EnvFrom {
			for _, v := range slices.Concat(s.configMap(from.ConfigMapRef.Name), s.secret(from.SecretRef.Name)) {
				v.Name = strings.ToLower(from.Prefix) + v.Name
				if isOverridden := slices.ContainsFunc(own, func(o workload.Setting) bool { return o.Name == v.Name }); !isOverridden {
					all = append(all, v)
				}
			}
		}
	}
	if s.cluster.find("ConfigMap", s.Namespace, s.Name) != nil { // Spring Cloud reads it through the API
		all = append(all, slices.DeleteFunc(s.configMap(s.Name), func(v workload.Setting) bool { return !strings.HasPrefix(v.Name, "application") })...)
	}
	for _, v := range pod.Volumes {
		all = append(all, s.configMap(v.ConfigMap.Name)...)
		all = append(all, s.mountedSecret(v.Secret.Value.SecretName)...)
		for _, source := range v.Projected.Sources {
			all = slices.Concat(all, s.configMap(source.ConfigMap.Name), s.mountedSecret(source.Secret.Value.Name))
		}
	}
	return all
}

// certificates matches the names of ConfigMaps and Secrets that hold no settings, such as kube-root-ca.crt.
var certificates = regexp.MustCompile(`(^|[-.])(ca|certs?|crt|tls|ssl|keystore|truststore|signing)($|[-.])`)

// configMap returns the data of one, with the variables of the main container expanded.
func (s *system) configMap(name string) (all []workload.Setting) {
	m := s.cluster.find("ConfigMap", s.Namespace, name)
	if m == nil {
		s.missSource("ConfigMap", name)
		return nil
	}
	env := s.environment(s.lead().main())
	for _, key := range slices.Sorted(maps.Keys(m.Data)) {
		all = append(all, workload.Setting{Name: key, Value: env.expand(m.Data[key])})
	}
	return all
}

// secret returns the names of a Secret's keys. Their values are never read.
func (s *system) secret(name string) (all []workload.Setting) {
	if s.callStoreOf(name) {
		return nil
	}
	secret := s.cluster.find("Secret", s.Namespace, name)
	if secret == nil {
		s.missSource("Secret", name)
		return nil
	}
	for _, key := range secret.SecretKeys {
		all = append(all, workload.Setting{Name: key, Value: workload.Unknown})
	}
	return all
}

// configuration matches the keys of a Secret that hold more than credentials.
var configuration = regexp.MustCompile(`conf|settings|(^|[-.])env$|\.(ya?ml|toml|ini|properties)$`)

// mountedSecret is secret for a volume, where a key may be a whole file of settings.
func (s *system) mountedSecret(name string) []workload.Setting {
	files := s.secret(name)
	if slices.ContainsFunc(files, func(f workload.Setting) bool { return configuration.MatchString(f.Name) }) {
		s.Miss(workload.MissingCall{Name: "Secret-" + name, Why: "the Secret " + name + " has a file of settings, and Secrets are not read"})
	}
	return files
}

func (s *system) missSource(kind, name string) {
	if name != "" && !certificates.MatchString(name) {
		s.Miss(workload.MissingCall{Name: kind + "-" + name, Why: "the " + kind + " " + name + " is not in the files, and may hold addresses"})
	}
}

// callStoreOf adds the call to an operator's store whose credentials are in a Secret, and tells whether there is one.
func (s *system) callStoreOf(secret string) bool {
	store := s.cluster.storeOfSecret(s.Namespace, secret)
	if store != nil {
		s.Call(&store.Workload)
		s.mention(store, s.Namespace)
	}
	return store != nil
}
