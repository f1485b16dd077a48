package handover

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	"juno"
	"juno/internal/command/journal"
)

// This file writes the details that version 2 of the format adds beside the journal, such as tags,
// reversals and pending entries. details_files.go describes their columns. Most entries have no row
// in these files, so they add little to a package.

const (
	inPage   = "log_index >= :first AND log_index < :end"
	inPeriod = " AND date >= :from AND date <= :to"
	// firstDay precedes or equals every accounting date.
	firstDay = "0001-01-01"
)

var (
	// recordedStatement gives the last entry that was recorded by the end of a day, or 0. :held is
	// the first entry that the ledger has.
	recordedStatement = statement{
		text: "SELECT coalesce((SELECT log_index FROM log WHERE log_index >= :held AND " +
			"committed_at <= end_of_day(:day) ORDER BY log_index DESC LIMIT 1), 0) LIMIT :rows",
		columns: 1,
	}
	// tagsStatement gives an entry's tags now, and its tags when it was posted. The latter are NULL
	// if they are the same.
	tagsStatement = statement{
		text: "SELECT log_index, entry, tags, " +
			"nullif(coalesce(original_tags, '{}'), tags) AS posted FROM journal WHERE " + inPage +
			inPeriod + " AND coalesce(tags, original_tags) IS NOT NULL " +
			"ORDER BY log_index, entry LIMIT :rows",
		columns: 4, ofLog: true,
	}
	// linksStatement gives the entries that reverse another entry, capture a pending one, or were
	// forced.
	linksStatement = statement{
		text: "SELECT log_index, entry, reverses, reverses_entry, reverses_actor, " +
			"reverses_reference, captures_actor, captures_reference, forced FROM journal WHERE " +
			inPage + inPeriod + " AND (reverses IS NOT NULL OR captures_reference IS NOT NULL " +
			"OR forced) ORDER BY log_index, entry LIMIT :rows",
		columns: 9, ofLog: true,
	}
	// reversalsStatement gives the postings that are dated after the period and reverse an entry of
	// the period, or a backdated entry, which is in the log between :low and :high. It has the
	// columns of journalStatement, then the reversed entry. :held is the first entry that the
	// ledger has, so it looks up no earlier one.
	reversalsStatement = statement{
		text: "WITH r AS MATERIALIZED (SELECT log_index, entry, reverses, reverses_entry, " +
			"reverses_reference FROM journal WHERE " + inPage + " AND date > :to AND " +
			"reverses >= :held) " +
			"SELECT r.log_index, r.entry, date, account, currency, side, amount, reference, " +
			"memo, actor, committed_at, reverses, reverses_entry, reverses_reference " +
			"FROM r CROSS JOIN postings p WHERE p.log_index = r.log_index AND p.entry = r.entry " +
			"AND EXISTS (SELECT 1 FROM journal o WHERE o.log_index = r.reverses " +
			"AND o.entry = coalesce(r.reverses_entry, o.entry) AND o.date <= :to " +
			"AND (o.date >= :from OR r.reverses >= :low AND r.reverses < :high)) " +
			"ORDER BY r.log_index, op, side DESC, account LIMIT :rows",
		columns: 14, ofLog: true,
	}
	cosignersStatement = statement{
		text: "SELECT log_index, client, cosigners FROM commands WHERE " + inPage +
			" AND cosigners IS NOT NULL ORDER BY log_index LIMIT :rows",
		columns: 3, ofLog: true,
	}
	// pendingStatement gives the entries that are pending now, or were pending at :last, the last
	// log entry of the period.
	pendingStatement = statement{
		text: "SELECT e.reference, e.actor, holder, e.state, account, side, p.currency, " +
			"p.amount, p.captured, p.released, memo, scheduled, expires_at, committed_at, " +
			"e.log_index, ended_index FROM pending_entries e CROSS JOIN pending_postings p " +
			"WHERE e.reference >= :first AND p.reference = e.reference AND p.actor = e.actor " +
			"AND (e.state = 'pending' OR e.log_index <= :last AND ended_index > :last) " +
			"ORDER BY 1, 2, 5, 6, 7 LIMIT :rows",
		columns: 16,
	}
	pricesStatement = statement{
		text: "SELECT base || '/' || quote AS pair, date, base, rate, quote, actor, log_index " +
			"FROM prices WHERE base || '/' || quote >= :first AND date <= :to " +
			"ORDER BY 1, date LIMIT :rows",
		columns: 7,
	}
)

