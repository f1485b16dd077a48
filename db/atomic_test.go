package db

import (
	"fmt"
	"slices"
	"testing"

	"juno"
	"juno/db/sql"
	"juno/internal/test/testenv"
)

// atomicWriter returns a log of a payment and an atomic batch of 3,000, from entry 2 on.
func atomicWriter() *writer {
	w := newWriter()
	w.genesis.Contracts = juno.RulesAtomic
	w.log = newMemoryLog(juno.Pos{Hash: w.genesis.ID()})
	w.transfer("a", "b", 1)
	texts := make([]string, 3000)
	for i := range texts {
		texts[i] = fmt.Sprintf("transfer(a->payee%d, 1%%1)", i)
	}
	w.atomic(texts)
	return w
}

// atomic appends an atomic batch.
func (w *writer) atomic(texts []string) {
	commands := make([]juno.Command, len(texts))
	for i, text := range texts {
		commands[i] = juno.Command{Language: juno.CommandLanguage(text), Text: text}
	}
	head, payloads := juno.SignAtomicBatch(w.client, w.genesis.ID(), w.request+1, commands)
	w.request += juno.RequestID(len(texts))
	e := w.entry(juno.EntryBatchHead, head.Payload())
	w.log.append(e)
	for _, e.Payload = range payloads {
		e.Index, e.Type = e.Index+1, juno.EntryCommand
		w.log.append(e)
	}
}

