package budget

import (
	"errors"
	"testing"
	"time"

	"juno"
)

func TestSlotsServeTheEarliestAndTheLongestWaiter(t *testing.T) {
	s := NewSlots(1)
	at := func(second int64) *Ticket { return s.Request(time.Unix(second, 0)) }
	holder, late, early, gone, tied := at(9), at(5), at(2), at(1), at(2)
	gone.Withdraw()
	if s.Awaited(time.Unix(2, 0)) || !s.Awaited(time.Unix(3, 0)) || s.TryAcquire() {
		t.Error("want a full semaphore whose first waiter is due at 2")
	}
	for i, next := range []*Ticket{holder, early, late, tied} {
		select {
		case <-next.Granted:
			next.Withdraw()
		default:
			t.Fatalf("ticket %d was passed over", i)
		}
	}
	if s.Used() != 0 {
		t.Errorf("%d slots stay taken", s.Used())
	}
}

func TestSmallStatementsHaveAReserve(t *testing.T) {
	take := func(n int64) error {
		a := &Account{}
		a.Begin(nil, TotalBytesDefault, nil)
		t.Cleanup(a.End)
		return a.Take(n)
	}
	if take(TotalBytesDefault) != nil || !errors.Is(take(smallStatementBytes+1), juno.ErrBusy) {
		t.Fatal("want the memory used up")
	}
	granted := 0
	for take(smallStatementBytes) == nil {
		granted++
	}
	if granted != 32 {
		t.Errorf("%d small statements beyond the limit, want 32", granted)
	}
}
