//go:build muchado_goroutines

// Selftest tries each change that the overlay makes, since a new Go may compile with it and work in
// another way. It prints what must be equal in all processes.
package main

import (
	"fmt"
	oldrand "math/rand"
	"math/rand/v2"
	"os"
	"runtime"
	"sync"
	"time"
	"unsafe"
)

var patched runtime.Muchado

func main() {
	runtime.GOMAXPROCS(1)
	runtime.GC()
	patched.SetOrder(false, false, false)
	expect("the order of goroutines", turns(), "a b c A B C ")
	expect("the order of select", cases(), "abcd abcd abcd abcd ")
	expect("timers", timers(), "7s stop 1m0s 2s")
	expect("the places of waiters", places(), "1 0 1 0 1 0 1 0 ")
	expect("the goroutines left after a node", leftOver(), "0")
	expect("maps and random numbers", chance(), chance())
	fmt.Println(chance())

	patched.OnPanic(func(any) { os.Exit(0) })
	run(func() { panic("a panic is not reported") })
}

func expect(what, got, wanted string) {
	if got != wanted {
		fmt.Fprintf(os.Stderr, "%s: got %q in place of %q\n", what, got, wanted)
		os.Exit(1)
	}
}

func run(f func()) {
	patched.BeginInput(1)
	patched.Go(f)
	for patched.RunNext() {
	}
}

// turns has the collector interrupt each goroutine.
func turns() (order string) {
	run(func() {
		for _, name := range "abc" {
			go func() {
				runtime.GC()
				order += string(name) + " "
				runtime.Gosched()
				order += string(name-'a'+'A') + " "
			}()
		}
	})
	return order
}

func cases() (order string) {
	run(func() {
		a, b, c, d := make(chan int, 1), make(chan int, 1), make(chan int, 1), make(chan int, 1)
		for range 4 {
			a <- 1
			b <- 1
			c <- 1
			for range 4 {
				select {
				case d <- 1:
					order += "d "
				case <-a:
					order += "a"
				case <-b:
					order += "b"
				case <-c:
					order += "c"
				}
			}
			<-d
		}
	})
	return order
}

func timers() (log string) {
	var latest unsafe.Pointer
	patched.OnTimers(
		func(timer, _ unsafe.Pointer, nanoseconds int64, _ bool) {
			latest, log = timer, log+time.Duration(nanoseconds).String()+" "
		},
		func(unsafe.Pointer) bool { log += "stop "; return true },
		func(nanoseconds int64) { log += time.Duration(nanoseconds).String() },
	)
	patched.SetClock(1e9)
	run(func() {
		began, timer := time.Now(), time.NewTimer(7*time.Second)
		timer.Reset(time.Minute)
		time.Sleep((<-timer.C).Sub(began))
	})
	patched.SetClock(3e9)
	run(func() { patched.Expire(latest) })
	return log
}

// places has two goroutines wait in each kind of queue, the older one behind the other.
func places() (text string) {
	var mutex sync.Mutex
	cond, in, out := sync.NewCond(new(sync.Mutex)), make(chan int), make(chan int)
	mutex.Lock()
	run(func() {
		for _, wait := range []func(){mutex.Lock, func() { cond.L.Lock(); cond.Wait() }, func() { <-in }, func() { out <- 1 }} {
			go func() { runtime.Gosched(); wait() }()
			go wait()
		}
	})
	patched.Goroutines(func(id, _ uint64) {
		address, place := patched.Semaphore(id)
		if address == nil {
			patched.Channels(id, func(_ unsafe.Pointer, inChannel int, _ any, _ unsafe.Pointer) { place = inChannel })
		}
		text += fmt.Sprint(place, " ")
	})
	endAll()
	return text
}

func endAll() {
	patched.EndAll()
	for range 100 {
		runtime.Gosched()
	}
}

// leftOver blocks a goroutine in each way, and then uses what they have waited for.
func leftOver() string {
	before := runtime.NumGoroutine()
	var mutex sync.Mutex
	var group sync.WaitGroup
	in, out := make(chan int), make(chan int)
	run(func() {
		mutex.Lock()
		group.Add(1)
		go mutex.Lock()
		go mutex.Lock()
		go group.Wait()
		go func() { select {} }()
		select {
		case <-in:
		case out <- 1:
		}
	})
	endAll()
	mutex.Unlock()
	close(in)
	close(out)
	return fmt.Sprint(runtime.NumGoroutine() - before)
}

func chance() (text string) {
	run(func() {
		for _, size := range []int{5, 50} {
			keys := map[string]bool{}
			for i := range size {
				keys[fmt.Sprint(i)] = true
			}
			for key := range keys {
				text += key + " "
			}
		}
		text += fmt.Sprint(oldrand.Int63(), oldrand.Uint64(), rand.Uint64())
	})
	return text
}
