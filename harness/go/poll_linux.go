package node

import (
	"syscall"
	"unsafe"
)

// awaitInput waits a moment for stdin, unknown to Go's scheduler. That would otherwise pass the
// processor to another thread between any two calls, which costs a fifth of a harness's time.
func awaitInput() {
	const isReadable = 1
	stdin := struct {
		descriptor      int32
		sought, arrived int16
	}{sought: isReadable}
	limit := syscall.NsecToTimespec(3_000_000)
	syscall.RawSyscall6(syscall.SYS_PPOLL, uintptr(unsafe.Pointer(&stdin)), 1, uintptr(unsafe.Pointer(&limit)), 0, 0, 0)
}
