//go:build !linux

package node

func awaitInput() {}