// What was stored of a batch is left behind each time, as a crash would.
func TestAStopInsideAnAtomicBatchLeavesNoneOfIt(t *testing.T) {
	testenv.Slow(t)
	w, dir := atomicWriter(), t.TempDir()
	whole := mustOpen(t, w.options(t.TempDir()))
	mustApply(t, whole, w.log.entries...)
	_, want, err := whole.StateHash(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, stop := range []juno.Index{2, 3, 1500, 3001, 700} {
		l, err := Open(killedOptions(w, dir))
		if err != nil || l.Applied() > 1 {
			t.Fatalf("before the stop at %d: %v, or a part is applied", stop, err)
		}
		mustApply(t, l, w.log.entries[l.Applied():stop]...)
		if got := l.Head().Index; got > 1 {
			t.Errorf("entry %d is published after entry %d", got, stop)
		}
		if err := l.Close(); err != nil {
			t.Fatal(err)
		}
	}
	l := mustOpen(t, killedOptions(w, dir))
	if err := l.Replay(t.Context(), 10, nil); err != nil {
		t.Fatal(err)
	}
	if pos, got, err := l.StateHash(t.Context()); err != nil || pos.Index != 3002 || got != want {
		t.Errorf("state %s at %s, %v; want %s at 3002", got.Short(), pos, err, want.Short())
	}
}

func TestAnAuditThatEndsInsideAnAtomicBatchCoversIt(t *testing.T) {
	w := atomicWriter()
	l := mustOpen(t, w.options(t.TempDir()))
	mustApply(t, l, w.log.entries...)
	found, err := l.Audit(t.Context(), sql.VerifyRequest{Kind: sql.VerifyBalances, To: 100}, nil)
	if err != nil || len(found) != 1 || !found[0].OK || found[0].To != 3003 {
		t.Errorf("findings %+v, %v; want a good one up to 3003", found, err)
	}
}

func TestReportsDoNotWaitForALargeBatch(t *testing.T) {
	w := atomicWriter()
	before := w.log.LastIndex()
	w.atomic(slices.Repeat([]string{"transfer(a->b, 1%1)"}, largeBatchCommands))
	l := mustOpen(t, w.options(t.TempDir()))
	inside, last := before+100, w.log.LastIndex()
	for _, c := range [][3]juno.Index{{0, inside, before}, {inside, last, last}} {
		from, to, want := c[0], c[1], c[2]
		mustApply(t, l, w.log.entries[from:to]...)
		if err := l.projector.await(t.Context(), to); err != nil {
			t.Fatal(err)
		}
		if pos, _, err := l.Projected(t.Context()); err != nil || pos.Index != want {
			t.Errorf("after entry %d: position %s, %v, want %d", to, pos, err, want)
		}
		if rules, err := l.Rules(t.Context()); err != nil || rules != juno.RulesAtomic {
			t.Errorf("after entry %d: rules %d, %v", to, rules, err)
		}
	}
}

// The batch fills several batches of the projector. It creates an account, freezes another, limits
// a client, changes an earlier reference and scans, all of which a refusal must undo.
func TestAnAtomicBatchInPlaceEqualsOneOnACopy(t *testing.T) {
	testenv.Slow(t)
	w := atomicWriter()
	const pays = `debit "a" 1 XXX, credit "b" 1 XXX`
	w.text(`Post ref "early" %s`, pays)
	texts := []string{
		`Reverse "early"`, `transfer(payee1->new, 1%1)`, `SetAccount "payee1" status frozen`,
		`SetQuota "bob" 0`,
	}
	for i := range 3 * windowEntries {
		texts = append(texts, fmt.Sprintf(`Post ref "%d" memo "%02500[1]d" %s`, i, pays))
	}
	texts = append(texts, "ObserveAccount b", `transfer(payee1->new, 1%1)`)
	refused := int(w.log.LastIndex())
	w.atomic(texts)
	applied := int(w.log.LastIndex())
	w.atomic(texts[:len(texts)-1])
	entries := w.log.entries

	copied := mustOpen(t, w.options(t.TempDir()))
	want := slices.Concat(mustApply(t, copied, entries[:refused+1]...),
		mustApply(t, copied, entries[refused+1:applied+1]...),
		mustApply(t, copied, entries[applied+1:]...))
	_, wantHash, _ := copied.StateHash(t.Context())
	for cacheBytes, once := range map[int]bool{64 << 20: true, 6 << 20: false} {
		o := w.options(t.TempDir())
		o.CacheBytes = cacheBytes
		l := mustOpen(t, o)
		got := mustApply(t, l, entries[:applied]...)
		if l.OverQuota("bob") {
			t.Error("the quota of the refused batch is in force")
		}
		l.effects.Reset() // only a second execution uses them
		got = append(got, mustApply(t, l, entries[applied:]...)...)
		if twice := len(l.effects.Writes) > 0; twice == once || !l.OverQuota("bob") {
			t.Errorf("%d bytes: executed twice: %v, or not applied", cacheBytes, twice)
		}
		_, hash, err := l.StateHash(t.Context())
		if err != nil || hash != wantHash || !slices.Equal(got, want) {
			t.Errorf("%d bytes: other results, or another state hash: %v", cacheBytes, err)
		}
	}
}

// stallingLog stops the projection after an entry, until resume is closed.
type stallingLog struct {
	*memoryLog
	after  juno.Index
	resume chan struct{}
}

func (s stallingLog) Pos(index juno.Index) (juno.Pos, error) {
	if index > s.after {
		<-s.resume
	}
	return s.memoryLog.Pos(index)
}

func TestWritersDoNotWaitForTheProjectionOfALargeBatch(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const payment = "transfer(source->a, 1 XXX)"
	w := atomicWriter()
	w.text(`Open "source" floor none`)
	log, o := stallingLog{w.log, w.log.LastIndex(), make(chan struct{})}, w.options(t.TempDir())
	o.Log, o.noColumns, o.CacheBytes = log, true, cacheBytesDefault
	w.atomic(slices.Repeat([]string{payment}, lagEntriesMax))
	l := mustOpen(t, o)
	defer close(log.resume)
	if all := mustApply(t, l, w.log.entries...); all[len(all)-1].Status != juno.StatusOK {
		t.Fatalf("the batch is refused: %+v", all[len(all)-1])
	}
	l.projector.mu.Lock()
	defer l.projector.mu.Unlock()
	if l.projector.lagging() {
		t.Error("the next writer would wait")
	}
}
