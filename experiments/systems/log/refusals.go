package log

import (
	"fmt"
	"time"

	protocol "nines/nodes/messaging/log"
)

// Limits of Kafka 4, from ProducerConfig and GroupCoordinatorConfig.
const (
	idempotentInFlightMax  = 5
	sessionMin, sessionMax = 6 * time.Second, 30 * time.Minute
)

// refusals returns a sentence for each setting that runs here, but could not be deployed.
func (o *options) refusals() (all []string) {
	l := &o.log
	if l.Idempotent && l.Acks == protocol.AcksAll && l.InFlight > idempotentInFlightMax {
		all = append(all, fmt.Sprintf("Kafka refuses an idempotent producer with in-flight: %d. Set at most %d, or idempotence: false.", l.InFlight, idempotentInFlightMax))
	}
	if least := l.Linger + l.RequestTimeout; l.DeliveryTimeout < least {
		all = append(all, fmt.Sprintf("Kafka refuses a delivery-timeout of %v, which is less than linger and request-timeout together (%v).", l.DeliveryTimeout, least))
	}
	for _, g := range o.groups {
		if session := g.Options.Session; session < sessionMin || session > sessionMax {
			all = append(all, fmt.Sprintf("Kafka refuses a session timeout of %v for group %q, unless group.min.session.timeout.ms (6s) and group.max.session.timeout.ms (30m) are set to allow it.", session, g.Name))
		}
	}
	return all
}
