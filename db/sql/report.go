package sql

import (
	"errors"
	"fmt"
	"strings"

	"juno"
	"juno/db/internal/books"
)

// report is one call of an accounting report, such as balance_sheet('2026-03-31'), which package
// books computes. The embedded scan has the arguments.
type report struct {
	*scan
	view   *openView
	books  bookView
	reader books.Reader
}

func newReport(s *scan, v *openView, b bookView) *report {
	r := s.run
	return &report{scan: s, view: v, books: b, reader: books.Reader{
		Source: &reportSource{b, s, v}, Host: reportHost{r},
		First: r.first, At: s.at, Limited: r.limited, NoKind: s.omits(needKind),
		BytesMax: r.options.statementBytes(), WorkBytes: r.workBytes(),
		EntriesMin: r.limits.EntriesMin, RowsMin: r.limits.RowsMin,
	}}
}

// reportRows holds the view and the memory of a report until its rows are read.
type reportRows[R any] struct {
	Cursor[R]
	report *report
}

// Next implements Cursor.
func (c *reportRows[R]) Next() (*R, error) {
	row, err := c.Cursor.Next()
	if err != nil {
		return nil, advised(err)
	}
	return row, nil
}

// Close implements Cursor.
func (c *reportRows[R]) Close() {
	c.Cursor.Close()
	c.report.close()
}

func (r *report) close() {
	r.reader.Release()
	r.run.release(r.view)
}

// reportTable is streamTable for a report that is computed in memory.
func reportTable[R any](
	t tableInfo, fields []field[R], compute func(*report) ([]R, error),
) *tableInfo {
	return streamTable(t, fields, func(r *report) (Cursor[R], error) {
		rows, err := compute(r)
		return &inMemory[R]{rows}, err
	})
}

// streamTable is functionTable for a report. Its hidden column as_of follows the arguments.
func streamTable[R any](
	t tableInfo, fields []field[R], open func(*report) (Cursor[R], error),
) *tableInfo {
	t.pastArgs, t.computed = true, true
	info := functionTable(t, fields, func(r *run, s *scan) (Cursor[R], error) {
		v, err := r.view(s.at)
		if err != nil {
			return nil, err
		}
		b, err := booksOf(v.View)
		if err != nil {
			r.release(v)
			return nil, err
		}
		c := newReport(s, v, b)
		rows, err := open(c)
		if err != nil {
			c.close()
			return nil, advised(err)
		}
		return &reportRows[R]{rows, c}, nil
	})
	info.columns = append(info.columns, columnInfo{
		name: asOfColumn, kind: kindIndex, hidden: true, push: pushAsOf,
	})
	return info
}

// rates returns the exchange rates into the reporting currency, which the n-th argument names. It
// returns nil if that argument is left out or NULL, and the report then converts nothing. A pair
// such as USD/EUR asks for only the amounts in USD, converted to EUR.
func (r *report) rates(n int) (*books.Rates, error) {
	if !r.arguments[n].given {
		return nil, nil
	}
	code := r.arguments[n].text
	only, quote, paired := strings.Cut(code, "/")
	if paired {
		code = quote
		if _, err := r.places(only); err != nil {
			return nil, err
		}
	}
	places, err := r.places(code)
	if err != nil {
		return nil, err
	}
	rates, err := r.reader.Rates(code, places)
	if paired && err == nil {
		rates.Only = only
	}
	return rates, err
}

// places returns the decimal places to which a report in a currency is rounded. A currency without
// a fixed scale gets the most places.
func (r *report) places(code string) (int, error) {
	places := -1
	currencies, err := r.view.Currencies()
	err = books.ForEach(currencies, err, func(c *CurrencyRow) error {
		if c.Name == code && c.Scale < 0 {
			places = juno.MinorScaleMax
		} else if c.Name == code {
			places = int(c.Scale)
		}
		return nil
	})
	if err == nil && places < 0 {
		err = refuse("SELECT name FROM currencies", "no currency '%.40s' to report in", code)
	}
	return places, err
}

// advised adds a SQLSTATE and a hint to an error of package books.
func advised(err error) error {
	if e, ok := errors.AsType[*books.MissingRateError](err); ok {
		return refuse(fmt.Sprintf("an operator sets it with Price %s %s RATE %s", e.Date,
			e.Currency, e.Quote), "%v", e)
	}
	if e, ok := errors.AsType[*books.NoAccountError](err); ok {
		return refuse("check its name, and that it was opened before the period ends", "%v", e)
	}
	if e, ok := errors.AsType[*books.MismatchError](err); ok {
		return refuseAs(stateCorrupt, "juno verify finds the first entry that is wrong", "%v", e)
	}
	return err
}
