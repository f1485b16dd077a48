package execute

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"unsafe"
)

// These divisors of Host.WorkBytes decide when an operator spills. Normally it does once it has
// more than 1/operatorShare. While all operators together have more than 1/commonShare, it already
// spills once it has more than 1/leastShare.
const operatorShare, commonShare, leastShare = 4, 2, 128

// memory counts the bytes of one operator. They are taken from the statement's account in steps,
// because that needs a lock.
type memory struct {
	m           *machine
	used, taken int // the bytes in use, and the bytes taken from the account
	texts       arena
	// recent is a cache of the texts that keep has copied, by the address of the original, so that
	// rows with the same text share one copy. It is nil while the operator is small.
	recent *[1024]value
}

// smallBytes is an amount of memory that is too small to be worth updating the account.
const smallBytes = 4 << 10

// charge adds bytes, or gives them back if the number is negative. It raises an error if the
// account has too little memory.
func (a *memory) charge(bytes int) {
	a.used += bytes
	if a.used > a.taken || bytes < 0 {
		check(a.settle())
	}
}

// settle brings taken close to used. It takes some slack in advance, and ignores small differences.
func (a *memory) settle() error {
	const stepMax = 256 << 10
	slack := min(a.used/8, stepMax)
	// Do nothing if taken is neither much too low nor much too high.
	if a.used <= a.taken+smallBytes && a.used+2*slack+smallBytes >= a.taken {
		return nil
	}
	more := int64(a.used + slack - a.taken)
	if more < 0 {
		a.m.Memory.Drop(-more)
	} else if err := a.m.Memory.Take(more); err != nil {
		// If a failed spill is why the memory ran out, report that, unless there is no disk at all.
		if errors.Is(a.m.diskError, errors.ErrUnsupported) {
			return err
		}
		return cmp.Or(a.m.diskError, err)
	}
	a.taken += int(more)
	a.m.taken += more
	a.m.peak = max(a.m.peak, a.m.taken)
	a.m.InUse.Add(more)
	return nil
}

// full reports whether the operator should spill.
func (a *memory) full() bool {
	used, work := int64(a.used), a.m.WorkBytes
	return used > work/leastShare &&
		(used > work/operatorShare || a.m.InUse.Load() > work/commonShare)
}

// release gives all memory back.
func (a *memory) release() {
	a.recent = nil
	a.charge(-a.used)
}

// keep returns a value that may be stored. A text is copied, since it may point into a large buffer
// that it would keep alive without being charged for it.
func (a *memory) keep(v value) value {
	if v.size() == 0 {
		return v
	}
	return a.keepText(v)
}

// keepText returns a copy of a text, or an earlier copy from the cache recent.
func (a *memory) keepText(v value) value {
	const recentBytes = int(unsafe.Sizeof(*a.recent))
	if a.recent == nil && a.used > 4*recentBytes {
		a.recent = new([len(a.recent)]value)
		a.charge(recentBytes)
	}
	known := &value{}
	if a.recent != nil {
		// The tag of a text is derived from its address, and serves as the hash.
		known = &a.recent[(v.tag()^v.tag()>>10)%uintptr(len(a.recent))]
	}
	if !identical(*known, v) {
		a.charge(v.size())
		*known = value{text(a.texts.copy(v.text())).p, v.n}
	}
	return *known
}

// replace stores a copy of a value in a place that changes often, and charges the difference in
// size.
func (a *memory) replace(place *value, v value) {
	a.charge(v.size() - place.size())
	*place = v.cloned()
}

// arena allocates many short texts at once.
type arena struct{ chunk []byte }

// copy returns a copy of a text. A short one goes into the arena's current chunk.
func (a *arena) copy(s string) string {
	if len(s) > smallBytes/8 {
		return strings.Clone(s)
	}
	if len(s) > cap(a.chunk)-len(a.chunk) {
		a.chunk = make([]byte, 0, min(2*cap(a.chunk)+4*len(s), smallBytes))
	}
	a.chunk = append(a.chunk, s...)
	return stringOf(a.chunk[len(a.chunk)-len(s):])
}

// chunkRows is how many rows a matrix allocates at once.
const chunkRows = 256

// matrix holds rows of one width, in chunks of chunkRows rows, so that growing copies little.
type matrix[T any] struct {
	width, rows int
	chunks      [][]T
}

func (x *matrix[T]) row(i int) []T {
	at := int(uint(i)%chunkRows) * x.width
	return x.chunks[uint(i)/chunkRows][at : at+x.width]
}

// add returns a new row of zero values.
func (x *matrix[T]) add(a *memory) []T {
	a.charge(x.width * int(unsafe.Sizeof(*new(T))))
	n := x.rows / chunkRows
	if n == len(x.chunks) {
		x.chunks = append(x.chunks, make([]T, 0, x.width*min(chunkRows, 2+x.rows)))
	}
	used := len(x.chunks[n])
	x.chunks[n] = slices.Grow(x.chunks[n], x.width)[:used+x.width]
	x.rows++
	return x.chunks[n][used:]
}

// reset removes all rows. The caller releases their memory.
func (x *matrix[T]) reset() {
	if x.rows > 0 {
		clear(x.chunks[0])
		clear(x.chunks[1:])
		x.rows, x.chunks = 0, append(x.chunks[:0], x.chunks[0][:0])
	}
}

// store adds a copy of a row to a matrix.
func (a *memory) store(x *matrix[value], row []value) {
	stored := x.add(a)
	for i := range stored {
		stored[i] = a.keep(row[i])
	}
}
