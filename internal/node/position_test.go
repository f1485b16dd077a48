package node

import (
	"testing"
	"time"
)

func TestRunningLedgerRemembersPosition(t *testing.T) {
	l := open(t, newLedger(t, true))
	must(t, l, "operator", "CreateAccount a")
	note := heldNote{time: time.Now()}
	l.advanceHeldPosition(&note, note.time.Add(heldEvery-1))
	if got := l.heldPosition(); got.Index != 0 {
		t.Errorf("%v is remembered too early", got)
	}
	l.advanceHeldPosition(&note, note.time.Add(heldEvery))
	want, err := l.Position(note.index)
	if got := l.heldPosition(); err != nil || got != want || got.Index == 0 {
		t.Errorf("%v is remembered, want %v, %v", got, want, err)
	}
}
