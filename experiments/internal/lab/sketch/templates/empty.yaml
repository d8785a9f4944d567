title: My design
# Service times, request rates and failure rates are guesses. Replace them with your own.
sites: {a: 0, b: 0, c: 0}
measure: {to: 1m}
