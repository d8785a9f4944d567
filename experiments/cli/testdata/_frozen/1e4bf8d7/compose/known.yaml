systems.web.service: exponential(20ms)
