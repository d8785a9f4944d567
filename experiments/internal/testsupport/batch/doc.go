// Command batch runs many command lines of nines in one process. .ci/digests uses it, because an
// emulator takes longer to start nines than to run a small scenario.
//
//	batch LIST
//
// Each line of the file LIST has a path and then the arguments, parted by spaces. The command's
// standard output goes to PATH.out, its standard error to PATH.log, and its exit code to PATH.code.
package main
