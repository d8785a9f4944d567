package manifests

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"

	"nines/experiments/internal/importer/workload"
)

var helper = regexp.MustCompile(`sidecar|proxy$|exporter|envoy|-agent$|reloader|^daprd$|^metrics$|sentinel`)

// pod returns what the pods of an object are made from.
func (o *object) pod() *podSpec {
	if o.Kind == "Pod" {
		return &o.Spec.Pod
	}
	return &o.Spec.Controller.Template.Spec
}

func (o *object) podMetadata() *metadata {
	if o.Kind == "Pod" {
		return &o.Metadata
	}
	return &o.Spec.Controller.Template.Metadata
}

func (o *object) labels() map[string]string { return o.podMetadata().Labels }

// role is the same for all versions of one program.
func (o *object) role() string {
	labels := o.labels()
	return cmp.Or(o.main().product(), labels["app"]+" "+labels["app.kubernetes.io/name"]+" "+labels["app.kubernetes.io/component"])
}

// replicas guesses three nodes for a DaemonSet, unless it was exported from a cluster.
func (o *object) replicas() count {
	if o.Kind == "DaemonSet" {
		return cmp.Or(o.Status.DesiredNumberScheduled, 3)
	}
	return given(o.Spec.Controller.Replicas, 1)
}

// main returns the container that serves the requests.
func (o *object) main() *container {
	all := o.pod().Containers
	return &all[max(0, cmp.Or(
		1+slices.IndexFunc(all, func(c container) bool { return c.Name == o.podMetadata().Annotations.Container }),
		1+slices.IndexFunc(all, func(c container) bool { return c.Name == o.Metadata.Name }),
		1+slices.IndexFunc(all, func(c container) bool { return !helper.MatchString(c.Name) && !c.observes() }),
	)-1)]
}

func (c *container) signs() workload.Container {
	signs := workload.Container{Name: c.Name, Image: c.Image, Command: slices.Concat(c.Command, c.Args)}
	for _, e := range c.Env {
		signs.Settings = append(signs.Settings, workload.Setting{Name: e.Name, Value: e.Value})
	}
	for _, port := range c.Ports {
		signs.Ports = append(signs.Ports, strconv.Itoa(int(port.ContainerPort)))
	}
	for _, mount := range c.VolumeMounts {
		signs.Volumes = append(signs.Volumes, mount.MountPath)
	}
	if p := cmp.Or(c.LivenessProbe, c.ReadinessProbe); p != nil && p.Action.Exec != nil {
		signs.Probe = p.Action.Exec.Command
	}
	return signs
}

func (c *container) product() string { return workload.Identify(c.signs()).Product }

func (c *container) observes() bool { return workload.RoleOf(c.Image) == workload.Telemetry }
