// Package hazard bounds what a trial cannot see, because it begins in a new world: the traces that
// many earlier faults have left in the connections. Each hazard reads its own small state from the survey
// of the system without faults, states what it assumes, and charges trials with a doubt that no budget removes.
//
//	hazard        what may happen over a year                               charges
//	Gathering     lasting connections gather on one machine, and overload it   the time without faults
//	Imbalance     a fault hits the machine that has them all                   that fault
//	Overbooking   idle connections of pools fill a server                      the time without faults
//	Orphans       those of crashed machines do                                 the time without faults
//	HalfOpen      calls that hang for ever take all threads                    the time without faults
//	QuickReturn   a pool reconnects to a former primary for good               that fault
//
// The smallest program is
//
//	surveying := hazard.BeginSurvey(world, deadline)
//	err := world.Engine.Run(later)
//	bounds := surveying.End(faults, utilisations).Under(risks)
//	charges := bounds.Charges(hazard.Trial{AtStake: modes.Year})
package hazard
