package service

import (
	"nines/experiments"
	"nines/experiments/param"
)

// operations are the parameters of whoever runs the service.
type operations struct{}

func (o *options) operating() []param.Param { return nil }

func (o *options) checkOperations(*experiments.Scenario) (string, error) { return "", nil }
