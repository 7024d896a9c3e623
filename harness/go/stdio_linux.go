package node

import (
	"os"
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

// reserve moves stdout to a descriptor that only the result has. C code, or a logger that opens
// /dev/stdout, then writes to the null device: stderr may be a socket, which nobody can open by name.
func reserve(stdout *os.File) *os.File {
	null, err := os.OpenFile(os.DevNull, os.O_WRONLY, 0)
	if err != nil {
		return stdout
	}
	defer null.Close()
	moved, err := syscall.Dup(syscall.Stdout)
	if err != nil {
		return stdout
	}
	syscall.CloseOnExec(moved)
	syscall.Dup3(int(null.Fd()), syscall.Stdout, 0)
	return os.NewFile(uintptr(moved), stdout.Name())
}
