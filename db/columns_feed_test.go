package db

import (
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
