// Package spread tells whether numbers are so far apart that an axis should show their logarithms.
package spread
