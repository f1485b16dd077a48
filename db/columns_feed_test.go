package db

import (
	"errors"
	"slices"
	"testing"

	"juno"
	"juno/db/internal/store"
)

func TestDeadlinesMakeNeitherIndexesNorBlocksReadTheLog(t *testing.T) {
	read := func(deadline string) int64 {
		w := newWriter()
		w.genesis.Contracts = juno.RulesVersion()
		w.log = newMemoryLog(juno.Pos{Hash: w.genesis.ID()})
		for i := range store.TimeBlock / 2 {
			const lines = `debit "a" 1 XXX, credit "b" 1 XXX`
			w.text(`Post tag "k" "v" %s`, lines)
			w.text(`Post ref "%d" memo "m" tag "k" "w" pending %s %s`, i, deadline, lines)
			w.time += 48 * 3600 * 1000
			w.log.append(w.entry(juno.EntryNoop, nil))
		}
		log := &readLog{memoryLog: w.log}
		o := w.smallBlocks(t.TempDir(), 16)
		o.Log = log
		l := mustOpen(t, o)
		for entries := range slices.Chunk(w.log.entries, 50) {
			mustApply(t, l, entries...)
		}
		if err := l.Flush(t.Context()); err != nil {
			t.Fatal(err)
		}
		if err := l.columns.Build(t.Context(), l.Applied()+1); err != nil {
			t.Fatal(err)
		}
		n := log.read.Load()
		checkAllColumns(t, l)
		return n
	}
	want := read("")
	for _, deadline := range []string{"for 1 hour", "for 1 hour then capture"} {
		if got := read(deadline); got != want {
			t.Errorf("%s: %d entries were read, and %d without deadlines", deadline, got, want)
		}
	}
}

// A comparison with the replay takes the blocks that execution gives for right. So this test holds
// them against the parser, byte by byte.
func TestBlocksOfExecutionEqualThoseOfTheParser(t *testing.T) {
	for seed := range int64(9) {
		w := randomMovements(seed, 300)
		l := mustOpen(t, w.smallBlocks(t.TempDir(), 16))
		for entries := range slices.Chunk(w.log.entries, 50) {
			mustApply(t, l, entries...)
		}
		err := errors.Join(l.Flush(t.Context()), l.columns.Build(t.Context(), l.Applied()+1))
		end, errEnd := l.columns.End(t.Context())
		if err = errors.Join(err, errEnd, l.columns.Verify(t.Context())); err != nil || end < 280 {
			t.Errorf("seed %d: the blocks end at %d: %v", seed, end, err)
		}
	}
}

func TestCompareParsesTheLogOnce(t *testing.T) {
	w, l, log := paidLedger(t, func(*Options) {})
	checkAllColumns(t, l)
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	read := func(blockEntries int) int64 {
		o := w.smallBlocks(l.options.Dir, blockEntries)
		o.Log = log
		log.read.Store(0)
		if f := compared(t, o); !f.OK || f.Detail != "" {
			t.Fatalf("%+v", f)
		}
		return log.read.Load()
	}
	// A replay with larger blocks has other files, so the stored blocks are derived from the log.
	if same, other := read(16), read(32); other-same < 80 {
		t.Errorf("%d entries were read for equal blocks, and %d for others", same, other)
	}
}
