// Package rules removes one rule of the evidence at a time, while a program runs. Only source that
// internal/test/mutate has edited imports it: there the condition behind which a rule stands,
//
//	if at != e.Certificate.Pos { // rule: epoch-entry
//
// goes through Broken. Production source has the comment and nothing else. A test that wants each
// rule to be needed calls Needed, or asks Marked.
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

// Broken returns what a condition says, and false if the rule is removed.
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

// Remove takes a rule away, and puts back the one that was taken away before; "" takes none.
func Remove(rule string) { removed.Store(&rule) }

// Note runs f and returns the rules that were broken meanwhile.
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
