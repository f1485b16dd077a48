package shell

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"syscall"
	"time"

	"juno"
	"juno/internal/query"
	"juno/shell/expand"
)

// flushPeriod is how long printed rows may wait in a buffer while an answer goes on.
const flushPeriod = 100 * time.Millisecond

// query runs one SQL statement and prints its result. The shell itself handles the statements that
// control the session, such as BEGIN and SET, COPY, and changes of temporary views. Any other goes
// to the ledger.
func (s *session) query(ctx context.Context, u unit) (err error) {
	if u.text, err = s.interpolate(u.text); err != nil {
		return err
	}
	stores := u.sending.mark == markStore
	switch c, err := readControl(u.text); {
	case err != nil:
		return err
	case stores && (c != nil || strings.EqualFold(firstWord(u.text), "copy")):
		return errStoreNeedsQuery
	case c != nil:
		return s.control(ctx, c)
	case strings.EqualFold(firstWord(u.text), "copy"):
		return s.copyTo(ctx, u.text)
	}
	switch c, err := s.views.ReadChange(u.text, s.sql.Dialect); {
	case err != nil:
		return &failedStatement{u.text, err}
	case c != nil && stores:
		return errStoreNeedsQuery
	case c != nil:
		return s.changeViews(ctx, c)
	}
	written, err := s.respelledCall(u.text)
	if err != nil {
		return err
	}
	return s.expanded(ctx, written, func(e *expand.Statement) error {
		u.text = e.Text
		return s.execute(ctx, u, written, e.Warnings)
	})
}

// execute runs a query or a write whose views and files have been expanded. written is the
// statement before that expansion, and notes are the warnings of its files. A dry run (EXPLAIN
// CALL) is made for the shell's own client, unless the statement names others.
func (s *session) execute(ctx context.Context, u unit, written string, notes []query.Note) error {
	var args []juno.Arg
	u.text, args = s.bound(u.text)
	folded, err := s.withSettings(u.text)
	if err != nil {
		return &failedStatement{u.text, err}
	}
	switch w, err := s.ledger.ParseWrite(folded.Text, args); {
	case err != nil:
		return unfolded(&failedStatement{folded.Text, err}, u.text, folded)
	// The write would be applied before its rows could be counted.
	case w != nil && u.sending.mark == markStore:
		return errStoreNeedsQuery
	case w != nil:
		return unfolded(s.insert(ctx, u, w, notes), u.text, folded)
	}
	if command, clients, ok := juno.CutTrial(u.text); ok {
		w, err := s.ledger.ParseWrite("CALL "+command, args)
		if err != nil {
			return &failedStatement{"CALL " + command, err}
		}
		if me := s.ledger.Identity().Client; len(clients) == 0 && me != "" {
			clients = []string{me}
		}
		if u.text, args = "EXPLAIN CALL "+w.Texts[0], nil; len(clients) > 0 {
			u.text += " AS " + strings.Join(clients, ", ")
		}
	}
	s.lastQuery = written
	if u.sending.mark == markStore {
		folded.Args = args
		return unfolded(s.storeRow(ctx, folded, u.sending.argument, notes), u.text, folded)
	}
	return s.askAsUser(ctx, u.text, args...)
}

// ask runs SQL with arguments and prints the answer in a format.
func (s *session) ask(ctx context.Context, text string, f Format, args ...juno.Arg) error {
	bar := s.bar("running")
	defer bar.Stop()
	s.readPlaces(ctx, f)
	started := s.now()
	rows, err := s.read(ctx, juno.Query{Text: text, Args: args})
	if err == nil {
		defer rows.Close()
		err = s.show(rows, f, bar, started)
	}
	s.provable.keep(rows, err)
	if err != nil {
		return &failedStatement{text, err}
	}
	return nil
}

// answer prints rows that the shell has built itself.
func (s *session) answer(rows juno.Rows) error {
	return s.show(rows, s.format, noBar(), s.now())
}

// shown counts what was printed of one answer.
type shown struct {
	rows      int64
	fractions int64 // the rows that contain a fraction
	flushed   time.Time
}

