package bookfile

import (
	"cmp"
	"slices"
	"strings"

	"juno/internal/books/bookfile/bankfile"
	"juno/internal/text/lazy"
)

// A bank's own format states the account and the days of a statement. A table often has the same
// facts in the rows above its header.

// period is the days that a statement says it covers, as in "Period: 01.04.2026 - 30.04.2026", or
// in DTSTART and DTEND of OFX. A day is 0 if it does not say.
type period struct{ from, through Date }

// Period returns the first and the last day that a statement says it covers. Each can be 0.
func (f *File) Period() (from, through Date) {
	if f.parts != nil {
		return f.parts[0].period.from, f.period.through
	}
	return f.period.from, f.period.through
}

// periodStarts and periodEnds label the two lines of a period, as in "Von: 01.04.2026".
var (
	periodStarts = keywords(`from, from date, date from, start date, von, du, van, desde`)
	periodEnds   = keywords(`to, to date, date to, end date, bis, au, tot, hasta`)
)

var (
	// dateInText matches the usual ways to write a date within a longer text.
	dateInText = lazy.Regexp(`\d{1,4}[./-]\d{1,2}[./-]\d{2,4}|` +
		`\d{1,2}\.? \pL{3,9}\.? \d{4}|\pL{3,9}\.? \d{1,2}, \d{4}`)
	// ibanInText matches an IBAN, also in groups of four characters.
	ibanInText = lazy.Regexp(`\b[A-Z]{2}\d\d(?: ?[A-Z\d]{4}){3,7}(?: ?\d{1,3})?\b`)
)

// readStatementTitle sets f.period and f.BankAccount for a table that is a statement.
func (f *File) readStatementTitle() error {
	if f.Account() == "" || f.source != nil || len(f.order) == 0 {
		return nil
	}
	first, last := Date(0), Date(0)
	var r row
	for _, i := range [...]int32{f.order[0], f.order[len(f.order)-1]} {
		if err := f.rows.read(int(i), &r); err != nil {
			return err
		}
		first, last = min(cmp.Or(first, f.date(&r)), f.date(&r)), max(last, f.date(&r))
	}
	var numbers, starts []string
	for i := range f.first {
		if err := f.rows.read(i, &r); err != nil {
			return err
		}
		text := strings.Join(r.cells, "\n")
		numbers = append(numbers, ibanInText().FindAllString(text, -1)...)
		dates := dateInText().FindAllString(text, -1)
		switch name := fold(dateInText().ReplaceAllString(text, "")); {
		case periodStarts()[name]:
			starts = dates
		case periodEnds()[name]:
			dates = slices.Concat(starts, dates)
		}
		// Two dates that do not enclose the rows mean something else.
		if len(dates) == 2 {
			p := period{f.writtenDate(dates[0]), f.writtenDate(dates[1])}
			if p.from != 0 && p.from <= first && last <= p.through {
				f.period = p
			}
		}
	}
	for _, c := range f.columns {
		if ownAccountNames()[fold(c.name)] && !c.given && len(c.profile.values) == 1 &&
			c.profile.filled == len(f.order) {
			numbers = append(numbers, c.profile.values[0].text)
		}
	}
	for i := range numbers {
		numbers[i] = bankfile.AccountKey(numbers[i])
	}
	// Among several numbers, it is not evident which is the account's own.
	if numbers = slices.Compact(numbers); len(numbers) == 1 {
		f.BankAccount = numbers[0]
	}
	return nil
}

// writtenDate reads a date beside the table, in the order of the date column if it can. It returns
// 0 for any other text.
func (f *File) writtenDate(text string) Date {
	if !isWrittenDate(text) {
		return 0
	}
	d, _ := lexDate(text)
	return cmp.Or(d.readings[f.dates.order], slices.Max(d.readings[:]))
}

// listsThrough reports whether the table has all rows through a day, given the day of its last row.
// A table without a period is taken for a whole month if the day ends the month of its last row.
func (f *File) listsThrough(day, lastRow Date) bool {
	if f.period.through != 0 {
		return lastRow <= day && day <= f.period.through
	}
	return day == lastRow || day/100 == lastRow/100 && day.Time().AddDate(0, 0, 1).Day() == 1
}

// dateOpenings sets the day on which each chain of a table opens: the earliest date of a row with
// the opening balance, or else the first day of the period.
func (f *File) dateOpenings() error {
	var stated Date
	var r row
	for i := 0; f.source == nil && len(f.chains) > 0 && i < len(f.kinds); i++ {
		if f.kinds[i] != openingRow {
			continue
		}
		if err := f.rows.read(i, &r); err != nil {
			return err
		}
		if b, _ := f.balanceOfRow(&r); b.Date != 0 {
			stated = min(cmp.Or(stated, b.Date), b.Date)
		}
	}
	for i := range f.chains {
		f.chains[i].opensOn = cmp.Or(stated, f.period.from)
	}
	return nil
}
