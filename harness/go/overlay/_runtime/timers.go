// The timers of a node are in none of Go's heaps. Package node lists them, and lets them expire.

package runtime

import (
	"internal/stringslite"
	"unsafe"
)

func (Muchado) OnTimers(
	arm func(timer, channel unsafe.Pointer, nanoseconds int64, repeats bool),
	disarm func(timer unsafe.Pointer) bool,
	sleep func(nanoseconds int64),
) {
	muchado.onArm, muchado.onDisarm, muchado.onSleep = arm, disarm, sleep
}

func (Muchado) SetClock(nanoseconds int64) {
	muchado.now = nanoseconds
}

func (Muchado) Expire(timer unsafe.Pointer) {
	t := (*timeTimer)(timer)
	t.f(t.arg, 0, 0)
}

func muchadoNewTimer(when, period int64, f func(any, uintptr, int64), arg any, c *hchan) *timeTimer {
	t := new(timeTimer)
	t.init, t.isOfMuchado, t.c = true, true, unsafe.Pointer(c)
	t.f, t.arg = f, arg
	muchado.onArm(unsafe.Pointer(t), t.c, when-muchado.now, period > 0)
	return t
}

// muchadoStopTimer takes back a time that nobody has received, as Go does since 1.23.
func muchadoStopTimer(t *timeTimer) bool {
	wasArmed := muchado.onDisarm(unsafe.Pointer(t))
	return t.c != nil && timerchandrain((*hchan)(t.c)) || wasArmed
}

func muchadoResetTimer(t *timeTimer, when, period int64) bool {
	wasArmed := muchadoStopTimer(t)
	muchado.onArm(unsafe.Pointer(t), t.c, when-muchado.now, period > 0)
	return wasArmed
}

// Functions lists the inlined ones too.
func (Muchado) Functions(visit func(name string)) {
	table := firstmoduledata.funcnametab
	for rest := unsafe.String(&table[0], len(table)); rest != ""; {
		var name string
		name, rest, _ = stringslite.Cut(rest, "\x00")
		visit(name)
	}
}
