package rpc

import (
	"errors"
	"testing"

	"juno"
	"juno/internal/command/outcome"
)

// A gateway in front of a fenced node must be able to tell its refusal from that of a bad command.
func TestReplacedCrossesTheWire(t *testing.T) {
	for sent, want := range map[error]bool{
		errors.Join(outcome.ErrReplaced, juno.ErrRefused): true, juno.ErrRefused: false,
	} {
		got := decodeError(juno.NewDecoder(ErrorOf(sent).appendTo(nil)))
		if errors.Is(got, outcome.ErrReplaced) != want || !errors.Is(got, juno.ErrRefused) {
			t.Errorf("%q arrives as %+v", sent, *got)
		}
	}
}
