package judge

// StoppingShare of a load's work stays unfulfilled while a single point of failure is down.
const StoppingShare = 0.9

// BalancerRole is that of the machines which nines puts in front of a service.
const BalancerRole = "balancer"
