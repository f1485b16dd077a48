package shell

import (
	"context"
	"errors"
	"os"
	"strings"

	"juno"
	"juno/internal/books/diff"
	"juno/internal/query/find"
	"juno/internal/sys/home"
	"juno/shell/expand"
)

const diffUsage = `usage: \diff N, \diff [--why] FROM TO [query], or \diff [--why] RECEIPT`

// diff is \diff. With one number it shows the changes of that entry. Otherwise it compares two
// points in time, or a receipt with today, as juno diff does.
func (s *session) diff(ctx context.Context, args []string) error {
	rest, why := strings.CutPrefix(args[0], "--why ")
	rest, last := strings.CutSuffix(trimSemicolon(rest), " --why")
	why = why || last
	first, rest, errFirst := s.bindings.cutArgument(rest)
	second, statement, errSecond := s.bindings.cutArgument(rest)
	var c *diff.Comparison
	err := errors.Join(errFirst, errSecond)
	switch isEntry := find.IsNumber(first.text); {
	case err != nil:
	case first.text == "", strings.HasPrefix(first.text, "--"), rest == "" && isEntry && why:
		err = errors.New(diffUsage)
	case rest == "" && isEntry:
		return s.diffOfEntry(ctx, first.text)
	case rest == "":
		c, err = s.diffOfReceipt(ctx, first.text)
	default:
		c, err = s.diffOfPoints(ctx, first.text, second.text, statement)
	}
	if err != nil {
		return err
	}
	return s.showComparison(ctx, c, why)
}

func (s *session) diffOfEntry(ctx context.Context, word string) error {
	n, err := parseIndex(word)
	if err != nil {
		return err
	}
	return s.ask(ctx, "SELECT item, before, after FROM diffs WHERE log_index = ?", s.format,
		juno.Args(juno.IndexValue(juno.Index(n)))...)
}

func (s *session) diffOfReceipt(ctx context.Context, path string) (*diff.Comparison, error) {
	file, err := os.Open(home.Expand(path))
	if err != nil {
		return nil, errors.New(err.Error() + "; " + diffUsage)
	}
	defer file.Close()
	return diff.OfReceipt(ctx, s.ledger, file, 0)
}

// diffOfPoints compares a statement at two values of juno.as_of. The statement may use the
// session's views, files and variables. If it is empty, the balances are compared.
func (s *session) diffOfPoints(
	ctx context.Context, from, to, statement string,
) (c *diff.Comparison, err error) {
	r := diff.Request{Ledger: s.ledger}
	warn := func(text string) { s.note("warning: " + text) }
	if r.Since, err = diff.Point(ctx, s.ledger, "FROM", from, s.sql.TimeZone, warn); err != nil {
		return nil, err
	}
	if r.At, err = diff.Point(ctx, s.ledger, "TO", to, s.sql.TimeZone, warn); err != nil {
		return nil, err
	}
	if statement == "" {
		return diff.Compare(ctx, r)
	}
	if statement, err = s.interpolate(statement); err != nil {
		return nil, err
	}
	err = s.expanded(ctx, statement, func(e *expand.Statement) error {
		r.Query = juno.Query{Dialect: s.sql.Dialect, TimeZone: s.sql.TimeZone}
		r.Query.Text, r.Query.Args = s.bound(e.Text)
		if c, err = diff.Compare(ctx, r); err != nil {
			return &failedStatement{r.Query.Text, err}
		}
		return nil
	})
	return c, err
}

// showComparison prints the rows that differ or, if why is true, the entries that changed them.
func (s *session) showComparison(ctx context.Context, c *diff.Comparison, why bool) (err error) {
	rows := c.Rows
	if why {
		bar := s.bar("searching")
		rows, err = c.Why(ctx)
		bar.Stop()
		if err != nil {
			return err
		}
	}
	s.readPlaces(ctx, s.format)
	if err := s.answer(rows); err != nil {
		return err
	}
	if s.format.forPeople() {
		s.note(c.Summary())
	}
	for _, note := range c.Notes {
		s.note(note.String())
	}
	return nil
}

// ShowComparison prints a comparison as \diff does. Of the options, it uses the ledger, the format,
// the time zone and the streams.
func ShowComparison(ctx context.Context, o Options, c *diff.Comparison, why bool) error {
	o.fill()
	format, err := ParseFormat(o.Format)
	if err != nil {
		return err
	}
	s := newSession(o, format)
	defer s.close()
	s.sql.TimeZone = o.TimeZone
	return s.showComparison(ctx, c, why)
}
