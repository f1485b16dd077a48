package views

import (
	"fmt"
	"strings"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/internal/books/imports"
	"juno/internal/command/journal"
)

// ImportRecords returns the records of imports, those of one id together.
func (v *View) ImportRecords() (sql.Cursor[books.ImportRecord], error) {
	prefix := append([]byte{journal.ReferenceKind}, imports.Prefix...)
	w := v.walkKeys(prefix, books.Keys{}, v.at)
	next := func() (*books.ImportRecord, error) {
		for v.ctx.Err() == nil {
			if more, err := w.advance(); !more {
				return nil, err
			}
			ref, err := journal.ParseReference(w.Value)
			if err != nil {
				return nil, v.l.store.Damaged(fmt.Errorf("reference %.80q: %w", w.Key, err))
			}
			reference, client, _ := strings.Cut(string(w.Key[1:]), "\x00")
			if r, ok := imports.Parse(reference, ref.Value); ok {
				return &books.ImportRecord{
					Record: r, Signer: client, LogIndex: ref.Index, CommittedAt: ref.Time,
				}, nil
			}
		}
		return nil, v.ctx.Err()
	}
	return &cursor[books.ImportRecord]{ctx: v.ctx, next: next, end: w.Close}, nil
}

// DatedAfter returns the last entry whose references lack their accounting dates.
func (v *View) DatedAfter() (juno.Index, error) {
	if rules, err := v.Rules(); rules < juno.RulesAtomic || err != nil {
		return v.at, err
	}
	raised, _, err := store.Parsed(v.l.store, []byte(journal.RaisedKey), v.at, journal.ParseRaised)
	if !raised.HidesDates(raised.Index) {
		return 0, err
	}
	return raised.Index, err
}

// ImportRecords returns the records of the reader's client, and those of statements of the scope.
func (l *limitedView) ImportRecords() (sql.Cursor[books.ImportRecord], error) {
	rows, err := l.v.ImportRecords()
	return filtered(l, rows, err, func(r *books.ImportRecord) (books.ImportRecord, bool) {
		return books.ImportRecord{
			Record: r.Record, Signer: l.client(r.Signer), LogIndex: r.LogIndex,
			CommittedAt: r.CommittedAt,
		}, l.scope.Owns(r.Signer) || r.Account != "" && l.scope.Covers(r.Account)
	})
}

// DatedAfter tells when the rules were raised, which every reader may know.
func (l *limitedView) DatedAfter() (juno.Index, error) { return l.v.DatedAfter() }
