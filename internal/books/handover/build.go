package handover

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/journal"
	"juno/verify"
)

// Period is the accounting dates from From to To, inclusive.
type Period struct {
	From, To journal.Date
	// Zone is the time zone in which the last day ends. Empty means UTC.
	Zone string
}

// ParsePeriod reads two dates of the form 2026-01-31.
func ParsePeriod(from, to string) (p Period, err error) {
	var errTo error
	p.From, err = journal.ParseDate(from)
	p.To, errTo = journal.ParseDate(to)
	switch err = cmp.Or(err, errTo); {
	case err != nil:
		return p, err
	case p.From > p.To:
		return p, fmt.Errorf("the period ends on %s, before it begins on %s", to, from)
	case !p.dayBefore().Valid():
		return p, fmt.Errorf("no day precedes %s, so it has no opening balances", from)
	}
	return p, nil
}

func (p Period) dayBefore() journal.Date {
	return journal.DateOfTime(p.From.Time().AddDate(0, 0, -1))
}

func (p Period) args() []juno.Arg {
	return []juno.Arg{textArg("from", p.From.String()), textArg("to", p.To.String())}
}

// Progress is called before each page of a file, with the file's name. For a file that is read from
// the log, done and total count log entries. Otherwise total is 0.
type Progress func(file string, done, total int)

// folder supplies a builder with receipts, and takes its files. One implementation writes a
// package, and the other verifies one. It is not used concurrently.
type folder interface {
	// receipt returns the receipt with that name, which should answer q.
	receipt(ctx context.Context, name string, q *question) (*juno.QueryReceipt, error)
	// create returns the writer of a file, which must be closed.
	create(name string) (io.WriteCloser, error)
	// wrong returns the error for a receipt or a sum that fails its check.
	wrong(err error) error
}

// builder makes the files of one package.
type builder struct {
	ctx      context.Context
	folder   folder
	progress Progress
	// prove checks a receipt, which must be from the ledger with the given hash.
	prove func(*juno.QueryReceipt, juno.ClusterID) (*verify.QueryReport, error)
	// pinned is the ledger that every receipt must be from. If it is zero, the first receipt sets
	// it.
	pinned juno.ClusterID
	// receipts counts the receipts so far, which numbers their files.
	receipts int
	books    books
	report   Report
	// against is another copy of the ledger, which must give the rows of every receipt. It may be
	// nil.
	against Queried
	// recorded is the range of entries that were recorded in the period. backdated is the range in
	// which the package lists the entries with an earlier date.
	recorded, backdated span
}

// build defines the format: the order of the queries, and what becomes of their rows.
func (b *builder) build() (*Report, error) {
	p := b.report.Period
	b.books, b.report.figures, b.report.amends = newBooks(), figures{}, newAmendments()
	// The first steps fix the position, and prove that the entries before Report.First were
	// recorded before the period.
	parts := []func() error{b.position, b.checkBegin, b.prefetch}
	// These steps of version 2 prove the link to the earlier package, and read the restatements,
	// the closing entries and the statements in the reporting currency. They come early, so that a
	// ledger which cannot answer them fails before the long journal is read.
	if b.report.Version > 1 {
		parts = append(parts, b.checkAfter, b.restatements, b.closingPostings, b.converted)
	}
	parts = append(parts,
		func() error { return b.balances(&openingFile, p.dayBefore(), b.books.open) },
		b.journal,
		b.checkDebits,
		func() error { return b.balances(&closingFile, p.To, b.books.close) },
		b.totals,
		b.accounts,
		b.signers,
		func() error { return b.copyRows(&changesFile, changesStatement) },
	)
	// The other steps of version 2 write the financial statements and the details (details.go).
	// locate finds the ranges of the log that most of the steps after it read.
	if b.report.Version > 1 {
		parts = append(parts, b.statements, b.locate, b.backdatedEntries, b.laterReversals, b.tags,
			b.links, b.cosigners, b.pending, b.prices)
	}
	if b.report.Version > callerlessVersion {
		parts = append(parts, b.callers, b.captures)
	}
	for _, part := range append(parts, b.describe) {
		if err := part(); err != nil {
			return nil, err
		}
	}
	return &b.report, nil
}

func receiptName(n int) string { return fmt.Sprintf("%s/%06d.json", receiptsName, n) }

