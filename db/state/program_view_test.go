package state

import (
	"errors"
	"testing"

	"juno/db/hopper"
)

// unreadable is a View whose store cannot be read.
type unreadable struct{ err error }

func (v unreadable) Get([]byte) ([]byte, error)                       { return nil, v.err }
func (v unreadable) Scan(_, _ []byte, _ func(_, _ []byte) bool) error { return v.err }

func TestContractsOfAViewThatFails(t *testing.T) {
	failure := errors.New("the disk cannot be read")
	s := Contracts(unreadable{failure})
	_, errGet := s.Get(hopper.Item{Kind: hopper.ItemAccount, Name: "a"})
	_, errRows := s.Rows("m", "t", "", 1)
	if !errors.Is(errGet, failure) || !errors.Is(errRows, failure) {
		t.Errorf("got %v and %v", errGet, errRows)
	}
}
