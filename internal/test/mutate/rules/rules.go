// Package rules switches off one verification rule at a time, while a program runs. A rule is a
// condition that is marked with a comment:
//
//	if at != e.Certificate.Pos { // rule: epoch-entry
//
// Only source that internal/test/mutate has edited imports this package, and passes each such
// condition through Broken. Production source has the comment and nothing else. A test that wants
// to show that each rule is needed calls Needed, or Marked for their names.
package rules

import (
	"fmt"
	"sync"
	"sync/atomic"
)

var (
	removed atomic.Pointer[string]
	noting  atomic.Bool

	mu    sync.Mutex
	noted map[string]bool
)

// Broken returns condition, which is true if the input violates a rule. It returns false if that
// rule is removed.
func Broken(rule string, condition bool) bool {
	if !condition {
		return false
	}
	if tracing {
		fmt.Println(tracePrefix + rule)
	}
	if noting.Load() {
		mu.Lock()
		noted[rule] = true
		mu.Unlock()
	}
	off := removed.Load()
	return off == nil || *off != rule
}

// Remove switches a rule off, and the previously removed one on again. With "", no rule is off.
func Remove(rule string) { removed.Store(&rule) }

// Note runs f and returns the rules whose conditions were true meanwhile.
func Note(f func()) map[string]bool {
	mu.Lock()
	noted = make(map[string]bool)
	mu.Unlock()
	noting.Store(true)
	defer noting.Store(false)
	f()
	mu.Lock()
	defer mu.Unlock()
	return noted
}
