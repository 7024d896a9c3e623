// The goroutines of a node never wait in Go's run queue. One that becomes ready is held, and package
// node lets one run at a time, until it blocks. So neither preemption nor the garbage collector can
// change their order. There is only one P, and so nothing here needs a lock.

package runtime

import (
	"internal/stringslite"
	"unsafe"
)

// Muchado has the methods that package node calls. Its interface patchedRuntime describes them.
type Muchado struct{}

// muchadoG is a part of every goroutine.
type muchadoG struct {
	// id counts the goroutines of nodes from 1. It is 0 for any other.
	id, parent uint64
	// turn is the lowest for the held goroutine that runs next.
	turn                   int64
	isNew, isHeld, isEnded bool
	// adopts is true while a goroutine outside the node starts one for it.
	adopts bool
}

// muchadoMember needs its id, because Go reuses a goroutine that has exited.
type muchadoMember struct {
	gp *g
	id uint64
}

var muchado struct {
	members  []muchadoMember
	lastID   uint64
	lastTurn int64
	// running has had the latest turn.
	running uint64

	runsNewestFirst, reversesCases bool
	firstOfMap                     uint64
	// selects counts the cases that have been placed within this input.
	selects           int
	random, bootstrap uint64

	now      int64
	onPanic  func(cause any)
	onSleep  func(nanoseconds int64)
	onArm    func(timer, channel unsafe.Pointer, nanoseconds int64, repeats bool)
	onDisarm func(timer unsafe.Pointer) bool
}

//go:nosplit
func muchadoIsNode() bool {
	return getg().muchado.id != 0
}

func (Muchado) StartStacksAt(bytes uint32) {
	debug.adaptivestackstart, startingStackSize = 0, bytes
}

func (Muchado) OnPanic(report func(cause any)) {
	muchado.onPanic = report
}

func (Muchado) Current() uint64 {
	return getg().muchado.id
}

func (Muchado) Running() uint64 {
	return muchado.running
}

func (Muchado) Go(f func()) uint64 {
	getg().muchado.adopts = true
	go f()
	getg().muchado.adopts = false
	return muchado.lastID
}

func muchadoNewproc(fn *funcval, caller *g, pc uintptr, isParked bool, reason waitReason) *g {
	gp := newproc1(fn, caller, pc, isParked, reason)
	gp.muchado = muchadoG{}
	if (caller.muchado.id != 0 || caller.muchado.adopts) && !isSystemGoroutine(gp, false) {
		muchado.lastID++
		gp.muchado = muchadoG{id: muchado.lastID, parent: caller.muchado.id, isNew: !isParked}
		muchado.members = append(muchado.members, muchadoMember{gp, muchado.lastID})
	}
	return gp
}

// muchadoHolds keeps a goroutine out of the run queue, unless it is in the middle of its turn.
func muchadoHolds(gp *g) bool {
	if gp.muchado.id == 0 || !gp.muchado.isNew && !muchadoIsBlocking(gp.waitreason) {
		return false
	}
	muchadoHold(gp, muchado.runsNewestFirst)
	return true
}

func muchadoHold(gp *g, isFirst bool) {
	muchado.lastTurn++
	gp.muchado.isNew, gp.muchado.isHeld, gp.muchado.turn = false, true, muchado.lastTurn
	if isFirst {
		gp.muchado.turn = -muchado.lastTurn
	}
}

// muchadoIsBlocking is false for the waits that end by themselves, such as those for the collector.
func muchadoIsBlocking(reason waitReason) bool {
	switch reason {
	case waitReasonChanReceiveNilChan, waitReasonChanSendNilChan, waitReasonSelectNoCases:
		return true
	}
	return reason.isChanWait() || reason.isSyncWait()
}

// muchadoYields ends the turn of a goroutine that calls Gosched. The collector's calls do not count.
func muchadoYields() bool {
	var caller [1]uintptr
	if !muchadoIsNode() || callers(2, caller[:]) == 0 {
		return false
	}
	if stringslite.HasPrefix(funcname(findfunc(caller[0])), "runtime.") {
		return false
	}
	mcall(func(gp *g) {
		casgstatus(gp, _Grunning, _Grunnable)
		dropg()
		muchadoHold(gp, false)
		schedule()
	})
	return true
}

func (Muchado) RunNext() bool {
	var next *g
	for _, one := range muchado.members {
		if one.isAlive() && one.gp.muchado.isHeld && (next == nil || one.gp.muchado.turn < next.muchado.turn) {
			next = one.gp
		}
	}
	if next == nil {
		return false
	}
	next.muchado.isHeld, next.waitreason, muchado.running = false, waitReasonZero, next.muchado.id
	mp := acquirem()
	runqput(mp.p.ptr(), next, true)
	releasem(mp)
	for !muchadoIsTurnOver() {
		Gosched()
	}
	return true
}

// muchadoIsTurnOver looks at all goroutines, because the coroutine of an iterator can take over a turn.
// It forgets those that have exited.
func muchadoIsTurnOver() bool {
	mp := acquirem()
	isOver, count := true, 0
	for _, one := range muchado.members {
		if one.isAlive() {
			isOver = isOver && (one.gp.muchado.isHeld || one.isBlocked())
			muchado.members[count] = one
			count++
		}
	}
	muchado.members = muchado.members[:count]
	releasem(mp)
	return isOver
}

func (m muchadoMember) isAlive() bool {
	return m.gp.muchado.id == m.id && readgstatus(m.gp)&^_Gscan != _Gdead
}

func (m muchadoMember) isBlocked() bool {
	reason := m.gp.waitreason
	return readgstatus(m.gp)&^_Gscan == _Gwaiting && (muchadoIsBlocking(reason) || reason == waitReasonCoroutine)
}
