// Package remember caches the results of pure functions, for tests that compute the same ones
// thousands of times. Only source that internal/test/mutate has edited imports it. There a function
// first calls [Answers.Of], with all its arguments as byte strings.
//
// A result is looked up by the SHA-256 of the arguments, so it always equals the function's own
// result. The newest results are kept, in bounded memory.
package remember

import (
	"crypto/sha256"
	"encoding/binary"
	"sync"
)

// answersMax is how many answers of a function are kept at least; at most it is twice that.
const answersMax = 1 << 17

// question is the hash of a function's arguments.
type question [sha256.Size]byte

// Answers caches the results of one function of some byte strings. The zero value is empty and
// ready to use. It is safe for concurrent use.
type Answers[T any] struct {
	mu            sync.Mutex
	recent, older map[question]T
}

// Of returns the function's result for the arguments. It calls the function if the result is not
// cached, and concurrent callers may each do so.
func (a *Answers[T]) Of(function func() T, arguments ...[]byte) T {
	asked := ask(arguments)
	a.mu.Lock()
	answer, known := a.recent[asked]
	if !known {
		if answer, known = a.older[asked]; known {
			a.keep(asked, answer)
		}
	}
	a.mu.Unlock()
	if !known {
		answer = function()
		a.Know(answer, arguments...)
	}
	return answer
}

// Know stores the function's result for the arguments.
func (a *Answers[T]) Know(answer T, arguments ...[]byte) {
	asked := ask(arguments)
	a.mu.Lock()
	defer a.mu.Unlock()
	a.keep(asked, answer)
}

func (a *Answers[T]) keep(asked question, answer T) {
	if a.recent == nil || len(a.recent) >= answersMax {
		a.recent, a.older = make(map[question]T), a.recent
	}
	a.recent[asked] = answer
}

// ask hashes arguments, each after its length, so that no others have the same hash.
func ask(arguments [][]byte) question {
	var buffer [512]byte
	b := buffer[:0]
	for _, argument := range arguments {
		b = binary.BigEndian.AppendUint64(b, uint64(len(argument)))
		b = append(b, argument...)
	}
	return sha256.Sum256(b)
}
