package transaction

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/query"
	"juno/internal/sql/writes"
)

// Result is what became of the rows of a statement.
type Result struct {
	// Rows has one element for each row, except those that ON CONFLICT left out. If
	// Statement.Brief applies, it omits the newly applied rows, and the refused rows after the
	// first RefusalsListed commands. Len, Applied and Refusals count those too.
	Rows []Row
	// Buffered says that the rows wait for COMMIT. Their outcomes then come from a trial, and a row
	// that has had no trial counts as applied.
	Buffered bool
	// Awaited says that Commit replaces Rows by rows that have their positions in the log. The
	// caller must hold them back until then, or call Session.StopAwaiting before it shows them.
	Awaited bool
	// Warnings are about rows that were applied or skipped, perhaps against the application's
	// intent.
	Warnings []string
	// Notes are the notes of the query of an INSERT … SELECT.
	Notes []query.Note

	write *juno.Write
	// byRows says that the application has asked for the rows to apply one by one. returnsStatus
	// says that it has also asked for the status of each, so that a refusal is no error.
	byRows, returnsStatus bool
	// untried says that the rows are buffered without a trial; see Statement.Untried. resent says
	// that they are buffered in a resend, whose commit only returns the first outcome.
	untried, resent bool
	outcomes        []juno.Outcome // of the sent commands

	brief bool
	// refusedItems counts the listed refusals. The omitted rows are counted by their outcome.
	refusedItems, omittedApplied, omittedRefused int
}

// RefusalsListed is the number of refused commands whose rows a brief result has.
const RefusalsListed = 100

func newResult(st *Statement) *Result {
	r := &Result{write: st.Write, brief: st.Brief && st.Into != "" && len(st.Returning) == 0}
	r.byRows = st.Mode == Immediate
	// Drivers add RETURNING * by themselves, and do not look at the status.
	r.returnsStatus = r.byRows && returns(st.Write, "status", "error_code") && !returnsAll(st.Write)
	return r
}

// grow allocates memory for n more rows.
func (r *Result) grow(n int) {
	if !r.brief {
		r.Rows = slices.Grow(r.Rows, n)
	}
}

// omit counts so many rows with an outcome and reports true, if Rows does not have to list them.
func (r *Result) omit(rows int, o *juno.Outcome) bool {
	switch {
	case !r.brief || o.Err != nil || o.Replayed && !isRefused(*o):
		return false
	case !isRefused(*o):
		r.omittedApplied += rows
	case r.refusedItems < RefusalsListed:
		r.refusedItems++
		return false
	default:
		r.omittedRefused += rows
	}
	return true
}

// Len returns the number of rows, except those that ON CONFLICT left out.
func (r *Result) Len() int { return len(r.Rows) + r.omittedApplied + r.omittedRefused }

// Refusals returns how many rows the ledger refused.
func (r *Result) Refusals() int {
	n := r.omittedRefused
	for i := range r.Rows {
		if r.Rows[i].Refused() {
			n++
		}
	}
	return n
}

// Row is one row of a statement.
type Row struct {
	Number int // in the statement, from 1
	juno.Outcome
	Values []juno.Value // the values of RETURNING

	reference string // of its entry
}

// Refused reports whether the ledger refused the row.
func (r *Row) Refused() bool { return isRefused(r.Outcome) }

// Notices returns what the ledger says of an applied row besides its value.
func (r *Row) Notices() []string { return journal.Notices(&r.Result) }

// Applied returns how many rows were applied, or will be at COMMIT.
func (r *Result) Applied() int {
	n := r.omittedApplied
	for i := range r.Rows {
		if r.Rows[i].Err == nil && !r.Rows[i].Refused() {
			n++
		}
	}
	return n
}

// Committed names the entries that the statement added to the ledger, "" if there are none.
func (r *Result) Committed() string {
	if u, unknown := r.Unanswered().(*UnknownError); unknown {
		return fmt.Sprintf("possibly request %d", u.First)
	}
	var first, last juno.Index
	for _, o := range r.outcomes {
		if o.Err == nil && !isRefused(o) && !o.Replayed {
			first, last = min(cmp.Or(first, o.Index), o.Index), max(last, o.Index)
		}
	}
	switch {
	case first == 0:
		return ""
	case first == last:
		return fmt.Sprintf("entry %d", first)
	}
	return fmt.Sprintf("entries %d to %d", first, last)
}

// Unanswered returns why some rows have no outcome, nil if all have one. It is an *UnknownError if
// any may be in the log.
func (r *Result) Unanswered() error {
	err := juno.Unanswered(r.outcomes)
	if errors.Is(err, juno.ErrUnknown) {
		return &UnknownError{Err: err, First: r.outcomes[0].Request, Count: len(r.outcomes)}
	}
	return err
}

