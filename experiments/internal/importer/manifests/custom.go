package manifests

import (
	"cmp"
	"maps"
	"slices"

	"go.yaml.in/yaml/v4"
)

// A translator fills in an object of which only the kind and metadata are known. It may return further ones.
// What it cannot read counts as not given.
type translator func(n *yaml.Node, o *object) (more []*object)

type groupKind struct{ group, kind string }

// translators are for the kinds that do not fit the fields of an object.
var translators = map[groupKind]translator{
	{"v1", "Node"}:                            readNode,
	{"v1", "PersistentVolumeClaim"}:           readClaim,
	{"v1", "PersistentVolume"}:                readClaim,
	{"bitnami.com", "SealedSecret"}:           readSecretSource,
	{"external-secrets.io", "ExternalSecret"}: readSecretSource,
	{"serving.knative.dev", "Service"}:        readKnative,
	{"apps.openshift.io", "DeploymentConfig"}: readDeploymentConfig,
	{"v1", "DeploymentConfig"}:                readDeploymentConfig,
	{"route.openshift.io", "Route"}:           readRoute,
	{"v1", "Route"}:                           readRoute,

	{"postgresql.cnpg.io", "Cluster"}:                        readCloudNativePG,
	{"postgresql.cnpg.io", "Pooler"}:                         readPooler,
	{"acid.zalan.do", "postgresql"}:                          readZalando,
	{"postgres-operator.crunchydata.com", "PostgresCluster"}: readCrunchy,
	{"kafka.strimzi.io", "Kafka"}:                            readKafka,
	{"kafka.strimzi.io", "KafkaNodePool"}:                    readKafkaNodePool,
	{"kafka.strimzi.io", "KafkaTopic"}:                       readKafkaTopic,
	{"rabbitmq.com", "RabbitmqCluster"}:                      readRabbitMQ,
	{"mongodbcommunity.mongodb.com", "MongoDBCommunity"}:     readMongoDB,
	{"databases.spotahome.com", "RedisFailover"}:             readRedisFailover,
	{"redis.redis.opstreelabs.in", "Redis"}:                  readOpsTreeRedis,
	{"redis.redis.opstreelabs.in", "RedisReplication"}:       readOpsTreeRedis,
}

// other reads an object whose kind is not among kinds. It never fails.
func (r *reader) other(n *yaml.Node, k groupKind) {
	o := &object{Kind: k.kind, Metadata: partsOf[struct{ Metadata metadata }](n).Metadata}
	if !objectName.MatchString(o.Metadata.Namespace) {
		o.Metadata.Namespace = ""
	}
	if translate := translators[k]; translate != nil && objectName.MatchString(o.Metadata.Name) {
		r.objects = append(append(r.objects, o), translate(n, o)...)
		return
	}
	r.unread = append(r.unread, k.String())
	if k.kind == "Job" && objectName.MatchString(o.Metadata.Name) { // it is no workload, but may migrate a store
		o.Spec.Controller = specOf[controllerSpec](n)
		r.objects = append(r.objects, o)
	}
	if k.mayServe(n) && o.Metadata.OwnerReferences == nil {
		r.objects = append(r.objects, unreadServer(k, o.Metadata.Name))
	}
}

func specOf[T any](n *yaml.Node) T { return partsOf[struct{ Spec T }](n).Spec }

func readNode(n *yaml.Node, o *object) []*object {
	labels := map[string]string{hostLabel: o.Metadata.Name}
	maps.Copy(labels, o.Metadata.Labels)
	o.Metadata.Labels, o.Taints = labels, specOf[struct{ Taints []taint }](n).Taints
	return nil
}

func readClaim(n *yaml.Node, o *object) []*object {
	o.AccessModes = specOf[struct{ AccessModes []string }](n).AccessModes
	o.Storage = specOf[storage](n)
	return nil
}

const knativeService = "KnativeService"

// readKnative takes the fewest pods that the Service has under load.
func readKnative(n *yaml.Node, o *object) []*object {
	o.Kind, o.Spec.Controller = knativeService, specOf[controllerSpec](n)
	least := count(1)
	for _, key := range []string{"autoscaling.knative.dev/min-scale", "autoscaling.knative.dev/minscale"} {
		if scale, has := o.podMetadata().Annotations.Others[key]; has {
			least = max(least, partsOf[count](&scale))
		}
	}
	labels := o.Metadata.Labels
	visibility := cmp.Or(labels["networking.knative.dev/visibility"], labels["serving.knative.dev/visibility"])
	o.Spec.Controller.Replicas = &least
	o.Operated = &operated{Services: o.suffixed(""), Label: "serving.knative.dev/service", Exposed: visibility != "cluster-local",
		Note: "Knative's autoscaler, cold starts and revisions are not read"}
	return nil
}

func readDeploymentConfig(n *yaml.Node, o *object) []*object {
	spec := specOf[struct {
		Selector *selector
		Strategy struct{ RollingParams *rollingUpdate }
		Triggers []struct {
			ImageChangeParams struct {
				ContainerNames []string
				From           reference
			}
		}
	}](n)
	o.Spec.Controller, o.Spec.Selector = specOf[controllerSpec](n), spec.Selector
	o.Spec.Controller.Strategy.RollingUpdate = spec.Strategy.RollingParams
	for _, trigger := range spec.Triggers { // the template often leaves the image blank
		for i, c := range o.pod().Containers {
			if change := trigger.ImageChangeParams; slices.Contains(change.ContainerNames, c.Name) {
				o.pod().Containers[i].Image = change.From.Name
			}
		}
	}
	return nil
}

func readRoute(n *yaml.Node, o *object) []*object {
	spec := specOf[struct {
		To                reference
		AlternateBackends []reference
	}](n)
	o.Spec.Routes.Rules = []routeRule{{BackendRefs: append(spec.AlternateBackends, spec.To)}}
	return nil
}
