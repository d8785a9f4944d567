package workload

// backingImage matches the servers that developers run beside their stores, while their own code runs outside.
var backingImage = imageAmong(`confluentinc/.*|debezium/.*|.*schema-registry|kafka-connect|keycloak|dexidp/dex|vault|consul|temporalio/.*|` +
	`localstack|azurite|fake-gcs-server|wiremock|mockserver|stripe-mock|selenium/.*`)

// IsApplication tells whether a workload may run a team's own code.
func (w Workload) IsApplication() bool {
	image, _ := repository(w.Image)
	return w.Product == "" && (w.Role == Server || w.Role == Worker) && !backingImage.MatchString(image)
}
