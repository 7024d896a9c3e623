package node

import "reflect"

// ShowLocals adds to the dump what only the calling goroutine holds, for as long as the dump shows that
// goroutine. Each dump calls locals, which must neither block nor change anything, and returns nil if
// there is nothing to add. A later call from the same goroutine replaces the function.
// ShowLocals needs the option goroutines.
func (h *Host) ShowLocals(locals func() any) {
	requireGoroutines("ShowLocals")
	current.locals[patched.Current()] = locals
}

// localsOf returns what a goroutine has asked the dump to show, which is one value or none.
func (w *world) localsOf(goroutine uint64) []reflect.Value {
	if locals := w.locals[goroutine]; locals != nil {
		if shown := locals(); shown != nil {
			return []reflect.Value{reflect.ValueOf(&shown).Elem()}
		}
	}
	return nil
}
