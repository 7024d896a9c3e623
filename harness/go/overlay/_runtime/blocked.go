// Looks at the blocked goroutines of a node, and ends them.

package runtime

import "unsafe"

func (Muchado) Goroutines(visit func(id, parent uint64)) {
	for _, one := range muchado.members {
		visit(one.id, one.gp.muchado.parent)
	}
}

func muchadoFind(id uint64) *g {
	for _, one := range muchado.members {
		if one.id == id && one.isAlive() {
			return one.gp
		}
	}
	return nil
}

func (Muchado) Stack(id uint64, counters []uintptr) (count int) {
	// On the system stack, nothing can let the goroutine go on.
	systemstack(func() {
		if gp := muchadoFind(id); gp != nil {
			count = gcallers(gp, 0, counters)
		}
	})
	return count
}

func (Muchado) Channels(id uint64, visit func(channel unsafe.Pointer, place int, ofItemType any, sent unsafe.Pointer)) {
	gp := muchadoFind(id)
	if !gp.waitreason.isChanWait() {
		return
	}
	for wait := gp.waiting; wait != nil; wait = wait.waitlink {
		c := wait.c.get()
		place := muchadoPlace(c.sendq.first, wait)
		if place < 0 {
			visit(unsafe.Pointer(c), muchadoPlace(c.recvq.first, wait), nil, nil)
			continue
		}
		// The item itself may be on the goroutine's stack, which can move.
		sent := newobject(c.elemtype)
		typedmemmove(c.elemtype, sent, wait.elem.get())
		var ofItemType any
		efaceOf(&ofItemType)._type = c.elemtype
		visit(unsafe.Pointer(c), place, ofItemType, sent)
	}
}

func (Muchado) Semaphore(id uint64) (address unsafe.Pointer, place int) {
	gp := muchadoFind(id)
	if !gp.waitreason.isSyncWait() || gp.waiting == nil {
		return nil, 0
	}
	address = gp.waiting.elem.get()
	if gp.waitreason == waitReasonSyncCondWait {
		return address, muchadoPlace((*notifyList)(address).head, gp.waiting)
	}
	// A tree has the first waiter of each semaphore, and the others hang on that.
	wait := semtable.rootFor((*uint32)(address)).treap
	for wait.elem.get() != address {
		if uintptr(address) < wait.elem.uintptr() {
			wait = wait.prev
		} else {
			wait = wait.next
		}
	}
	for ; wait != gp.waiting; wait = wait.waitlink {
		place++
	}
	return address, place
}

// muchadoPlace is -1 if the wait is not in the list.
func muchadoPlace(first, wait *sudog) int {
	for one, place := first, 0; one != nil; one, place = one.next, place+1 {
		if one == wait {
			return place
		}
	}
	return -1
}

func (Muchado) EndAll() {
	for _, one := range muchado.members {
		one.gp.muchado = muchadoG{isEnded: true}
		// Only its iterator could resume a coroutine.
		if one.gp.waitreason != waitReasonCoroutine {
			muchadoLeaveQueues(one.gp)
			goready(one.gp, 0)
		}
	}
	muchado.members = muchado.members[:0]
	Gosched()
}

// muchadoLeaveQueues keeps channels and the table of semaphores, which can outlive a node, from waking a goroutine.
func muchadoLeaveQueues(gp *g) {
	if gp.waitreason.isChanWait() {
		for wait := gp.waiting; wait != nil; wait = wait.waitlink {
			if c := wait.c.get(); muchadoPlace(c.sendq.first, wait) >= 0 {
				c.sendq.dequeueSudoG(wait)
			} else {
				c.recvq.dequeueSudoG(wait)
			}
		}
	} else if gp.waiting != nil && gp.waitreason != waitReasonSyncCondWait {
		semaphore := (*uint32)(gp.waiting.elem.get())
		root := semtable.rootFor(semaphore)
		for gp.waiting != nil {
			root.dequeue(semaphore)
			root.nwait.Add(-1)
		}
	}
}

// muchadoExitIfEnded runs no deferred call, as in a crash.
func muchadoExitIfEnded() {
	if gp := getg(); gp.muchado.isEnded {
		gp.waiting, gp.activeStackChans = nil, false
		goexit1()
	}
}
