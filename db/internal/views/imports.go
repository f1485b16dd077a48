package views

import (
	"cmp"
	"fmt"
	"strings"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// ImportRecords returns the records that the importer of files, such as bank statements, stores
// about its imports. They are references with a reserved prefix, and the records of one import are
// consecutive.
//
// A record can name an account, have statements, which are the balances that the file gives for
// accounts, and have links, which say that an existing entry accounts for a row of the file. Any
// client can write such a record. So ImportRecords removes these parts unless the signer spoke for
// their accounts, which means that it could have asserted their balances (see speakers.go).
func (v *View) ImportRecords() (sql.Cursor[books.ImportRecord], error) {
	prefix := append([]byte{journal.ReferenceKind}, imports.Prefix...)
	w := v.walkKeys(prefix, books.Keys{}, v.at)
	filter := importFilter{v: v}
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
			parsed, ok := imports.Parse(reference, ref.Value)
			if !ok {
				continue
			}
			r := &books.ImportRecord{
				Record: parsed, Signer: client, LogIndex: ref.Index, CommittedAt: ref.Time,
			}
			if keep, err := filter.apply(r); keep || err != nil {
				return r, err
			}
		}
		return nil, v.ctx.Err()
	}
	return &cursor[books.ImportRecord]{ctx: v.ctx, next: next, end: w.Close}, nil
}

// importFilter removes from the records of imports what they say about accounts for which their
// signer did not speak. It must get the records in the order of their keys.
type importFilter struct {
	v *View
	// id is the import of the previous record.
	id string
	// accounts has, by signer, an account about which the import with that id says something.
	accounts map[string]string
}

// apply removes the statements, the links and the account of a record unless its signer spoke for
// their accounts. The rest stays, so that the signer can undo the import's payments. The record of
// an undo is not changed if the signer's earlier records name an account. keep is false only for
// such a record, if its signer no longer spoke for that account.
func (f *importFilter) apply(r *books.ImportRecord) (keep bool, err error) {
	if r.ID != f.id {
		f.id, f.accounts = r.ID, map[string]string{}
	}
	by := author{client: r.Signer, index: r.LogIndex}
	// An undo is checked against an account of the same signer's earlier records of this import.
	if account := f.accounts[r.Signer]; r.Part == imports.UndoPart && account != "" {
		return f.v.speaksFor(by, account)
	}
	accounts, err := f.v.subjectsOf(&r.Record)
	for _, account := range accounts {
		if ok, err := f.v.speaksFor(by, account); !ok || err != nil {
			r.Account, r.Statements, r.Links = "", nil, nil
			return true, err
		}
	}
	if len(accounts) > 0 {
		f.accounts[r.Signer] = accounts[0]
	}
	return true, err
}

// subjectsOf returns the accounts that a record says something about. The record's own account need
// not exist: it may be only a common parent, such as "bank" for statements of "bank:checking" and
// "bank:savings".
func (v *View) subjectsOf(r *imports.Record) (all []string, _ error) {
	for i := range r.Statements {
		all = append(all, r.Statements[i].Account)
	}
	// The links of a record are dropped if it has no account to check them against.
	if r.Account == "" {
		r.Links = nil
		return all, nil
	}
	// The record's account covers the first statement's, so checking the statements is enough.
	if len(r.Links) == 0 && len(all) > 0 && imports.Covers(r.Account, all[0]) {
		return all, nil
	}
	_, exists, err := v.storedAccount(r.Account)
	if exists || len(r.Links) > 0 || err != nil {
		return append(all, r.Account), err
	}
	// The name is no account, so use the first account below it. The character ';' follows ':'.
	below, err := v.FirstAccount(books.Keys{From: r.Account + ":", To: r.Account + ";"})
	return append(all, cmp.Or(below, r.Account)), err
}

// DatedAfter returns the log index after which references record their accounting dates, or 0 if no
// reference lacks its date. References have dates only since juno.RulesAtomic, so under older rules
// it returns the view's index.
func (v *View) DatedAfter() (juno.Index, error) {
	if rules, err := v.Rules(); rules < juno.RulesAtomic || err != nil {
		return v.at, err
	}
	// Only an upgrade from rules under which entries have named dates leaves references without
	// them.
	raised, _, err := store.Parsed(v.l.store, []byte(journal.RaisedKey), v.at, journal.ParseRaised)
	if !raised.HidesDates(raised.Index) {
		return 0, err
	}
	return raised.Index, err
}

// ImportRecords returns the records that the reader's client signed, and the records about accounts
// in the scope.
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
