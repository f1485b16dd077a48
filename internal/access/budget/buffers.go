package budget

import (
	"context"
	"fmt"
	"log/slog"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// bufferBytesMin is the least memory for buffered writes. The largest transaction fits in it,
	// together with the data of the COPY that brings its rows.
	bufferBytesMin = 256 << 20
	// otherBytesMin is the part of a small heap that is left to queries, commits and the ledger.
	otherBytesMin = 256 << 20
	// A holding of up to smallBytes, such as a payment, may exceed the limit by reserveBytes.
	smallBytes, reserveBytes = 256 << 10, 32 << 20

	// collectStep is by how much a holding grows between two calls of collectIfOver.
	collectStep = 4 << 20

	// evictAfter is how long a caller waits for larger holders to finish before one is ended.
	evictAfter = 2 * time.Second
	// waitMax bounds the whole wait. An eviction may free memory only late, because the evicted
	// session keeps it until its write has a result.
	waitMax = 30 * time.Second
	// pollEvery is the time between two attempts of a caller that waits.
	pollEvery = 10 * time.Millisecond
)

// BufferBytesMax returns the memory for buffered writes: three quarters of Go's soft memory limit,
// or less if that would not leave otherBytesMin. It is never less than bufferBytesMin.
func BufferBytesMax() int64 {
	heap := debug.SetMemoryLimit(-1)
	return max(min(heap/4*3, heap-otherBytesMin), bufferBytesMin)
}

// Buffers is the memory that a server keeps for its callers: transactions, the data of COPY, the
// bodies of requests, prepared statements and cursors. The code that keeps such data estimates its
// size, and reserves that in a Holding first. It is safe for concurrent use.
//
// Any caller may take memory while some is free; fits and fitsAlone say when it may take more. Once
// it is used up, a caller from the largest Share is refused. A caller from a smaller one waits
// instead, and if that does not help, the largest holder of the largest share is ended.
type Buffers struct {
	bytesMax   func() int64
	evictAfter time.Duration
	turn       chan struct{} // taken by the first caller that waits in Work
	spooled    atomic.Int64

	mu       sync.Mutex
	limit    int64 // the last result of bytesMax
	shares   Share[*Holder]
	promised int64 // the part of the shares that callers still wait for
	leaving  int64 // the part that evicted holders are about to release
	working  int64 // see Work
	// alone is the holder that was last allowed to exceed the limit, or nil.
	alone *Holder
}

// NewBuffers returns the memory of a server. Its limit is a function, such as BufferBytesMax,
// because a server of several books starts before the first ledger reads the setting memory_bytes.
func NewBuffers(bytesMax func() int64) *Buffers {
	return &Buffers{bytesMax: bytesMax, evictAfter: evictAfter, turn: make(chan struct{}, 1)}
}

// Book returns a user of the memory. The log gets its evictions, and must not block.
func (p *Buffers) Book(name string, log *slog.Logger) *Book {
	return &Book{Name: name, log: log, buffers: p, turn: make(chan struct{}, 1)}
}

// Holder is a session or a request that holds memory. A nil *Holder has no limits.
type Holder struct {
	book           *Book
	token, address string
	evict          func(*Refusal)

	// Buffers.mu guards these fields.
	share   *Share[*Holder] // nil after Close
	bytes   int64
	evicted bool
}

// Open returns a holder for a token's caller at an address. If the holder has to give way, evict is
// called once, before Close returns. It must make the caller end soon, and must not block.
func (b *Book) Open(token, address string, evict func(*Refusal)) *Holder {
	if b == nil {
		return nil
	}
	h, p := &Holder{book: b, token: token, address: address, evict: evict}, b.buffers
	p.mu.Lock()
	defer p.mu.Unlock()
	h.share = p.shares.Join(h, b.Name, token)
	return h
}

// Close releases all holdings of the holder. They must not be used afterwards.
func (h *Holder) Close() {
	if h == nil {
		return
	}
	p := h.book.buffers
	p.mu.Lock()
	defer p.mu.Unlock()
	h.add(-h.bytes)
	h.share.Leave(h)
	h.share = nil
	if p.alone == h {
		p.alone = nil
	}
}

func (h *Holder) add(n int64) {
	h.bytes += n
	h.share.Add(n)
	h.book.BufferBytes.Add(n)
	if h.evicted {
		h.book.buffers.leaving += n
	}
}

// Holding is the memory of a holder for one purpose, such as its transaction. The purposes are kept
// apart so that a small payment can use the reserve in a session with many prepared statements.
// The zero value has no limits. One goroutine uses it at a time.
type Holding struct {
	Holder *Holder
	// MayExceed lets the holding exceed the limit while no other holder has much; see fitsAlone.
	MayExceed bool

	bytes int64
}

// Set makes the holding n bytes, whatever the limit. It is for memory that is released, or that is
// allocated already.
func (h *Holding) Set(n int) {
	if h.Holder == nil || int64(n) == h.bytes {
		return
	}
	p := h.Holder.book.buffers
	p.mu.Lock()
	defer p.mu.Unlock()
	h.Holder.add(int64(n) - h.bytes)
	h.bytes = int64(n)
}

