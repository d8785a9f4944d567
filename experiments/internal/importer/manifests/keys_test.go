package manifests

import (
	"fmt"
	"strings"
	"testing"
)

const (
	half    = "resources: {limits: {cpu: 500m}, requests: {cpu: 100m}}"
	sidecar = "balancer: caller, balance: two-choices-with-replacement, "
)

var (
	web     = served(app{name: "web"})
	limited = app{container: half}.String()
)

func cpuTarget(target string) string {
	return "metrics: [{resource: {name: cpu, target: {" + target + "}}}]"
}

// keyCases give one workload each. Its machines come first, and its policy follows a bar.
var keyCases = []struct{ name, text, want, note string }{
	{"defaults", web, "1 deploy: {}", "without a CPU limit"},
	{"defaults written out", app{spec: "replicas: 1, progressDeadlineSeconds: 600, strategy: {rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}}", pod: "terminationGracePeriodSeconds: 30",
		container: "livenessProbe: {httpGet: {port: 80}, periodSeconds: 10, timeoutSeconds: 1, failureThreshold: 3, successThreshold: 1}"}.String(), "1 deploy: {liveness: {}}", ""},
	{"no replicas", app{spec: "replicas: 0"}.String(), "1 deploy: {}", "0 replicas"},
	{"many replicas", app{spec: "replicas: 5000"}.String(), "1000 deploy: {}", "machines is beyond the range"},
	{"whole cores", app{container: "resources: {limits: {cpu: '1', memory: 1Gi}}"}.String(), "1 cores: 1, deploy: {}", "memory"},
	{"tiny cores", app{container: "resources: {limits: {cpu: 1m}}"}.String(), "1 cores: 0.01, deploy: {}", "cores is beyond"},
	{"request alone", app{container: "resources: {requests: {cpu: 2.5}}"}.String(), "1 cores: 3, deploy: {}", ""},
	{"sidecar first", manifest("Pod", "web", "spec: {containers: [{name: cloud-sql-proxy, resources: {limits: {cpu: 2}}}, {name: app, "+half+"}]}"), "1 cores: 0.5, deploy: {toleration: 1d}", ""},
	{"probes", app{container: "readinessProbe: {grpc: {port: 1}, successThreshold: 2, initialDelaySeconds: 90}, livenessProbe: {tcpSocket: {port: 1}, timeoutSeconds: 3}, " +
		"startupProbe: {exec: {command: [cat, /up]}, failureThreshold: 30, periodSeconds: 2, timeoutSeconds: 2}"}.String(),
		"1 deploy: {readiness: {success-threshold: 2, initial-delay: 90s}, liveness: {probe: tcp}, startup: {period: 2s, timeout: 2s, failure-threshold: 30, probe: connect}}", ""},
	{"rollout", app{spec: "replicas: 4, minReadySeconds: 3, progressDeadlineSeconds: 60, strategy: {rollingUpdate: {maxSurge: 2, maxUnavailable: 0}}"}.String(),
		"4 deploy: {max-surge: 2, max-unavailable: 0, min-ready: 3s, progress-deadline: 1m}", ""},
	{"wide rollout", app{spec: "progressDeadlineSeconds: 2147483647, strategy: {rollingUpdate: {maxSurge: 200%}}"}.String(), "1 deploy: {max-surge: 100%, progress-deadline: 1d}", "max-surge is beyond"},
	{"recreate", app{spec: "strategy: {type: Recreate}"}.String(), "1 deploy: {max-surge: 0, max-unavailable: 100%}", ""},
	{"stateful", app{kind: "StatefulSet", spec: "replicas: 3, minReadySeconds: 600"}.String(), "3 deploy: {max-surge: 0, max-unavailable: 1, min-ready: 10m, progress-deadline: 20m, toleration: 1d}", ""},
	{"daemons", app{kind: "DaemonSet", spec: "updateStrategy: {rollingUpdate: {maxUnavailable: 10%}}"}.String(), "3 deploy: {max-surge: 0, max-unavailable: 10%, toleration: 1d}", ""},
	{"argo", limited + manifest("Rollout", "web", "spec: {replicas: 5, workloadRef: {kind: Deployment, name: web}, strategy: {canary: {maxSurge: 1}}}"), "5 cores: 0.5, deploy: {max-surge: 1}", "deploy.canary"},
	{"sleep", app{pod: "terminationGracePeriodSeconds: 45", container: "lifecycle: {preStop: {exec: {command: [sh, -c, 'sleep 7.5; quit']}}}"}.String(), "1 deploy: {pre-stop: 7.5s, grace: 45s}", ""},
	{"long sleep", app{container: "lifecycle: {preStop: {sleep: {seconds: 30}}}"}.String(), "1 deploy: {pre-stop: 30s, grace: 32s}", "whole grace"},
	{"other hook", app{container: "lifecycle: {preStop: {httpGet: {port: 80}}}"}.String(), "1 deploy: {}", "does not sleep"},
	{"toleration", app{pod: "tolerations: [{key: gpu, operator: Exists}, {key: node.kubernetes.io/unreachable, effect: NoExecute, tolerationSeconds: 20}]"}.String(), "1 deploy: {toleration: 20s}", ""},
	{"budget", web + disruption("maxUnavailable: 0"), "1 deploy: {budget: {max-unavailable: 0}}", ""},
	{"budget share", web + disruption("minAvailable: 80%"), "1 deploy: {budget: {min-available: 80%}}", ""},
	{"budget too high", web + disruption("minAvailable: 2"), "1 deploy: {budget: {min-available: 100%}}", "more pods than the workload has"},
	{"budget of others", app{name: "api"}.String() + disruption("minAvailable: 1"), "1 deploy: {}", "PodDisruptionBudget web: ignored"},

	{"autoscaler v1", limited + autoscaler("minReplicas: 2, maxReplicas: 9, targetCPUUtilizationPercentage: 150"), "2 cores: 0.5, deploy: {}, autoscale: {min: 2, max: 9, target: 150%, request: 20%}", ""},
	{"autoscaler defaults", app{spec: "replicas: 8", container: "resources: {limits: {cpu: 2}}"}.String() + autoscaler("maxReplicas: 4"), "4 cores: 2, deploy: {}, autoscale: 4", ""},
	{"average value", limited + autoscaler("maxReplicas: 4, "+cpuTarget("averageValue: 250m")), "1 cores: 0.5, deploy: {}, autoscale: {max: 4, target: 250%, request: 20%}", ""},
	{"small request", app{container: "resources: {limits: {cpu: 4}, requests: {cpu: 10m}}"}.String() + autoscaler("maxReplicas: 4, "+cpuTarget("averageUtilization: 80")),
		"1 cores: 4, deploy: {}, autoscale: {max: 4, target: 20%, request: 1%}", ""},
	{"by memory", limited + autoscaler("minReplicas: 3, maxReplicas: 4, metrics: [{resource: {name: memory, target: {averageValue: 1Gi}}}]"), "3 cores: 0.5, deploy: {}", "anything but the CPU"},
	{"no request", web + autoscaler("maxReplicas: 4"), "1 deploy: {}", "no CPU request"},
	{"two autoscalers", limited + autoscaler("maxReplicas: 2") + manifest("HorizontalPodAutoscaler", "api", "spec: {scaleTargetRef: {kind: Deployment, name: web}, maxReplicas: 4}"),
		"1 cores: 0.5, deploy: {}, autoscale: {max: 2, request: 20%}", "several autoscalers"},
	{"behavior", limited + autoscaler("maxReplicas: 4, behavior: {scaleDown: {stabilizationWindowSeconds: 60}, scaleUp: {selectPolicy: Min, policies: [{type: Pods, value: 2, periodSeconds: 60}, {type: Percent, value: 50, periodSeconds: 30}]}}"),
		"1 cores: 0.5, deploy: {}, autoscale: {max: 4, request: 20%, behavior: {scale-up: {pods: 2, percent: 50, period: 1m, select: min}, scale-down: 1m}}", "period of the first"},
	{"exported behavior", limited + autoscaler("maxReplicas: 4, behavior: {scaleDown: {selectPolicy: Disabled, stabilizationWindowSeconds: 9}, scaleUp: {selectPolicy: Max, policies: [{type: Pods, value: 4, periodSeconds: 15}, {type: Percent, value: 100, periodSeconds: 15}]}}"),
		"1 cores: 0.5, deploy: {}, autoscale: {max: 4, request: 20%, behavior: {scale-down: {select: disabled}}}", ""},

	{"injected by label", app{labels: "sidecar.istio.io/inject: 'true'"}.String(), "1 " + sidecar + "redispatch: true, deploy: {}", ""},
	{"injected by namespace", web + manifest("Namespace", "shop, labels: {istio-injection: enabled}", ""), "1 " + sidecar + "redispatch: true, deploy: {}", ""},
	{"not injected", app{labels: "sidecar.istio.io/inject: 'false'"}.String() + manifest("Namespace", "shop, labels: {istio.io/rev: a}", ""), "1 deploy: {}", ""},
	{"route time-out", web + virtual("timeout: 0.5s, fault: {abort: {httpStatus: 500}}"), "1 " + sidecar + "redispatch: true, deploy: {} | deadline: 500ms", "fault injection"},
	{"no retries", web + virtual("retries: {attempts: 0, perTryTimeout: 1s}"), "1 " + sidecar + "deploy: {}", ""},
	{"usual conditions", web + virtual("timeout: 5s, retries: {attempts: 3, perTryTimeout: 2s}"),
		"1 " + sidecar + "redispatch: true, deploy: {} | timeout: 2s, deadline: 5s, retry: {times: 3, base: 25ms, on: [connect]}", ""},
	{"all conditions", web + virtual("retries: {attempts: 5, retryOn: '5xx, retriable-4xx', backoff: 100ms}") + destination("retryBudget: {}"),
		"1 " + sidecar + "redispatch: true, deploy: {} | retry: {times: 5, max: 1s}, budget: 20%", "conditions of retryOn"},
	{"statuses", web + virtual("retries: {attempts: 2, retryOn: '503'}"), "1 " + sidecar + "deploy: {} | retry: {base: 25ms, on: [rejected]}", ""},
	{"round robin", web + destination("loadBalancer: {simple: ROUND_ROBIN}, connectionPool: {tcp: {connectTimeout: 1s}}"), "1 balancer: caller, redispatch: true, deploy: {}", "connectTimeout"},
	{"outliers", web + destination("outlierDetection: {}"), "1 " + sidecar + "redispatch: true, eject: {on: [connect, reset, timeout, error], strict: true}, deploy: {}", "ejects nothing"},
	{"own outliers", web + virtual("timeout: 1s") + destination("outlierDetection: {consecutive5xxErrors: 7, interval: 1m, baseEjectionTime: 15m, maxEjectionPercent: 100, minHealthPercent: 30}"),
		"1 " + sidecar + "redispatch: true, eject: {errors: 7, for: 15m, interval: 1m, longest: 15m, most: 100%, panic: 30%}, deploy: {} | deadline: 1s", ""},
	{"gateway errors", web + destination("outlierDetection: {consecutive5xxErrors: 0, consecutiveGatewayErrors: 2, maxEjectionPercent: 50}"),
		"1 " + sidecar + "redispatch: true, eject: {errors: 2, on: [connect, reset, timeout], most: 50%, strict: true}, deploy: {}", ""},
	{"connections", web + destination("connectionPool: {tcp: {maxConnections: 4}, http: {http1MaxPendingRequests: 9, http2MaxRequests: 100}}"),
		"1 " + sidecar + "redispatch: true, deploy: {} | bulkhead: {permits: 4, queue: 9}", "approximates"},
	{"streams", app{}.String() + serviceOf("web", "app: web", "ports: [{name: grpc-web1}]") + destination("connectionPool: {tcp: {maxConnections: 4}, http: {http2MaxRequests: 100}}") + virtual("retries: {attempts: 1}"),
		"1 " + sidecar + "redispatch: true, deploy: {} | retry: {times: 1, base: 25ms, on: [connect, rejected]}, bulkhead: 100", ""},
	{"own rule before wildcard", web + destination("loadBalancer: {simple: RANDOM}") + manifest("DestinationRule", "all", "spec: {host: '*.local'}"), "1 balancer: caller, balance: random, redispatch: true, deploy: {}", ""},
	{"general route", web + manifest("VirtualService", "web", "spec: {http: [{match: [{uri: {prefix: /a}}], timeout: 9s, route: [{destination: {host: web}}]}, "+
		"{timeout: 1s, route: [{destination: {host: web, subset: a}, weight: 90}, {destination: {host: web, subset: b}, weight: 10}]}]}") +
		manifest("DestinationRule", "web", "spec: {host: web, subsets: [{name: a}, {name: b}, {name: c}]}"), "1 " + sidecar + "redispatch: true, deploy: {} | deadline: 1s", "(90/10/0)"},
}

func TestKeys(t *testing.T) {
	for _, c := range keyCases {
		t.Run(c.name, func(t *testing.T) {
			all, notes := read(t, c.text)
			if len(all) != 1 {
				t.Fatalf("got %d workloads", len(all))
			}
			got := fmt.Sprint(all[0].Machines, " ", flow(all[0].Keys))
			if all[0].Policy != nil {
				got += " | " + flow(all[0].Policy)
			}
			if strings.ReplaceAll(got, `"on"`, "on") != c.want {
				t.Errorf("got  %s\nwant %s", got, c.want)
			}
			wantNote(t, notes, c.note)
		})
	}
}

func TestGuesses(t *testing.T) {
	all, _ := read(t, app{kind: "DaemonSet", container: "resources: {requests: {cpu: 2}}, readinessProbe: {exec: {command: [curl]}}"}.String())
	for _, path := range []string{"machines", "cores", "deploy.readiness", "deploy.toleration"} {
		if all[0].Guesses[path] == "" {
			t.Errorf("%s is not among the guesses %v", path, all[0].Guesses)
		}
	}
}
