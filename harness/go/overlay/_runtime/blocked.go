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

func (Muchado) Channels(id uint64, visit func(channel unsafe.Pointer, ofItemType any, sent unsafe.Pointer)) {
	gp := muchadoFind(id)
	if !gp.waitreason.isChanWait() {
		return
	}
	for wait := gp.waiting; wait != nil; wait = wait.waitlink {
		c := wait.c.get()
		var ofItemType any
		var sent unsafe.Pointer
		if muchadoIsIn(&c.sendq, wait) {
			// The item itself may be on the goroutine's stack, which can move.
			sent = newobject(c.elemtype)
			typedmemmove(c.elemtype, sent, wait.elem.get())
			efaceOf(&ofItemType)._type = c.elemtype
		}
		visit(unsafe.Pointer(c), ofItemType, sent)
	}
}

func muchadoIsIn(queue *waitq, wait *sudog) bool {
	for one := queue.first; one != nil; one = one.next {
		if one == wait {
			return true
		}
	}
	return false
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
			if c := wait.c.get(); muchadoIsIn(&c.sendq, wait) {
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
