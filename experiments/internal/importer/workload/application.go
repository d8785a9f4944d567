package workload

// backingImage matches the servers that developers run beside their stores, while their own code runs outside.
var backingImage = imageAmong(`confluentinc/.*|debezium/.*|.*schema-registry|kafka-connect|keycloak|dexidp/dex|vault|consul|temporalio/.*|` +
	`localstack|azurite|fake-gcs-server|wiremock|mockserver|stripe-mock`)

// IsBacking tells whether a workload is a well-known server that applications call, and users do not.
func (w Workload) IsBacking() bool {
	image, _ := repository(w.Image)
	return backingImage.MatchString(image)
}

// IsApplication tells whether a workload may run a team's own code.
func (w Workload) IsApplication() bool {
	return w.Product == "" && (w.Role == Server || w.Role == Worker) && !w.IsBacking()
}