// Grow makes the holding at least n bytes. It may wait. The error is a *Refusal, or the cause of
// ctx; the holding is then unchanged.
func (h *Holding) Grow(ctx context.Context, n int) error {
	more := int64(n) - h.bytes
	if h.Holder == nil || more <= 0 {
		return nil
	}
	if err := h.Holder.book.buffers.grant(ctx, h, int64(n), more); err != nil {
		return err
	}
	switch {
	case more >= collectStep:
		// A large block may not fit into the gaps between garbage. The heap would then map more
		// memory, which counts against ulimit -d for ever. So collect at half of the limit.
		collectIfOver(debug.SetMemoryLimit(-1) / 2)
	case int64(n)/collectStep > h.bytes/collectStep:
		collectIfOver(debug.SetMemoryLimit(-1))
	}
	h.bytes = int64(n)
	return nil
}

// grant gives a holding more bytes, by which it grows to n.
func (p *Buffers) grant(ctx context.Context, holding *Holding, n, more int64) (err error) {
	h := holding.Holder
	p.mu.Lock()
	defer p.mu.Unlock()
	h.add(more)
	switch {
	case p.fits(h, n, p.promised):
	case holding.MayExceed && p.fitsAlone(h):
		p.alone = h
	default:
		err = p.await(ctx, h, n, more)
	}
	if err != nil {
		h.add(-more)
	}
	return err
}

// collectIfOver waits for a garbage collection if the heap exceeds a size. Memory that was
// released stays in the heap until then, and Go lets a program that allocates quickly run ahead of
// the collector. Only callers with large holdings wait here, so they pay for their own garbage.
func collectIfOver(bytes int64) {
	heap := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	metrics.Read(heap)
	if heap[0].Value.Uint64() > uint64(bytes) {
		runtime.GC()
	}
}

// fits reports whether a holding of n bytes, which the shares include already, is within the limit.
// ahead is the memory that earlier callers are waiting for, which a large holding must leave to
// them. A small holding may use the reserve beyond the limit.
func (p *Buffers) fits(h *Holder, n, ahead int64) bool {
	used := p.shares.Used() - p.promised
	// A small holding does not read the limit while there is plenty, because that takes a lock of
	// Go's allocator.
	if n > smallBytes || used > p.limit {
		p.limit = p.bytesMax()
	}
	if n > smallBytes {
		return used+ahead <= p.limit
	}
	if p.alone != nil { // its excess is not taken from the reserve
		used -= max(p.alone.bytes-p.limit, 0)
	}
	// A share that is large already gets only half of the reserve, so that it cannot use all of it
	// up with many small holdings.
	if h.share.Used() > reserveBytes {
		return used <= p.limit+reserveBytes/2
	}
	return used <= p.limit+reserveBytes
}

// fitsAlone reports whether a holder may exceed the limit because the others have almost nothing.
// The limit of a small heap leaves memory for the commits and garbage of many large writers. One
// writer needs less of that, and so may have three quarters of any heap, up to half as much again
// as the limit. Another large writer makes it give way as usual.
func (p *Buffers) fitsAlone(h *Holder) bool {
	most := min(p.limit/2*3, debug.SetMemoryLimit(-1)/4*3)
	return !h.evicted && h.bytes <= most && p.shares.Used()-h.bytes <= p.limit/16
}

// await waits until a holding that has grown by more bytes to n fits, or until it has to give up.
// The caller holds mu.
func (p *Buffers) await(ctx context.Context, h *Holder, n, more int64) error {
	for began := time.Now(); ; {
		rival, waited := h.share.Rival(), time.Since(began)
		// Give up if there is no larger share to take memory from, if this holder is being ended,
		// if it would exceed the limit even alone, or if it has waited too long.
		if rival == nil || h.evicted || h.bytes > p.limit || waited > waitMax {
			h.book.Refusals[Memory].Add(1)
			return p.refusal(h)
		}
		// End another holder only if the evictions that are under way will not free enough.
		if waited >= p.evictAfter && p.shares.Used()-p.leaving > p.limit {
			p.evictFrom(rival)
		}
		p.promised += more
		p.mu.Unlock()
		err := pause(ctx)
		p.mu.Lock()
		p.promised -= more
		if err != nil || p.fits(h, n, 0) {
			return err
		}
	}
}

// evictFrom ends the largest holder of a share.
func (p *Buffers) evictFrom(share *Share[*Holder]) {
	var largest *Holder
	for h := range share.Members() {
		if !h.evicted && h.bytes > 0 && (largest == nil || h.bytes > largest.bytes) {
			largest = h
		}
	}
	if largest == nil {
		return
	}
	largest.evicted = true
	p.leaving += largest.bytes
	why := p.refusal(largest)
	largest.book.NoteEviction(largest.token, largest.address, why)
	largest.evict(why)
}

func (p *Buffers) refusal(h *Holder) *Refusal {
	if h.bytes > p.limit {
		return &Refusal{
			Limit: Memory, Hint: "Send the rows in several smaller statements or transactions.",
			Message: fmt.Sprintf("the session needs more than the server's %d MiB of memory for "+
				"buffered writes", p.limit>>20),
		}
	}
	if !h.evicted && h.share.Rival() != nil {
		return &Refusal{
			Limit: Memory, Hint: "Try again in a moment.",
			Message: fmt.Sprintf("the server's %d MiB of memory for buffered writes are in use",
				p.limit>>20),
		}
	}
	return &Refusal{
		Limit: Memory,
		Hint:  "Try again when other transactions have ended, or send fewer of them at once.",
		Message: fmt.Sprintf("%s has used up its share of the %d MiB of memory for buffered writes",
			h.book.Whose(h.token), p.limit>>20),
	}
}

// pause waits for pollEvery. Callers wait only while the memory is used up, so polling costs
// nothing in ordinary use.
func pause(ctx context.Context) error {
	select {
	case <-time.After(pollEvery):
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}
