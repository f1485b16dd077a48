package bankfile

import (
	"strconv"
	"strings"

	"juno"
	"juno/internal/text/lazy"
)

// report is what an MT942 interim report has in place of the balances of MT940.
type report struct {
	partial  bool   // it leaves out the amounts below a limit
	totalled bool   // a total has ended its rows
	created  string // the day on which it was made, or ""
	// announced sums the rows that noteAnnounced has made pending. The key says whether they go
	// out.
	announced map[bool]juno.Amount
}

var (
	floorField = lazy.Regexp(`^([A-Z]{3})[CD]? *([\d,.]*)$`)
	totalField = lazy.Regexp(`^(\d{1,9})[A-Z]{3}([\d,.]+)$`)
)

// readFloor reads :34F:, the limit below which amounts are left out. The field makes the message an
// interim report, and names its currency.
func (m *mt940Reader) readFloor(f field) error {
	parts := floorField().FindStringSubmatch(strings.TrimSpace(f.lines[0]))
	if parts == nil {
		return fault(f.line, ":34F: is %.60q: want a currency and a limit, such as EUR0,",
			f.lines[0])
	}
	m.currency, m.statement.interim = parts[1], true
	// A limit of one cent leaves nothing out.
	if floor, _ := swiftAmount(parts[2]); floor.Sign() > 0 && floor.String() != "0.01" {
		m.report.partial = true
		m.note("the report leaves out amounts below %s %s", floor, m.currency)
	}
	return nil
}

// noteAnnounced makes a row pending if it takes effect after the day of its report. Some banks mark
// such a row as booked, and their statement then has it on the later day.
func (m *mt940Reader) noteAnnounced(r *Row, valueDate string) {
	if m.statement.interim && !r.Pending && m.report.created != "" && valueDate > m.report.created {
		out := r.Amount.Sign() < 0
		r.Pending, m.report.announced[out] = true, plus(m.report.announced[out], r.Amount.Abs())
	}
}

// readTotal compares the total of the debits (:90D:) or credits (:90C:) with the rows. Banks differ
// in whether the total includes pending rows, and rows of earlier reports, so each of these is
// accepted.
func (m *mt940Reader) readTotal(f field) error {
	m.report.totalled = true
	if m.options.IgnoreBalances || m.report.partial {
		return nil
	}
	parts := totalField().FindStringSubmatch(strings.TrimSpace(f.lines[0]))
	if parts == nil {
		return fault(f.line, ":%s: is %.60q: want a count and a sum such as 2EUR12,50%s", f.tag,
			f.lines[0], hintBalances)
	}
	// unlisted is how many more rows the total counts than the report lists.
	var all, booked juno.Amount
	unlisted, _ := strconv.Atoi(parts[1])
	for _, r := range m.statement.rows {
		if (r.Amount.Sign() < 0) != (f.tag == "90D") {
			continue
		}
		all, unlisted = plus(all, r.Amount.Abs()), unlisted-1
		if !r.Pending {
			booked = plus(booked, r.Amount.Abs())
		}
	}
	// plain is the sum of the rows that the bank itself has marked as booked.
	plain := plus(booked, m.report.announced[f.tag == "90D"])
	switch stated, _ := swiftAmount(parts[2]); {
	case stated.Equal(all), stated.Equal(booked), stated.Equal(plain):
	case unlisted > 0 && stated.Cmp(all) > 0:
		m.note("the total on line %d includes rows that only earlier reports can have: %d", f.line,
			unlisted)
	default:
		return fault(f.line, "wrong total %s in :%s:, as the rows add up to %s%s", stated, f.tag,
			all, hintBalances)
	}
	return nil
}
