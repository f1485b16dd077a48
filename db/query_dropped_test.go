package db

import (
	"context"
	"sync/atomic"
	"testing"

	"juno"
	"juno/db/sql"
	"juno/internal/access/scope"
	sqlquery "juno/internal/query"
)

// droppingLog begins at another entry once that is set.
type droppingLog struct {
	*memoryLog
	start atomic.Pointer[juno.Pos]
}

func (l *droppingLog) Start() juno.Pos {
	if start := l.start.Load(); start != nil {
		return *start
	}
	return l.memoryLog.Start()
}

// droppingLedger drops entries just after a statement has asked for the first one.
type droppingLedger struct {
	tunedLedger
	drop func()
}

func (l droppingLedger) FirstEntry() juno.Index {
	defer l.drop()
	return l.Ledger.FirstEntry()
}

func TestEntriesDroppedDuringAStatementAreReported(t *testing.T) {
	w := auditBooks(1, 100)
	log := &droppingLog{memoryLog: w.log}
	o := w.smallBlocks(t.TempDir(), 16)
	o.Log = log
	l := mustOpen(t, o)
	mustApply(t, l, w.log.entries...)
	query(t, mustEngine(t, l), "SELECT count(*) FROM postings") // which waits for the blocks
	var source sql.Source = droppingLedger{tunedLedger{l, eagerLimits}, func() {
		log.start.Store(new(w.log.suffix(90).Start()))
	}}
	e := mustEngine(t, source)
	assets, _ := scope.New([]string{"assets"})
	for text, needsThem := range map[string]bool{
		"SELECT * FROM diffs":                                    true,
		"SELECT count(*) FROM postings":                          true,
		"SELECT * FROM transfers WHERE source = 'assets:bank:0'": true,
		"SELECT op FROM postings WHERE log_index > 100":          false,
		"SELECT name, balance FROM accounts":                     false,
	} {
		for _, ctx := range []context.Context{t.Context(), scope.With(t.Context(), assets)} {
			log.start.Store(nil)
			got, err := outcome(ctx, e, juno.Query{Text: text})
			gap, missing := sqlquery.AsMissingHistory(err)
			if needsThem && (!missing || gap.Last != 90) || !needsThem && err != nil {
				t.Errorf("%s: %.100s", text, got)
			}
		}
	}
}
