// Package compose reads the files of Docker Compose, and makes workloads of their services.
package compose
