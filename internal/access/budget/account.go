package budget

import (
	"context"
	"fmt"
	"runtime/debug"
	"sync"

	"juno"
)

// TotalBytesDefault is the memory limit of all statements together, unless SetTotal changes it.
const TotalBytesDefault = 256 << 20

// Scarce reports whether the heap of the process is limited to less than 1 GiB. Then statements get
// less.
func Scarce() bool { return debug.SetMemoryLimit(-1) < 1<<30 }

// DefaultTotal returns TotalBytesDefault, or half of it where memory is Scarce.
func DefaultTotal() int64 {
	if Scarce() {
		return TotalBytesDefault / 2
	}
	return TotalBytesDefault
}

// pool is the memory of all statements. Its mutex guards all accounts and clients too: SQLite's
// C library allocates under one mutex anyway.
var pool = struct {
	sync.Mutex
	bytes, bytesMax int64
}{bytesMax: TotalBytesDefault}

// SetTotal sets the memory of all statements together.
func SetTotal(bytesMax int64) {
	pool.Lock()
	defer pool.Unlock()
	pool.bytesMax = bytesMax
	evictCaches()
}

// Used returns the memory that all accounts have.
func Used() int64 {
	pool.Lock()
	defer pool.Unlock()
	return pool.bytes
}

// clientBytesMax returns the memory limit of one client's statements. It is enough for the largest
// statement, which may have half of the total, and for small ones beside it.
func clientBytesMax() int64 { return pool.bytesMax / 8 * 5 }

// Account counts the memory of one SQLite connection and of the statement that runs on it. It
// refuses nothing outside of Begin and End. It is safe for concurrent use.
type Account struct {
	bytes    int64 // all bytes that are counted
	taken    int64 // the part of bytes that End gives back
	bytesMax int64 // the statement's limit; 0 while none is running
	client   *Client
	until    context.Context
	// shared is the limit of the client or the process that caused the latest refusal. It is 0 if
	// there was none, or if the statement's own limit or the end of its context caused it.
	shared int64
}

// Begin starts a statement of a client, with a limit of bytesMax. The statement gets no more memory
// once the context until has ended; until may be nil.
func (a *Account) Begin(client *Client, bytesMax int64, until context.Context) {
	pool.Lock()
	defer pool.Unlock()
	a.client, a.bytesMax, a.until, a.shared = client, bytesMax, until, 0
	if client != nil {
		client.bytes += a.bytes
	}
}

// End ends the statement, and gives back what it has taken and not dropped.
func (a *Account) End() {
	pool.Lock()
	defer pool.Unlock()
	a.add(-a.taken)
	if a.client != nil {
		a.client.bytes -= a.bytes
	}
	a.taken, a.client, a.bytesMax, a.until = 0, nil, 0, nil
}

func (a *Account) add(n int64) {
	a.bytes += n
	pool.bytes += n
	if a.client != nil {
		a.client.bytes += n
	}
	evictCaches()
}

// A statement of up to smallStatementBytes may exceed the shared limits by 1/reserveShare of the
// total. So the small lookups of a payment still succeed while large reports use up the memory.
const smallStatementBytes, reserveShare = 512 << 10, 16

// grant adds n bytes unless a limit refuses them. While no statement is running, there is no limit.
// The caller holds the lock of pool.
func (a *Account) grant(n int64) bool {
	var reserve int64
	if a.bytes+n <= smallStatementBytes {
		reserve = pool.bytesMax / reserveShare
	}
	switch {
	case a.bytesMax == 0:
	case a.bytes+n > a.bytesMax, a.until != nil && a.until.Err() != nil:
		a.shared = 0
		return false
	case a.client != nil && a.client.bytes+n > clientBytesMax()+reserve:
		a.shared = clientBytesMax()
		return false
	case pool.bytes+n > pool.bytesMax+reserve:
		a.shared = pool.bytesMax
		return false
	}
	a.add(n)
	return true
}

