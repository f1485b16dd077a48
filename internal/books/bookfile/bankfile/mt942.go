package bankfile

import (
	"regexp"
	"strings"

	"juno"
)

// report is what an MT942 interim report has in the place of the balances of MT940.
type report struct {
	partial  bool // it leaves out the amounts below a limit
	totalled bool // a total has ended its rows
}

var (
	floorField = regexp.MustCompile(`^([A-Z]{3})[CD]? *([\d,.]*)$`)
	totalField = regexp.MustCompile(`^(\d{1,9})[A-Z]{3}([\d,.]+)$`)
)

// readFloor reads :34F:, which makes a message a report and names its currency.
func (m *mt940Reader) readFloor(f field) error {
	parts := floorField.FindStringSubmatch(strings.TrimSpace(f.lines[0]))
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

// readTotal compares :90D: or :90C: with the rows. Banks differ in whether expected rows count.
func (m *mt940Reader) readTotal(f field) error {
	m.report.totalled = true
	if m.options.IgnoreBalances || m.report.partial {
		return nil
	}
	parts := totalField.FindStringSubmatch(strings.TrimSpace(f.lines[0]))
	if parts == nil {
		return fault(f.line, ":%s: is %.60q: want a count and a sum such as 2EUR12,50%s", f.tag,
			f.lines[0], hintBalances)
	}
	var all, booked juno.Amount
	for _, r := range m.statement.rows {
		if (r.Amount.Sign() < 0) != (f.tag == "90D") {
			continue
		}
		all = plus(all, r.Amount.Abs())
		if !r.Pending {
			booked = plus(booked, r.Amount.Abs())
		}
	}
	if stated, _ := swiftAmount(parts[2]); !stated.Equal(all) && !stated.Equal(booked) {
		return fault(f.line, "wrong total %s in :%s:, as the rows add up to %s%s", stated, f.tag,
			all, hintBalances)
	}
	return nil
}
