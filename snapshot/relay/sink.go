package relay

import (
	"bytes"
	"errors"
	"iter"
)

// Sink gives the elements of a state, which come one by one, to a function that iterates over them
// in a goroutine of its own.
type Sink[E ~struct{ Key, Value []byte }] struct {
	in      chan E // nil after End
	done    chan struct{}
	invalid error // set before in is closed
	err     error // set before done is closed
}

// ErrIncomplete ends a Sink whose state is not wanted any more.
var ErrIncomplete = errors.New("the state was not complete")

// NewSink starts consume. The caller must call End.
func NewSink[E ~struct{ Key, Value []byte }](consume func(iter.Seq2[E, error]) error) *Sink[E] {
	in := make(chan E, 256)
	s := &Sink[E]{in: in, done: make(chan struct{})}
	go func() {
		defer close(s.done)
		s.err = consume(func(yield func(E, error) bool) {
			for e := range in {
				if !yield(e, nil) {
					return
				}
			}
			if s.invalid != nil {
				yield(E{}, s.invalid)
			}
		})
	}()
	return s
}

// Put passes on a copy of an element. If consume has failed, Put returns its error, but perhaps
// only some calls later, because the elements are buffered.
func (s *Sink[E]) Put(key, value []byte) error {
	select {
	case s.in <- E{bytes.Clone(key), bytes.Clone(value)}:
		return nil
	case <-s.done:
		return s.err
	}
}

// End ends the elements, waits for consume, and returns its error. If invalid is not nil, consume
// gets that error as its last item. End does nothing if the sink is nil or has ended.
func (s *Sink[E]) End(invalid error) error {
	if s == nil || s.in == nil {
		return nil
	}
	s.invalid = invalid
	close(s.in)
	s.in = nil
	<-s.done
	return s.err
}