// Grant adds n bytes that may outlive the statement, or reports that a limit refuses them.
func (a *Account) Grant(n int64) bool {
	pool.Lock()
	defer pool.Unlock()
	return a.grant(n)
}

// Add adds n bytes that may outlive the statement, whatever the limits. A negative n gives bytes
// back.
func (a *Account) Add(n int64) {
	pool.Lock()
	defer pool.Unlock()
	a.add(n)
}

// Take takes n bytes until Drop or End. If a limit refuses them, it returns the error of Refusal.
// It counts nothing if a is nil, or if no statement is running.
func (a *Account) Take(n int64) error {
	if a == nil {
		return nil
	}
	pool.Lock()
	defer pool.Unlock()
	if a.bytesMax == 0 {
		return nil
	}
	if !a.grant(n) {
		return a.refusal()
	}
	a.taken += n
	return nil
}

// Drop gives back n bytes of Take.
func (a *Account) Drop(n int64) {
	if a == nil || n == 0 {
		return
	}
	pool.Lock()
	defer pool.Unlock()
	n = min(n, a.taken) // End may have come first
	a.taken -= n
	a.add(-n)
}

// Bytes returns how many bytes the account counts now.
func (a *Account) Bytes() int64 {
	pool.Lock()
	defer pool.Unlock()
	return a.bytes
}

// Spare reports whether memory is plentiful: less than a quarter of each limit is in use. A
// statement asks before it keeps data that only makes it faster.
func (a *Account) Spare() bool {
	if a == nil {
		return true
	}
	pool.Lock()
	defer pool.Unlock()
	return a.bytes < a.bytesMax/4 && pool.bytes < pool.bytesMax/4 &&
		(a.client == nil || a.client.bytes < clientBytesMax()/4)
}

// StateOutOfMemory is the SQLSTATE for a statement that exceeds its own memory limit.
const StateOutOfMemory = "53200"

// Refusal returns the reason for the latest refusal. It is a juno.ErrBusy if the limit of the
// client or of the process was reached, and otherwise a *juno.QueryError which says that the
// statement itself needs too much memory.
func (a *Account) Refusal() error {
	pool.Lock()
	defer pool.Unlock()
	return a.refusal()
}

func (a *Account) refusal() error {
	if a.shared != 0 {
		return fmt.Errorf("%w: concurrent queries have used up their %d MiB of memory",
			juno.ErrBusy, a.shared>>20)
	}
	return &juno.QueryError{
		Code:   StateOutOfMemory,
		Offset: -1, Hint: "fewer rows to sort or group need less",
		Message: fmt.Sprintf("the statement needs more memory than the %d MiB that one may take",
			a.bytesMax>>20),
	}
}

// Buffer is a part of an account's memory whose size changes, such as the current row.
type Buffer struct {
	Account *Account
	bytes   int64
}

// Resize makes the buffer count as n bytes; 0 gives it back and never fails.
func (b *Buffer) Resize(n int64) error {
	if n <= b.bytes {
		b.Account.Drop(b.bytes - n)
	} else if err := b.Account.Take(n - b.bytes); err != nil {
		return err
	}
	b.bytes = n
	return nil
}

// Grow is Resize for a buffer that never shrinks.
func (b *Buffer) Grow(n int64) error {
	if n <= b.bytes {
		return nil
	}
	return b.Resize(n)
}

// Release gives the buffer back.
func (b *Buffer) Release() {
	b.Account.Drop(b.bytes)
	b.bytes = 0
}

type accountKey struct{}

// WithAccount returns a context whose work counts against an account.
func WithAccount(ctx context.Context, a *Account) context.Context {
	return context.WithValue(ctx, accountKey{}, a)
}

// AccountOf returns the account of a context, nil if it has none.
func AccountOf(ctx context.Context) *Account {
	a, _ := ctx.Value(accountKey{}).(*Account)
	return a
}
