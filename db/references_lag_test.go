package db

import (
	"fmt"
	"math/rand"
	"sync"
	"testing"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/test/testenv"
)

// heldLog stops the projection while it is locked, since that begins by asking for a position.
type heldLog struct {
	*memoryLog
	sync.RWMutex
}

func (h *heldLog) Pos(index juno.Index) (juno.Pos, error) {
	h.RLock()
	defer h.RUnlock()
	return h.memoryLog.Pos(index)
}

// retrier pays with references, and knows what must become of each payment.
type retrier struct {
	*writer
	paid int                   // the references below it are used
	want map[juno.Index]string // the outcomes
}

func retriedPayment(n int) string {
	return fmt.Sprintf(`Post ref "%036d" debit "source" 1 XXX, credit "a" 1 XXX`, n)
}

// pay appends new payments, and repeats earlier ones at every distance.
func (r *retrier) pay(rng *rand.Rand, n int) {
	for range n {
		if back := 1 + rng.Intn(1<<rng.Intn(15)); back <= r.paid && rng.Intn(3) == 0 {
			r.want[r.text("%s", retriedPayment(r.paid-back)).Index] = "replayed"
			continue
		}
		r.want[r.text("%s", retriedPayment(r.paid)).Index] = "paid"
		r.paid++
	}
}

// batch appends an atomic batch of n consecutive references, and then some others.
func (r *retrier) batch(want string, from, n int, others ...int) {
	var texts []string
	for i := range n {
		texts = append(texts, retriedPayment(from+i))
	}
	for _, other := range others {
		texts = append(texts, retriedPayment(other))
	}
	r.atomic(texts)
	for i := range juno.Index(len(texts)) {
		r.want[r.log.LastIndex()-i] = want
	}
}

// batches appends atomic batches that are refused after their trial, one that applies, and that one
// again.
func (r *retrier) batches(n int) {
	r.batch("refused", r.paid, n-1, r.paid-1)
	r.batch("refused", r.paid, n-1, r.paid)
	r.batch("paid", r.paid, n)
	r.batch("replayed", r.paid, n)
	r.paid += n
}

// check applies the rest of the log, up to piece entries at a time.
func (r *retrier) check(t *testing.T, l *Ledger, piece int) {
	for rest := r.log.entries[l.Applied():]; len(rest) > 0; {
		results := mustApply(t, l, rest[:min(piece, len(rest))]...)
		for i := range results {
			got := "paid"
			if _, replayed := journal.Replayed(&results[i]); replayed {
				got = "replayed"
			} else if results[i].Status != juno.StatusOK {
				got = "refused"
			}
			if want := r.want[rest[i].Index]; want != "" && got != want {
				t.Fatalf("entry %d is %s, want %s: %+v", rest[i].Index, got, want, results[i])
			}
		}
		rest = rest[len(results):]
	}
}

// A reference is found wherever it is on its way from execution to the files.
func TestAReferencePaysOnceUnderAnyLag(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	r := &retrier{writer: atomicWriter(), want: make(map[juno.Index]string)}
	r.text(`Open "source" floor none`)
	rng, log, o := rand.New(rand.NewSource(16)), &heldLog{memoryLog: r.log}, r.options(t.TempDir())
	o.Log, o.noColumns, o.referenceLayout.BufferBytes = log, true, 256<<10
	l := mustOpen(t, o)
	for round := range 12 {
		r.pay(rng, 200<<rng.Intn(6))
		r.batches(2 + rng.Intn(2*windowEntries))
		r.pay(rng, 500)
		func() {
			if round%2 == 0 {
				log.Lock()
				defer log.Unlock()
			}
			r.check(t, l, 40<<rng.Intn(8))
		}()
		if round%3 == 0 {
			if err := l.Flush(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
	}
	largest := testenv.Size(t, 5000, juno.AtomicCommandsMax)
	r.batches(largest)
	r.pay(rng, 2000)
	r.check(t, l, 3*largest/2)
	checkQueries(t, mustEngine(t, l), []queryCase{{
		"SELECT count(*) FROM transfers WHERE source = 'source'", fmt.Sprint(r.paid),
	}})
}

// What was looked up ahead is not believed once the changes since then are no longer in memory.
func TestAnOldLookupOfAReferenceIsRepeated(t *testing.T) {
	t.Parallel()
	w := atomicWriter()
	w.text(`Open "source" floor none`)
	l := mustOpen(t, w.options(t.TempDir()))
	mustApply(t, l, w.log.entries...)
	commands := make([]prepared, 1)
	c := &commands[0]
	var f finder
	first := w.text("%s", retriedPayment(0))
	(&decoder{rules: juno.RulesAtomic, seed: l.cache.seed}).decode(c, &first)
	f.begin(l)
	f.find(commands)
	key := journal.AppendReferenceKey(nil, fmt.Sprintf("%036d", 0), "alice")
	if !c.unused.has(key) {
		t.Fatalf("%q are unused", c.unused.keys)
	}
	for n := 1; n == 1 || l.references.Get(key) != nil; {
		for end := n + 1000; n < end; n++ {
			w.text("%s", retriedPayment(n))
		}
		mustApply(t, l, w.log.entries[l.Applied():]...)
		if err := l.Flush(t.Context()); err != nil || n > 20_000 {
			t.Fatal(n, err)
		}
	}
	l.command = c
	if value, err := l.State().Get(key); value == nil {
		t.Errorf("the reference is unused: %v", err)
	}
}