// page returns the proven rows of the next receipt. If the page is full, it also returns the key
// that the next page begins with. The first receipt fixes the ledger and the position for all
// others.
func (b *builder) page(q *question) (rows [][]juno.Value, next *juno.Value, _ error) {
	b.receipts++
	name := receiptName(b.receipts)
	r, err := b.folder.receipt(b.ctx, name, q)
	if err != nil {
		return nil, nil, err
	}
	var asked int64
	proof, err := b.prove(r, cmp.Or(b.pinned, verify.Unpinned))
	if err == nil {
		asked, err = q.check(r)
	}
	if err != nil {
		return nil, nil, b.folder.wrong(fmt.Errorf("%s: %w", name, err))
	}
	if b.against != nil {
		if err := b.compare(name, q.query(asked), r); err != nil {
			return nil, nil, err
		}
	}
	if b.report.Proof == nil {
		b.report.Proof, b.pinned = proof, proof.Cluster
	}
	rows, more := wholeKeys(proof.Rows, asked)
	switch want := b.report.Proof.Head; {
	case proof.Head != want:
		return nil, nil, b.folder.wrong(fmt.Errorf("%s: entry %d has the hash %s, want %s", name,
			want.Index, proof.Head.Hash, want.Hash))
	case more && len(rows) == 0:
		return nil, nil, b.folder.wrong(fmt.Errorf("%s: it ends within its first key", name))
	case more:
		next = &proof.Rows[len(rows)][0]
	}
	return rows, next, nil
}

// each calls use for every row of a statement, once and in order. file names the CSV file for
// Progress, and args are the statement's arguments apart from the bounds of a page.
func (b *builder) each(
	file string, s statement, use func(row []juno.Value) error, args ...juno.Arg,
) error {
	return b.eachIn(span{b.report.First, b.report.Proof.Head.Index + 1}, file, s, use, args...)
}

// eachIn is each within a range of the log.
func (b *builder) eachIn(
	entries span, file string, s statement, use func(row []juno.Value) error, args ...juno.Arg,
) error {
	head := b.report.Proof.Head.Index
	for index, name := entries.from, ""; ; {
		end := min(index+pageEntries, entries.to)
		if s.ofLog {
			b.progress(file, int(index-1), int(head))
		} else {
			b.progress(file, 0, 0)
		}
		rows, next, err := b.page(b.pageOf(s, args, index, end, name))
		for i := 0; i < len(rows) && err == nil; i++ {
			err = use(rows[i])
		}
		// After a full page, continue at its first unread key. Otherwise go on with the next range
		// of the log, if there is one.
		switch err = cmp.Or(err, b.ctx.Err()); {
		case err != nil:
			return err
		case next != nil:
			index, name = juno.Index(next.Integer), next.Text
		case s.ofLog && end < entries.to:
			index = end
		default:
			return nil
		}
	}
}

// pageOf returns the question for one page. For a statement over the log, the page covers the
// entries [first, end). Otherwise it begins at name.
func (b *builder) pageOf(
	s statement, args []juno.Arg, first, end juno.Index, name string,
) *question {
	bounds := []juno.Arg{textArg("first", name)}
	if s.ofLog {
		bounds = []juno.Arg{indexArg("first", first), indexArg("end", end)}
	}
	return &question{statement: s, args: slices.Concat(args, bounds), at: b.report.Proof.Head.Index}
}

func textArg(name, text string) juno.Arg { return juno.Named(name, juno.TextValue(text)) }

// position reads the first two receipts. The first fixes the package's position, and gives the last
// closed day. The second gives the instant at which the period ends; the nodes compute it, so that
// a verifier needs no time zone data.
func (b *builder) position() error {
	r := &b.report
	rows, _, err := b.page(&question{statement: closedStatement})
	if err != nil {
		return err
	} else if len(rows) > 0 {
		r.ClosedThrough = rows[0][1].Text
	}
	rows, _, err = b.page(&question{
		statement: endStatement, args: []juno.Arg{textArg("to", r.To.String())},
		at: r.Proof.Head.Index, zone: r.Zone,
	})
	if err == nil && len(rows) != 1 {
		err = b.folder.wrong(errors.New("the period has no end"))
	}
	if err == nil {
		r.End = rows[0][0].Text
	}
	return err
}

// table makes a CSV file with the rows that fill adds.
func (b *builder) table(f *file, fill func(*table) error) error {
	w, err := b.folder.create(f.name)
	if err != nil {
		return err
	}
	t := newTable(w, f)
	if err = fill(t); err == nil {
		err = t.flush()
	}
	return cmp.Or(err, w.Close())
}

// copyRows makes a CSV file of the rows of a statement, as they are.
func (b *builder) copyRows(f *file, s statement, args ...juno.Arg) error {
	return b.table(f, func(t *table) error {
		return b.each(f.name, s, func(row []juno.Value) error { return t.add(row...) }, args...)
	})
}