// span is the log entries [from, to).
type span struct{ from, to juno.Index }

func indexArg(name string, index juno.Index) juno.Arg {
	return juno.Named(name, juno.IndexValue(index))
}

// value returns the only cell of a statement's result, in the time zone of the period.
func (b *builder) value(s statement, args ...juno.Arg) (juno.Value, error) {
	r := &b.report
	rows, _, err := b.page(&question{
		statement: s, args: args, at: r.Proof.Head.Index, zone: r.Zone,
	})
	if err != nil {
		return juno.Value{}, err
	}
	if len(rows) != 1 {
		return juno.Value{}, b.folder.wrong(errors.New(receiptName(b.receipts) + ": want one row"))
	}
	return rows[0][0], nil
}

// locate finds two ranges of the log: b.recorded, which was recorded during the period, and
// b.backdated, in which backdated entries are looked for. In a chain, the latter is everything
// since the earlier package.
func (b *builder) locate() error {
	r := &b.report
	// after has the first log entry after the day before the period, and after its last day.
	var after [2]juno.Index
	for i, day := range []string{r.dayBefore().String(), r.To.String()} {
		last, err := b.value(recordedStatement, indexArg("held", r.First), textArg("day", day))
		if err != nil {
			return err
		}
		after[i] = max(juno.Index(last.Integer)+1, r.First)
	}
	b.recorded = span{after[0], after[1]}
	b.backdated = b.recorded
	if r.After.Index != 0 {
		b.backdated = span{r.After.Index + 1, r.Proof.Head.Index + 1}
	}
	return nil
}

// eachBackdated is like each, but reads only the backdated entries. The statement must have the
// parameters :from and :to.
func (b *builder) eachBackdated(file string, s statement, use func([]juno.Value) error) error {
	if b.backdated.from >= b.backdated.to {
		return nil
	}
	return b.eachIn(b.backdated, file, s, use, textArg("from", firstDay),
		textArg("to", b.report.dayBefore().String()))
}

// eachListed is like each, but reads first the backdated entries, and then the entries of the
// period.
func (b *builder) eachListed(file string, s statement, use func([]juno.Value) error) error {
	if err := b.eachBackdated(file, s, use); err != nil {
		return err
	}
	return b.each(file, s, use, b.report.args()...)
}

// postingCells returns the cells of postingColumns for a row of journalStatement, and then the
// row's further cells. It splits the side and the amount into debit and credit, and moves the log
// index and the place from the front to after committed_at.
func postingCells(row []juno.Value) []juno.Value {
	debit, credit := sides(row[5].Text == "D", row[6])
	return slices.Concat(row[2:5], []juno.Value{debit, credit}, row[7:11], row[:2], row[11:])
}

// entryCount counts the entries of rows that begin with a log index and a place.
type entryCount struct {
	n    int64
	last entryPlace
}

// add counts a row's entry if it differs from the previous row's, and reports whether it does.
func (c *entryCount) add(row []juno.Value) bool {
	entry := placeOf(row)
	if entry == c.last {
		return false
	}
	c.n, c.last = c.n+1, entry
	return true
}

func (b *builder) backdatedEntries() error {
	return b.table(&backdatedFile, func(t *table) error {
		return b.eachBackdated(backdatedFile.name, journalStatement, func(row []juno.Value) error {
			if err := b.report.noteBackdated(row); err != nil {
				return b.folder.wrong(fmt.Errorf("%s: %w", backdatedFile.name, err))
			}
			return t.add(postingCells(row)...)
		})
	})
}

