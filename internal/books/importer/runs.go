package importer

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sort"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// run is an earlier import: a row of the table imports.
type run struct {
	// id names the import, file is the name of its file, and digest is the file's hash. account is
	// the account of a statement, or "". selection names the sheet or the bank account that was
	// read.
	id, file, digest, account, signer, selection string

	index      int64 // the log index of its first record
	statements []journal.BankStatement
	recorded   string // the whole selection of its record
	unit       bookfile.Unit
	header     string // the digest of its table's header, or ""
	undone     bool
	known      int64      // the number of rows that it found in the ledger
	batches    [][2]int64 // the first and the last log index of each
}

// origin returns what a book needs to know of an import, which may be nil.
func (r *run) origin() imports.Origin {
	if r == nil {
		return imports.Origin{}
	}
	return imports.Origin{Index: r.index, Account: r.account, Undone: r.undone}
}

// isOf reports whether the run imported a statement of an account, or of a parent account.
func (r *run) isOf(account string) bool { return imports.Covers(r.account, account) }

// mayShareRows reports whether r may have found some of its known rows among the entries of
// earlier: it is a later, standing import of another file to the same account, and no recorded
// statement shows that their days are apart.
func (r *run) mayShareRows(earlier *run) bool {
	near := len(r.statements) == 0 || len(earlier.statements) == 0
	for _, s := range r.statements {
		for _, e := range earlier.statements {
			near = near || s.From <= e.Through && e.From <= s.Through
		}
	}
	return near && !r.undone && r.known > 0 && r.account == earlier.account &&
		r.digest != earlier.digest &&
		len(r.batches) > 0 && len(earlier.batches) > 0 && r.batches[0][0] > earlier.batches[0][0]
}

// batch is a range of log entries [first, last] that an import wrote.
type batch struct {
	first, last int64
	run         *run
}

// runsSQL is the query for all imports.
const runsSQL = "SELECT id, file_name, digest, account, signer, selection, undone_by, batches, " +
	"known, log_index, statements FROM imports ORDER BY log_index"

// loadRuns reads the earlier imports.
func (b *books) loadRuns() error {
	b.runs, b.batches = nil, nil
	err := b.each(runsSQL, func(row []juno.Value) error {
		r := &run{
			id: row[0].Text, file: row[1].Text, digest: row[2].Text, account: row[3].Text,
			signer: row[4].Text, undone: row[6].Kind != juno.Null,
			known: row[8].Integer, index: row[9].Integer, recorded: row[5].Text,
			statements: journal.ParseBankStatements(row[10].Text),
		}
		r.selection, r.unit, r.header = cutUnit(row[5].Text)
		err := json.Unmarshal([]byte(row[7].Text), &r.batches)
		b.runs = append(b.runs, r)
		for _, span := range r.batches {
			b.batches = append(b.batches, batch{span[0], span[1], r})
		}
		return err
	})
	slices.SortFunc(b.batches, func(p, q batch) int { return cmp.Compare(p.first, q.first) })
	return err
}

// standingStatements yields the statements of the imports that are not undone, oldest first.
func (b *books) standingStatements(yield func(*run, *journal.BankStatement) bool) {
	for _, r := range b.runs {
		for i := range r.statements {
			if !r.undone && !yield(r, &r.statements[i]) {
				return
			}
		}
	}
}

// runAt returns the import that wrote the command at a log index, if actor is that import's signer.
// Otherwise it returns nil.
func (b *books) runAt(index int64, actor string) *run {
	if r := b.runAround(index); r != nil && r.signer == actor {
		return r
	}
	return nil
}

// runAround returns the import one of whose batches includes a log index, or nil.
func (b *books) runAround(index int64) *run {
	n := sort.Search(len(b.batches), func(i int) bool { return b.batches[i].first > index })
	if n == 0 || b.batches[n-1].last < index {
		return nil
	}
	return b.batches[n-1].run
}

// isRepeated reports whether a standing import has read the same file.
func (c *checker) isRepeated() bool {
	isThisFile := func(r *run) bool { return r.digest == c.file.Digest && !r.undone }
	return slices.ContainsFunc(c.books.runs, isThisFile)
}

// errFirst ends the reading of a file or a query after its first entry.
var errFirst = errors.New("the first entry was read")