// accounts writes accounts.csv. A package that continues another also notes the accounts' kinds, to
// compute the changes of earlier results (changes_backdated.go).
func (b *builder) accounts() error {
	return b.table(&accountsFile, func(t *table) error {
		return b.each(accountsFile.name, accountsStatement, func(row []juno.Value) error {
			if b.report.After.Index != 0 {
				b.report.amends.noteKind(row[0].Text, row[1].Text)
			}
			return t.add(row...)
		})
	})
}

// signers writes signers.csv, and notes which signers are operators, for amendments.classify.
func (b *builder) signers() error {
	return b.table(&signersFile, func(t *table) error {
		return b.each(signersFile.name, signersStatement, func(row []juno.Value) error {
			if row[1].Text == juno.RoleOperator.String() {
				b.report.amends.operators[strings.Clone(row[0].Text)] = true
			}
			return t.add(row...)
		})
	})
}

// balances writes the trial balance of a day, and calls note for each of its rows.
func (b *builder) balances(
	f *file, day journal.Date, note func(balance, juno.Amount) error,
) error {
	return b.table(f, func(t *table) error {
		return b.each(f.name, balancesStatement, func(row []juno.Value) error {
			account, kind, currency := row[0], row[1], row[2]
			net, err := juno.ParseAmount(row[3].Plain())
			if err == nil {
				err = note(balance{account.Text, currency.Text}, net)
			}
			if err != nil {
				return b.folder.wrong(fmt.Errorf("%s: %w", f.name, err))
			}
			figure := b.report.figures.of(account.Text, currency.Text)
			figure.kind = strings.Clone(kind.Text)
			if f == &openingFile {
				figure.opening = net
			} else {
				figure.closing = net
			}
			debit, credit := sides(net.Sign() > 0, juno.AmountValue(net.Abs()))
			return t.add(account, kind, currency, debit, credit)
		}, textArg("day", day.String()))
	})
}

// sides returns the cells debit and credit, of which one has the amount and the other is NULL.
func sides(isDebit bool, amount juno.Value) (debit, credit juno.Value) {
	if isDebit {
		return amount, credit
	}
	return debit, amount
}

// journal writes the file of all lines, and the file of the lines that were recorded after the
// period.
func (b *builder) journal() error {
	p := b.report.Period
	return b.table(&journalFile, func(all *table) error {
		return b.table(&lateFile, func(late *table) error {
			j := journalLines{builder: b, all: all, late: late}
			return b.each(journalFile.name, journalStatement, j.add, p.args()...)
		})
	})
}

// journalLines turns the rows of journalStatement into the lines of journal.csv (all) and
// late_entries.csv (late). It numbers them, and posts them to the books.
type journalLines struct {
	*builder
	all, late *table
	previous  [2]int64 // the log index and the place of the previous line's entry
}

func (j *journalLines) add(row []juno.Value) error {
	index, place, date, account, currency, side := row[0], row[1], row[2], row[3], row[4], row[5]
	amount, reference, memo, actor, committed := row[6], row[7], row[8], row[9], row[10]
	r, isDebit := &j.report, side.Text == "D"
	isLate := committed.Text > r.End
	r.Lines++
	if entry := [2]int64{index.Integer, place.Integer}; entry != j.previous {
		j.previous = entry
		if r.Entries++; isLate {
			r.LateEntries++
		}
	}
	n, err := juno.ParseAmount(amount.Plain())
	if err == nil {
		err = j.books.post(balance{account.Text, currency.Text}, r.Entries, isDebit, n)
	}
	if err != nil {
		return j.folder.wrong(fmt.Errorf("%s, line_number %d: %w", journalFile.name, r.Lines, err))
	}
	debit, credit := sides(isDebit, amount)
	line := []juno.Value{
		juno.IntegerValue(r.Lines), juno.IntegerValue(r.Entries), date, account, currency, debit,
		credit, reference, memo, actor, committed, index, place,
	}
	if err := j.all.add(line...); err != nil || !isLate {
		return err
	}
	return j.late.add(line...)
}

// totals checks that the books balance, and writes control_totals.csv.
func (b *builder) totals() error {
	rows, err := b.books.totals()
	if err != nil {
		return b.folder.wrong(err)
	}
	return b.table(&totalsFile, func(t *table) error {
		for _, row := range rows {
			err = errors.Join(err, t.add(row...))
		}
		return err
	})
}
