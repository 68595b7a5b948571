//go:build !linux

package work

func isInMemory(string) bool { return false }
