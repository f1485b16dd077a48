package sql

import (
	"fmt"
	"strings"

	"juno"
	"juno/db/internal/books"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// sumOfImport adds up a count over the records of one import. An import, one run of juno import,
// sends its commands in batches, and leaves records about them in the state.
func sumOfImport(r books.ImportRun, count func(*books.ImportRecord) int) (n int64) {
	for i := range r {
		n += int64(count(&r[i]))
	}
	return n
}

// batchesOfImport returns the log entries of an import as a JSON array of inclusive ranges. Each
// record is directly followed by the commands that it counts, so a record at entry 17 with 8
// commands gives [[18,25]].
func batchesOfImport(r books.ImportRun) string {
	var all []string
	for i := range r {
		if at, n := r[i].LogIndex, juno.Index(r[i].Commands); n > 0 {
			all = append(all, fmt.Sprintf("[%d,%d]", at+1, at+n))
		}
	}
	return "[" + strings.Join(all, ",") + "]"
}

func openImports(v View, _ *scan) (Cursor[books.ImportRun], error) {
	b, err := booksOf(v)
	if err != nil {
		return nil, err
	}
	records, err := b.ImportRecords()
	return books.ImportRuns(records), err
}

func importsTable() *tableInfo {
	type row = books.ImportRun
	type record = books.ImportRecord
	// Most columns show a field of the import's first record, or sum a count over all its records.
	first := func(name string, k kind, doc string, get func(*result, *record)) field[row] {
		return f(name, k, pushNone, doc, func(o *result, r *row) { get(o, &(*r)[0]) })
	}
	count := func(name, doc string, of func(*record) int) field[row] {
		return f(name, kindInteger, pushNone, doc,
			func(o *result, r *row) { o.integer(sumOfImport(*r, of)) })
	}
	return table(tableInfo{
		name: "imports", doc: "runs of juno import, as their signers have recorded them",
		key: "log_index, as_of", unique: [][]string{{"log_index"}},
		access: accessFiltered, notNull: "id added matched known recategorized committed_at",
	}, []field[row]{
		first("id", kindText, "what juno import --undo takes",
			func(o *result, r *record) { o.string(r.ID) }),
		first("file_name", kindText, "name of the file, without its directory",
			func(o *result, r *record) { o.text(r.File) }),
		first("digest", kindText, "SHA-256 of the file, hexadecimal",
			func(o *result, r *record) { o.text(r.Digest) }),
		first("account", kindText, "account of a statement; NULL: the file is none",
			func(o *result, r *record) { o.text(r.Account) }),
		first("signer", kindText, "client that signed",
			func(o *result, r *record) { o.text(r.Signer) }),
		count("added", "entries that it posted", func(r *record) int { return r.Added }),
		count("matched", "rows that it linked with entries of the books",
			func(r *record) int { return r.Rows() }),
		first("known", kindInteger, "rows that the ledger had",
			func(o *result, r *record) { o.integer(int64(r.Known)) }),
		count("recategorized", "known rows that it moved to other accounts",
			func(r *record) int { return r.Recategorized }),
		first("log_index", kindIndex, "its first log entry",
			func(o *result, r *record) { o.index(r.LogIndex) }),
		first("committed_at", kindInstant, "commit time of that entry",
			func(o *result, r *record) { o.time(r.CommittedAt) }),
		f("undone_by", kindIndex, pushNone, "log entry that completed its undo",
			func(o *result, r *row) { o.index(r.UndoneBy()) }),
		hidden(first("selection", kindText, "sheet, bank account and unit that options chose",
			func(o *result, r *record) { o.text(r.Selection) })),
		hidden(f("batches", kindText, pushNone, "its ranges of log indexes, as a JSON array",
			func(o *result, r *row) { o.string(batchesOfImport(*r)) })),
		hidden(first("statements", kindText, "days and balances of its statement, encoded",
			func(o *result, r *record) { o.text(journal.FormatBankStatements(r.Statements...)) })),
	}, openImports)
}

// linkRow is the link number n of the record of. A link says that a row of a bank statement is the
// same payment as a journal entry that the books already had.
type linkRow struct {
	*imports.Link
	of *books.ImportRecord
	n  int
}

// linkRows makes a row of each link of the imports that are not undone.
type linkRows struct {
	Cursor[books.ImportRun]
	rest books.ImportRun // the remaining records of the current import
	n    int             // the next link of rest[0]
}

// Next implements Cursor.
func (c *linkRows) Next() (*linkRow, error) {
	for len(c.rest) == 0 || c.n == len(c.rest[0].Links) {
		if len(c.rest) > 0 {
			c.rest, c.n = c.rest[1:], 0
			continue
		}
		run, err := c.Cursor.Next()
		if run == nil || err != nil {
			return nil, err
		}
		if run.UndoneBy() == 0 {
			c.rest = *run
		}
	}
	row := &linkRow{&c.rest[0].Links[c.n], &c.rest[0], c.n}
	c.n++
	return row, nil
}

func importLinksTable() *tableInfo {
	type row = linkRow
	return table(tableInfo{
		name: "import_links", doc: "rows of statements that juno import has matched with entries",
		key: "linked_index, link, as_of", unique: [][]string{{"linked_index", "link"}},
		access:  accessFiltered,
		notNull: "import_id date amount currency log_index entry entry_date",
	}, []field[row]{
		f("import_id", kindText, pushNone, "id of the import",
			func(o *result, r *row) { o.string(r.of.ID) }),
		f("signer", kindText, pushNone, "client that signed it",
			func(o *result, r *row) { o.text(r.of.Signer) }),
		f("account", kindText, pushNone, "account of the statement",
			func(o *result, r *row) { o.text(r.of.Account) }),
		f("date", kindDate, pushNone, "date of the row",
			func(o *result, r *row) { o.string(r.Date.String()) }),
		f("amount", kindExact, pushNone, "the linked amount; positive if it comes in",
			func(o *result, r *row) { o.amount(r.Amount) }),
		f("currency", kindText, pushNone, "what the amount is in",
			func(o *result, r *row) { o.string(r.Currency) }),
		f("log_index", kindIndex, pushNone, "log entry that holds the journal entry",
			func(o *result, r *row) { o.integer(r.LogIndex) }),
		f("entry", kindInteger, pushNone, "place of the journal entry in its command, from 0",
			func(o *result, r *row) { o.integer(r.Entry) }),
		f("reference", kindText, pushNone, "its reference",
			func(o *result, r *row) { o.text(r.Reference) }),
		f("entry_date", kindDate, pushNone, "its accounting date",
			func(o *result, r *row) { o.string(r.EntryDate.String()) }),
		f("linked_index", kindIndex, pushNone, "log entry that recorded the link",
			func(o *result, r *row) { o.index(r.of.LogIndex) }),
		f("link", kindInteger, pushNone, "place of the link in that entry, from 0",
			func(o *result, r *row) { o.integer(int64(r.n)) }),
		hidden(f("text_hash", kindText, pushNone, "hash of the row's description",
			func(o *result, r *row) { o.text(r.Text) })),
		hidden(f("id_hash", kindText, pushNone, "hash of the row's id",
			func(o *result, r *row) { o.text(r.ID) })),
		hidden(f("tagged", kindBoolean, pushNone, "the import has tagged the entry",
			func(o *result, r *row) { o.bool(r.Tagged) })),
	}, func(v View, s *scan) (Cursor[row], error) {
		runs, err := openImports(v, s)
		return &linkRows{Cursor: runs}, err
	})
}
