// Package workers runs the goroutines among which one call divides its work.
//
// A panic in a plain goroutine ends the process, with all the ledgers and sessions that it serves.
// A [Group] passes the panic to the goroutine that waits for the work. It then has the same effect
// as if the work had not been divided: in a query, for example, it ends only that statement.
package workers

import (
	"fmt"
	"runtime/debug"
	"sync"
	"sync/atomic"
)

// Group is like a sync.WaitGroup, but passes on the panics of its goroutines. The zero value is
// ready to use.
type Group struct {
	running sync.WaitGroup
	first   atomic.Pointer[Panic]
}

// Go runs work in a new goroutine.
func (g *Group) Go(work func()) { g.running.Go(func() { g.Do(work) }) }

// Do runs work in the caller's goroutine, and keeps its panic for Wait. The caller thus never
// returns while other goroutines of the group still use its memory.
func (g *Group) Do(work func()) {
	if p := Catch(work); p != nil {
		g.first.CompareAndSwap(nil, p)
	}
}

// Wait waits for all goroutines. If any has panicked, Wait then panics with the first *Panic.
func (g *Group) Wait() {
	g.running.Wait()
	if p := g.first.Swap(nil); p != nil {
		panic(p)
	}
}

// Catch runs work, and returns its panic, or nil. It is for a goroutine that hands its panic to
// another one at some other moment than Group.Wait.
func Catch(work func()) (p *Panic) {
	// Reading a mapped file that was truncated must cause a panic, and not end the process.
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		switch value := recover().(type) {
		case nil:
		case *Panic:
			p = value
		default:
			p = &Panic{value, debug.Stack()}
		}
	}()
	work()
	return nil
}

// Panic is the panic of a goroutine that did a part of the work, such as an index out of range.
type Panic struct {
	Value any
	// Stack is the stack of that goroutine, which the stack of the waiting goroutine does not show.
	Stack []byte
}

// Error implements error, so that a crash report has both the value and the stack.
func (p *Panic) Error() string { return fmt.Sprintf("%v\n%s", p.Value, p.Stack) }
