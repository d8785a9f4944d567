// Package trees parses each file that ships with the program only once. Parsing a product is most
// of the time that decoding a small scenario takes, and one search reads each lesson several times.
package trees