// nameRun finds the account of a statement, and chooses the id of the import. Repeating a command
// gives the same id until the ledger has a record with it, so that the ledger takes the repetition
// for a retry.
func (c *checker) nameRun() error {
	c.account = c.file.Account()
	if c.account == "" && c.file.Shape == bookfile.Statement {
		err := c.file.Each(func(e *bookfile.Entry) error {
			c.account = strings.Clone(e.Postings[0].Account)
			return errFirst
		})
		if err != nil && err != errFirst {
			return err
		}
	}
	used := map[string]bool{"": true}
	for _, r := range c.books.runs {
		used[r.id] = true
	}
	for n := 0; used[c.id]; n++ {
		sum := sha256.Sum256(fmt.Appendf(nil, "%s %q %q %d", c.file.Digest, c.account, c.client, n))
		c.id = fmt.Sprintf("%x", sum[:4])
	}
	return nil
}

// standing returns the entries of an import that are not reversed, except by imported refunds,
// oldest first. It reads the state, so it also finds those before a snapshot.
func (b *books) standing(r *run) (all []*entry, err error) {
	err = b.eachOfRun(r, func(s *entry) {
		if s.reversedBy == 0 || b.isImportedRefund(s.reversedBy) {
			all = append(all, s)
		}
	})
	slices.SortFunc(all, func(p, q *entry) int { return p.compare(q.usedAt) })
	return all, err
}

// eachOfRun visits the entries of an import, even the reversed ones.
func (b *books) eachOfRun(r *run, visit func(*entry)) error {
	first := r.lastIndex()
	for _, span := range r.batches {
		first = min(first, span[0])
	}
	where := fmt.Sprintf("log_index BETWEEN %d AND %d", first, r.lastIndex())
	return b.eachStored(where, func(s *entry) {
		if b.runAt(s.index, s.actor) == r {
			visit(s)
		}
	})
}

// lastIndex returns the last log index that an import has written.
func (r *run) lastIndex() int64 {
	last := r.index
	for _, span := range r.batches {
		last = max(last, span[1])
	}
	return last
}

func (c *checker) undoLine(r *run) string {
	return undoLine(c.options.Place, r.id, r.signer, c.client)
}

// undoLine returns the command that undoes an import, for a message to a client.
func undoLine(place, id, signer, client string) string {
	line := "juno import " + cmp.Or(place, "DIR") + " --undo " + id
	if signer != client {
		line += " --as " + signerOf(signer)
	}
	return line
}

// refuseRereading refuses a file that was imported before and is now read in another way, for
// example with other flags. The sign is that an import of the same bytes, with the same selection
// and account, posted entries that no row accounts for now. --match none allows an import to
// another account.
//
// fault is the error of the search for known rows, and is returned unless the file is refused. The
// check is made only if fault is a fault of the file, or if it is nil and rows are missing.
func (c *checker) refuseRereading(fault error) error {
	_, ofFile := errors.AsType[*bookfile.Error](fault)
	if fault != nil && !ofFile || fault == nil && !slices.Contains(c.known, false) {
		return fault
	}
	for _, r := range c.books.runs {
		if r.undone || r.digest != c.file.Digest || r.selection != c.file.Selection() {
			continue
		}
		entries, err := c.books.standing(r)
		if err != nil {
			return cmp.Or(fault, err)
		}
		entries = slices.DeleteFunc(entries, func(s *entry) bool {
			// Drop the entries that need no row: moves, opening entries, and totals that the file
			// now lists as single payments. Another client's record counts only for entries whose
			// first posting is to its account.
			foreign := r.signer != c.client && !r.isOf(s.postings[0].Account)
			return foreign || c.isClaimed(s.usedAt) || isMove(s.reference) ||
				isOpening(s.reference) ||
				c.file.Itemizes(s.date, s.postings[0].Change().Neg())
		})
		const otherwise = "import %s read the same file in another way: undo it first, with %s"
		switch {
		case len(entries) == 0:
		case r.account != c.account && c.options.Match == matchNone:
		case r.account != c.account:
			return fmt.Errorf("import %s posted the same file to %s: correct --account, or undo "+
				"that import with %s; --match none posts the file to both", r.id,
				cmp.Or(r.account, "other accounts"), c.undoLine(r))
		case fault != nil:
			return fmt.Errorf(otherwise+" (%w)", r.id, c.undoLine(r)+c.idsStayUsed(), fault)
		default:
			return fmt.Errorf(otherwise, r.id, c.undoLine(r)+c.idsStayUsed())
		}
	}
	return fault
}

func (b *books) isUndone(index int64, actor string) bool {
	r := b.runAt(index, actor)
	return r != nil && r.undone
}

// missingOf counts the given rows that are missing.
func (c *checker) missingOf(rows []rowAt) (t tally) {
	for _, r := range rows {
		if !c.known[r.n] {
			t.addCell(r.cell)
		}
	}
	return t
}