// Err returns the error of the statement. In the mode Strict, every refusal is an error. In the
// mode Immediate, it is one only where the result could be mistaken for success: if no row was
// applied, or if RETURNING would show the refused row like the others. It is none if the statement
// returns status or error_code, and so reports refusals itself.
func (r *Result) Err() error {
	if err := r.Unanswered(); err != nil {
		return err
	}
	applied := r.Applied()
	counted := r.byRows && applied > 0 && len(r.write.Returning) == 0
	if applied == r.Len() || r.returnsStatus || counted {
		return nil
	}
	first := r.Rows[slices.IndexFunc(r.Rows, func(row Row) bool { return row.Refused() })]
	e := Refused(first.Outcome)
	if len(r.write.Texts) == 1 {
		return e
	}
	e.Message = fmt.Sprintf("row %d was refused: %s", first.Number, e.Message)
	e.Detail += fmt.Sprintf(" Rows applied: %d of %d.", applied, r.Len())
	if applied > 0 {
		// Say this in the message, which every driver shows, because repeating the statement would
		// pay twice.
		e.Message += fmt.Sprintf(" (%d of %d rows were applied and stay in the ledger)", applied,
			r.Len())
		e.Hint = "Send only the refused rows again. If " + ModeSetting + " is immediate, " +
			"RETURNING status tells the outcome of each row."
	}
	return e
}

// add adds the rows of an item. op is the number of its first operation within its command.
func (r *Result) add(it *item, o juno.Outcome, op int, client string) {
	if r.omit(len(it.rows), &o) {
		return
	}
	var reference string
	if it.entry != nil {
		reference = it.entry.Reference
	}
	if o.Replayed {
		o.Result.Value = it.ownValue(o.Result.Value)
	}
	for n, row := range it.rows {
		// The parser's Row fills the columns that follow from the row and its outcome. The loop
		// corrects the ones that are not known yet, or that depend on the item's position or
		// defaults.
		values := r.write.Row(row, &o)
		for i, c := range r.write.Returning {
			if r.untried && c.Of == replayedColumn || c.Of == "request" && o.Request == 0 {
				values[i] = juno.Value{}
			} else if r.resent && c.Of == replayedColumn {
				values[i] = juno.IntegerValue(1)
			} else if constant := writes.Constant(c); constant.Kind != juno.Null {
				values[i] = constant
			} else if c.Of == "op" && it.placedBy(&o) {
				values[i] = juno.IntegerValue(int64(op + it.earlierRows() + n))
			} else if values[i].Kind == juno.Null {
				if text := generated(c.Of, it, &o, op, client); text != "" {
					values[i] = juno.TextValue(text)
				}
			}
		}
		r.Rows = append(r.Rows, Row{
			Number: row + 1, Outcome: o, Values: values, reference: reference,
		})
	}
}

// addAll adds the rows of items that were sent together.
func (r *Result) addAll(v *verdict, client string) {
	if v.each == nil {
		r.outcomes = append(r.outcomes, v.Outcome)
	} else if r.outcomes == nil {
		r.outcomes = v.each
	} else {
		r.outcomes = append(r.outcomes, v.each...)
	}
	r.grow(len(v.items))
	for it, p := range v.places {
		r.add(it, p.Outcome, p.op, client)
	}
}

// place is the outcome of an item, and the number of its first operation within its command.
// Operations are numbered from 0, as the column op shows. Each posting of an inserted entry counts
// as one, and so does any other item.
type place struct {
	juno.Outcome
	op int
}

// places yields the items in order, each with its place.
func (v *verdict) places(yield func(*item, place) bool) {
	op := 0
	for i, it := range v.items {
		switch {
		case !yield(it, place{v.outcomeOf(i), op}):
			return
		case v.each != nil: // each item is a command of its own
		case it.entry != nil:
			op += len(it.entry.Postings)
		default:
			op++
		}
	}
}

// sorted returns the result with its rows in the order of the statement.
func (r *Result) sorted() *Result {
	slices.SortFunc(r.Rows, func(a, b Row) int { return a.Number - b.Number })
	return r
}

// placedBy reports whether the outcome o gives the item's position in the log. It does not for the
// replay of an inserted entry with a reference: the outcome names the first command, but the entry
// may be anywhere in it.
func (it *item) placedBy(o *juno.Outcome) bool {
	return o.Err == nil && !isRefused(*o) && o.Index != 0 &&
		(!o.Replayed || it.entry == nil || it.unnamed)
}

// earlierRows counts the postings that earlier statements gave to the item's entry.
func (it *item) earlierRows() int {
	if !it.postings {
		return 0
	}
	return len(it.entry.Postings) - len(it.rows)
}

// generated returns the value of a column that a row did not give, "" for NULL.
func generated(column string, it *item, o *juno.Outcome, op int, client string) string {
	if column == writes.GeneratedKey {
		column = idColumn
	}
	switch {
	case o.Err != nil || isRefused(*o):
	case column == "actor":
		return client
	case column == "payment_id" && it.id != "" && (!o.Replayed || it.entry == nil || it.unnamed):
		return it.id
	case (column == "transfer_id" || column == "payment_id") && it.placedBy(o):
		return fmt.Sprintf("%d.%d", o.Index, op)
	case it.entry == nil:
	case column == "reference":
		return it.entry.Reference
	case column == "memo":
		return it.entry.Memo
	case column == "date" && it.entry.Date != 0:
		return it.entry.Date.String()
	case column == "date" && o.Index != 0:
		return journal.DateOf(o.Time).String()
	}
	return ""
}
