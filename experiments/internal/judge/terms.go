package judge

// StoppingShare defines a single point of failure: while it is down, at least this share of a
// workload's operations is not completed.
const StoppingShare = 0.9

// BalancerRole is the role of the load balancer machines that nines puts in front of a service.
const BalancerRole = "balancer"
