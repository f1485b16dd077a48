package cosign

import (
	"context"
	"errors"
	"path/filepath"
	"testing"

	"juno"
	"juno/datadir"
)

// failingLedger applies every command, and can reserve only a limited count of numbers.
type failingLedger struct {
	Ledger
	author
	numbers int
	applied juno.Index
}

type author = Author

var errNoNumber = errors.New("no number")

func (l *failingLedger) Author() (Author, error) { return l, nil }

func (l *failingLedger) Reserve(context.Context, int) (juno.RequestID, error) {
	if l.numbers--; l.numbers < 0 {
		return 0, errNoNumber
	}
	return juno.RequestID(l.applied + 1), nil
}

func (l *failingLedger) SubmitSigned(
	context.Context, juno.EntryType, []byte,
) (juno.Outcome, error) {
	l.applied++
	return juno.Outcome{Index: l.applied}, nil
}

// An error of Submit means that nothing was sent, so a later failure must be in the outcomes.
func TestSubmitKeepsEarlierOutcomes(t *testing.T) {
	dir, err := datadir.Create(filepath.Join(t.TempDir(), "books"),
		datadir.Options{Clients: []string{"ann"}})
	if err != nil {
		t.Fatal(err)
	}
	s := &Sender{Dir: dir, Name: "ann", Gas: 1000}
	const pay = "transfer(a->b, 1%1)"
	for name, c := range map[string]struct {
		numbers int
		second  string
	}{"no number": {1, pay}, "bad text": {3, "\xff"}} {
		l := &failingLedger{numbers: c.numbers}
		outcomes, err := s.Submit(t.Context(), l, 0, []string{pay, c.second, pay})
		if err != nil || l.applied != 1 || outcomes[0].Index != 1 || outcomes[0].Err != nil ||
			outcomes[1].Err == nil || outcomes[2].Err == nil {
			t.Errorf("%s: %d applied, outcomes %+v, error %v", name, l.applied, outcomes, err)
		}
	}
	_, err = s.Submit(t.Context(), &failingLedger{}, 0, []string{pay, pay})
	if !errors.Is(err, errNoNumber) {
		t.Errorf("nothing was sent, and the error is %v", err)
	}
}
