package workload

// This file tells a team's own code from third-party programs. Product is the kind of a store or broker, and "" for a
// service.

// backingImage matches third-party servers that developers often run in Compose while their own code runs on the
// host.
var backingImage = imageAmong(`confluentinc/.*|debezium/.*|.*schema-registry|kafka-connect|keycloak|dexidp/dex|vault|consul|temporalio/.*|` +
	`localstack|azurite|fake-gcs-server|wiremock|mockserver|stripe-mock`)

// IsBacking reports whether a workload is a well-known server that applications call, and users do not.
func (w Workload) IsBacking() bool {
	image, _ := splitImage(w.Image)
	return backingImage.MatchString(image)
}

// IsApplication reports whether a workload may run a team's own code.
func (w Workload) IsApplication() bool {
	return w.Product == "" && (w.Role == Server || w.Role == Worker) && !w.IsBacking()
}
