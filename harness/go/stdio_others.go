//go:build !linux

package node

import "os"

func awaitInput() {}

func reserve(stdout *os.File) *os.File { return stdout }
