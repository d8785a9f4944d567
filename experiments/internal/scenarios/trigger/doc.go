// Package trigger computes how often chance sets off a rule that counts failures, such as a circuit breaker.
package trigger
