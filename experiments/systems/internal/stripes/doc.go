// Package stripes estimates how often the blocks of an hdfs are unreadable or lost, by following one.
package stripes
