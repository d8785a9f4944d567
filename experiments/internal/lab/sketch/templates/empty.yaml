title: My design
# Times, loads and failure rates are guesses. Write your own.
sites: {a: 0, b: 0, c: 0}
measure: {to: 1m}
