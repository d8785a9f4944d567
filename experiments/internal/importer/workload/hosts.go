package workload

import "regexp"

var (
	podPrefix   = regexp.MustCompile(`^[\w-]+-\d+\.`)
	clusterHost = regexp.MustCompile(`^([\w-]+)(?:\.([\w-]+)(?:\.svc(?:\..*)?)?)?$`)
)

// WithoutPod drops the first label of a host if it may be a pod of a StatefulSet, as in db-0.db.
func WithoutPod(host string) string { return host[len(podPrefix.FindString(host)):] }

// SplitHost splits a cluster DNS name into its Service and namespace. Parts that are absent are "".
func SplitHost(host string) (service, namespace string) {
	if m := clusterHost.FindStringSubmatch(host); m != nil {
		return m[1], m[2]
	}
	return "", ""
}