// noteBackdated takes a row of journalStatement that is a backdated posting. It adds the amount to
// the account's figure and, in a chain, records the posting in r.amends.
func (r *Report) noteBackdated(row []juno.Value) error {
	net, err := juno.ParseAmount(row[6].Plain())
	if err != nil {
		return err
	}
	if row[5].Text != "D" {
		net = net.Neg()
	}
	r.backdated.add(row)
	if r.After.Index != 0 {
		r.amends.notePosting(row, net)
	}
	f := r.figures.of(row[3].Text, row[4].Text)
	f.backdated, err = f.backdated.Add(net)
	return err
}

func (b *builder) laterReversals() error {
	args := append(b.report.args(), indexArg("held", b.report.First),
		indexArg("low", b.backdated.from), indexArg("high", b.backdated.to))
	return b.table(&reversalsFile, func(t *table) error {
		return b.each(reversalsFile.name, reversalsStatement, func(row []juno.Value) error {
			b.report.reversals.add(row)
			return t.add(postingCells(row)...)
		}, args...)
	})
}

func (b *builder) links() error {
	return b.table(&linksFile, func(t *table) error {
		return b.eachListed(linksFile.name, linksStatement, func(row []juno.Value) error {
			b.report.amends.noteLink(row)
			return t.add(row...)
		})
	})
}

// tags writes entry_tags.csv, with a row for each key that an entry has, or was posted with.
func (b *builder) tags() error {
	return b.table(&tagsFile, func(t *table) error {
		return b.eachListed(tagsFile.name, tagsStatement, func(row []juno.Value) error {
			var now, posted map[string]string
			err := json.Unmarshal([]byte(cmp.Or(row[2].Text, "{}")), &now)
			if row[3].Kind == juno.Null {
				posted = now
			} else if err == nil {
				err = json.Unmarshal([]byte(row[3].Text), &posted)
			}
			if err != nil {
				return b.folder.wrong(fmt.Errorf("%s: %w", tagsFile.name, err))
			}
			if e := b.report.amends.entry(row); e != nil {
				_, e.closing = now[journal.ClosingTag]
				_, e.wasPosted = posted[journal.ClosingTag]
			}
			keys := slices.AppendSeq(slices.Collect(maps.Keys(now)), maps.Keys(posted))
			slices.Sort(keys)
			for _, key := range slices.Compact(keys) {
				err = cmp.Or(err, t.add(row[0], row[1], juno.TextValue(key), optional(now[key]),
					optional(posted[key])))
			}
			return err
		})
	})
}

// optional returns a text, or NULL for the empty one.
func optional(text string) juno.Value {
	if text == "" {
		return juno.Value{}
	}
	return juno.TextValue(text)
}

func (b *builder) cosigners() error {
	return b.table(&cosignersFile, func(t *table) error {
		return b.each(cosignersFile.name, cosignersStatement, func(row []juno.Value) (err error) {
			var names []string
			if err := json.Unmarshal([]byte(row[2].Text), &names); err != nil {
				return b.folder.wrong(fmt.Errorf("%s: %w", cosignersFile.name, err))
			}
			for _, name := range names {
				err = cmp.Or(err, t.add(row[0], row[1], juno.TextValue(name)))
			}
			return err
		})
	})
}

func (b *builder) pending() error {
	last := juno.Named("last", juno.IntegerValue(int64(b.recorded.to-1)))
	return b.copyRows(&pendingFile, pendingStatement, last)
}

func (b *builder) prices() error {
	return b.table(&pricesFile, func(t *table) error {
		return b.each(pricesFile.name, pricesStatement,
			// The first column is only the key by which the pages are read.
			func(row []juno.Value) error { return t.add(row[1:]...) }, b.report.args()...)
	})
}
