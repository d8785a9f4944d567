# What a new part is called and begins with. A product says the same under `designer` in its own file, or else has its
# own name and one machine. size is its number of machines; without one it has one in each zone, but two at least and
# three at most. With a size of 0 it is managed, and gets no rate of failures. asks is what a service wants of it beside
# another store. The palette is sorted by place, and items without one come last.
users: {place: 1, names: [users], keys: {open: 20/s, deadline: 1s, keys: uniform(1000)}}
service: {place: 2, names: [web, api], keys: {cores: 1, service: exponential(20ms), check: 5s}}
cache: {place: 60, names: [cache], size: 1}
