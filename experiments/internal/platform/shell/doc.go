// Package shell quotes the words of commands that a user is to copy, for sh and for cmd.exe.
package shell
