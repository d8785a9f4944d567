# What nines review may try on a cache; see docs/reference/definitions.md.

- id: replicas
  title: Run ${system} on 2 machines
  against: [machine, zone]
  when: machines = 1 and shares-machines = false
  machines: 2