// show prints a result row by row, and in an interactive session its footer. The bar is shown until
// the first row, or until the last if the result goes to a file.
func (s *session) show(rows juno.Rows, f Format, bar *ProgressBar, started time.Time) error {
	defer bar.Stop()
	out, err := s.output()
	if err != nil {
		return err
	}
	var n shown
	s.separate(out)
	p := newPrinter(f, out, out.look)
	err = s.rows(rows, p, out, bar, &n)
	bar.Stop()
	if err == nil && f.forPeople() && s.interactive {
		err = s.footer(out, rows, n.rows, started)
	}
	err = errors.Join(err, out.Flush(), out.close())
	if s.pager != pagingOff && errors.Is(err, syscall.EPIPE) {
		return nil // the user has quit the pager
	}
	if err == nil && !f.forPeople() && s.interactive {
		err = s.footer(s.screen.errs, rows, n.rows, started)
	}
	if err == nil {
		s.noteEscaped(out)
	}
	if t, ok := p.(*tablePrinter); ok && t.hidden > 0 && err == nil {
		s.note(count(t.hidden, "column does", "columns do") +
			` not fit the screen; \format vertical shows everything`)
	}
	if err == nil {
		s.showNotes(rows)
	}
	return err
}

// showNotes prints the warnings of a result that has been read to its end.
func (s *session) showNotes(rows juno.Rows) {
	for _, note := range query.Wrap(rows).Notes() {
		s.note(note.String())
	}
}

// separate puts an empty line between two answers of a script, for people.
func (s *session) separate(out *output) {
	if s.answers++; s.answers > 1 && !s.interactive && s.format.forPeople() {
		_ = out.WriteByte('\n') // an error stays in out until it is flushed
	}
}

// rows prints all rows. Nothing is printed of an answer that fails before its first row.
func (s *session) rows(rows juno.Rows, p printer, out *output, bar *ProgressBar, n *shown) error {
	begun := false
	begin := func() error {
		begun = true
		if s.file == nil {
			bar.Stop() // both are on one screen
		}
		return p.begin(rows.Columns())
	}
	currency := -1
	var zone *time.Location
	if p.forPeople() {
		zone = s.displayZone()
		currency = s.places.currencyColumn(rows.Columns())
	}
	n.flushed = s.now()
	for {
		values, more := rows.Next()
		if !more {
			break
		}
		if zone != nil {
			values = inZone(values, rows.Columns(), zone)
		}
		if currency >= 0 {
			values = s.places.fill(values, currency)
		}
		if slices.ContainsFunc(values, isFraction) {
			n.fractions++
			if out.look.terminal && p.forPeople() && !s.places.off {
				values = withDecimals(values)
			}
		}
		if !begun {
			if err := begin(); err != nil {
				return err
			}
		}
		if err := p.row(values); err != nil {
			return err
		}
		n.rows++
		bar.Report(int(n.rows), 0)
		if now := s.now(); out.look.terminal && now.Sub(n.flushed) >= flushPeriod {
			n.flushed = now
			if err := out.Flush(); err != nil {
				return err
			}
		}
	}
	if err := rows.Err(); err != nil {
		if t, ok := p.(*tablePrinter); ok && begun {
			_ = t.end() // show the rows that have arrived
		}
		if _, ok := p.(*jsonPrinter); ok && begun {
			_, _ = io.WriteString(out, "\n")
		}
		return err
	}
	if !begun {
		if err := begin(); err != nil {
			return err
		}
	}
	return p.end()
}

// footer prints the number of rows, the log entry at which they were read, and the elapsed time.
func (s *session) footer(w io.Writer, rows juno.Rows, n int64, started time.Time) error {
	text := count(n, "row", "rows")
	if head := rows.Head(); head.Index > 0 {
		text += fmt.Sprintf(", at entry %d", head.Index)
	}
	if who := query.Wrap(rows).Vouchers(); who != "" {
		text += ", " + clean(who)
	}
	if s.timing {
		text += ", " + took(s.now().Sub(started))
	}
	style := s.screen.outStyle
	if s.file != nil {
		style.colored = false
	}
	_, err := io.WriteString(w, style.dim("("+text+")")+"\n")
	return err
}
