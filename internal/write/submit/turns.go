package submit

import (
	"context"
	"math/rand/v2"
	"slices"
	"sync"

	"juno"
	"juno/internal/command/cost"
)

// A ledger remembers a window of a client's newest request numbers, and refuses older ones as too
// old. An atomic batch may be longer than that window. If a command with a higher number gets into
// the log before the batch, the batch's first number is too old. If the batch gets there before a
// command with a lower number, that command's number is too old.
//
// So within a program, such a long batch is numbered and launched while no other call is. Other
// programs cannot be stopped, so it also takes numbers far ahead of the ones that they use while it
// is signed and sent.

const (
	// longFrom is the number of commands from which a batch is long. A shorter one leaves three
	// quarters of the window to other commands.
	longFrom = cost.WindowRequests/4 + 1
	// longGap is more numbers than a program uses in the time that a long batch needs.
	longGap juno.RequestID = 1 << 22
)

// Long reports whether the submission is an atomic batch that takes its turn alone.
func (s *Submission) Long() bool { return s.Mode == juno.Atomic && len(s.Commands) >= longFrom }

// FarAhead returns the first number of a long batch, given the next unused one. Other programs must
// not learn of that number before the batch is in the log, because they would continue after it.
func FarAhead(next juno.RequestID) juno.RequestID { return next + longGap + rand.N(longGap) }

// Turns is a fair reader/writer lock for the calls of one client. A call holds it from taking
// numbers until it has launched its commands. The zero value is ready. It is safe for concurrent
// use.
type Turns struct {
	mu      sync.Mutex
	holders int
	alone   bool    // the only holder has it exclusively
	waiting []*turn // first come, first served
}

type turn struct {
	alone   bool
	granted chan struct{}
}

// Take waits for a turn, alone or together with others. Unless it fails, Give must follow.
func (t *Turns) Take(ctx context.Context, alone bool) error {
	t.mu.Lock()
	if len(t.waiting) == 0 && t.admit(alone) {
		t.mu.Unlock()
		return nil
	}
	mine := &turn{alone, make(chan struct{})}
	t.waiting = append(t.waiting, mine)
	t.mu.Unlock()
	select {
	case <-mine.granted:
		return nil
	case <-ctx.Done():
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if i := slices.Index(t.waiting, mine); i >= 0 {
		t.waiting = slices.Delete(t.waiting, i, i+1)
	} else {
		t.holders-- // it was granted meanwhile
	}
	t.grant()
	return ctx.Err()
}

// Give ends a turn.
func (t *Turns) Give() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.holders--
	t.grant()
}

// admit adds a holder if that is compatible with the present ones. The caller holds mu.
func (t *Turns) admit(alone bool) bool {
	if t.holders > 0 && (alone || t.alone) {
		return false
	}
	t.holders, t.alone = t.holders+1, alone
	return true
}

// grant admits waiting callers in order, as far as they are compatible. The caller holds mu.
func (t *Turns) grant() {
	for len(t.waiting) > 0 && t.admit(t.waiting[0].alone) {
		close(t.waiting[0].granted)
		t.waiting = t.waiting[1:]
	}
}
