// Package judge says what a run has shown. Commands differ in which runs they make, and all of
// them judge a run here.
package judge
