package main

import (
	"encoding/binary"
	"encoding/hex"
	"math/rand/v2"
	"strconv"
	"time"
)

const (
	batchSize    = 4000
	batchClients = 2
	// openingCents is what the account "bank" pays into every other.
	openingCents = 100_000_00
	centsMax     = 999_99
)

// workload says what a ledger holds and which commands it gets.
type workload struct {
	Accounts   int
	References references
}

// references says which references the journal entries have.
type references int

const (
	noReferences      references = iota
	randomReferences             // UUIDs of version 4
	orderedReferences            // UUIDs of version 7
)

// uuids makes the references of one caller.
type uuids struct {
	millis  int64
	counter uint64 // within that millisecond
}

// append appends a UUID. A time-ordered one has the millisecond and a counter before its random
// bits (RFC 9562, section 6.2, method 1).
func (u *uuids) append(b []byte, kind references, r *rand.Rand) []byte {
	high, low := r.Uint64()&^0xf000|0x4000, r.Uint64()>>2|1<<63
	if kind == orderedReferences {
		u.counter++
		if now := time.Now().UnixMilli(); now > u.millis || u.counter > 0xfff {
			u.millis, u.counter = max(now, u.millis+1), 0
		}
		high = uint64(u.millis)<<16 | 0x7000 | u.counter
	}
	var id [16]byte
	binary.BigEndian.PutUint64(id[:], high)
	binary.BigEndian.PutUint64(id[8:], low)
	b = hex.AppendEncode(b, id[:4])
	for _, group := range [...][]byte{id[4:6], id[6:8], id[8:10], id[10:]} {
		b = hex.AppendEncode(append(b, '-'), group)
	}
	return b
}

func posts(accounts int, kind references) workload {
	return workload{Accounts: accounts, References: kind}
}

// transfer is one payment. The source -1 is the bank, whose payments have no memo.
type transfer struct {
	source, target, cents, invoice int
}

func (w workload) draw(r *rand.Rand) transfer {
	t := transfer{
		source: r.IntN(w.Accounts), target: r.IntN(w.Accounts - 1),
		cents: 1 + r.IntN(centsMax), invoice: r.IntN(1e9),
	}
	if t.target >= t.source {
		t.target++
	}
	return t
}

// command draws the text of a command.
func (w workload) command(r *rand.Rand, ids *uuids) string {
	t := w.draw(r)
	b := append(make([]byte, 0, 160), "Post"...)
	if w.References != noReferences {
		b = append(ids.append(append(b, ` ref "`...), w.References, r), '"')
	}
	b = t.appendMemo(append(b, ` memo "`...))
	b = appendAccount(append(b, `" debit "`...), t.source)
	b = appendAmount(append(b, `" `...), t.cents)
	b = appendAccount(append(b, ` USD, credit "`...), t.target)
	b = appendAmount(append(b, `" `...), t.cents)
	return string(append(b, " USD"...))
}

func (t transfer) command() string {
	b := t.appendMemo(make([]byte, 0, 96))
	if len(b) > 0 {
		b = append(b, "##CODE"...)
	}
	b = appendAccount(append(b, "transfer("...), t.source)
	b = appendAccount(append(b, "->"...), t.target)
	b = appendAmount(append(b, ", "...), t.cents)
	return string(append(b, " USD)"...))
}

func (t transfer) appendMemo(b []byte) []byte {
	if t.source < 0 {
		return b
	}
	return appendPadded(append(b, "invoice "...), t.invoice, 9)
}

func appendAccount(b []byte, n int) []byte {
	if n < 0 {
		return append(b, "bank"...)
	}
	return appendPadded(append(b, "cust"...), n, 7)
}

func appendAmount(b []byte, cents int) []byte {
	return appendPadded(append(strconv.AppendInt(b, int64(cents/100), 10), '.'), cents%100, 2)
}

// appendPadded is several times cheaper than fmt, whose cost would count as the ledger's.
func appendPadded(b []byte, n, width int) []byte {
	var digits [9]byte
	for i := width - 1; i >= 0; i-- {
		digits[i], n = byte('0'+n%10), n/10
	}
	return append(b, digits[:width]...)
}
