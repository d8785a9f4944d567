solutions:
  two-and-two: {systems.fs.erasure.data: 2, systems.fs.erasure.parity: 2}
  four-and-four: {systems.fs.erasure.data: 4, systems.fs.erasure.parity: 4}
tricks:
  survives-one-rack: {systems.fs.erasure.data: 6, systems.fs.erasure.parity: 3}
  too-much-space: {systems.fs.erasure.data: 2, systems.fs.erasure.parity: 6}
  more-copies: {systems.fs.copies: 6}
