package embedded

import (
	"errors"
	"iter"

	"juno/snapshot"
)

// incomingSnapshot writes the elements that come one by one, from an export or from peers, in a
// goroutine of its own.
type incomingSnapshot struct {
	in      chan snapshot.Element // nil after end
	done    chan error
	invalid error // set before in is closed
}

var errIncomplete = errors.New("the state was not complete")

type elementSeq = iter.Seq2[snapshot.Element, error]

func newIncomingSnapshot(create func(elementSeq) error) *incomingSnapshot {
	in := make(chan snapshot.Element, 256)
	s := &incomingSnapshot{in: in, done: make(chan error, 1)}
	go func() {
		s.done <- create(func(yield func(snapshot.Element, error) bool) {
			for e := range in {
				if !yield(e, nil) {
					return
				}
			}
			if s.invalid != nil {
				yield(snapshot.Element{}, s.invalid)
			}
		})
		for range in { // the sender goes on until end gives it the error
			continue
		}
	}()
	return s
}

// end finishes the snapshot, or with an error removes it. It may be nil, or have ended.
func (s *incomingSnapshot) end(invalid error) error {
	if s == nil || s.in == nil {
		return nil
	}
	s.invalid = invalid
	close(s.in)
	s.in = nil
	return <-s.done
}
