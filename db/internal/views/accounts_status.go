package views

import (
	"strings"

	"juno"
	"juno/db/sql"
	"juno/internal/access/scope"
	"juno/internal/command/journal"
	"juno/internal/command/payment"
)

// statusRows gives each row the strictest status of its account and the accounts above it, because
// those bind it since juno.RulesControls.
type statusRows struct {
	sql.Cursor[sql.AccountRow]
	v *View
	// visible is the reader's scope. The status of any other account stays hidden.
	visible scope.Scope
	// path has the names above the previous row, from the top. The next row shares most of them.
	path []statusAbove
}

// statusAbove is a name, and the status that it gives to the accounts below it.
type statusAbove struct {
	name   string
	status journal.Status
}

// withStatusAbove returns rows whose Status includes the accounts above them, if the scan asks for
// that.
func (v *View) withStatusAbove(
	rows sql.Cursor[sql.AccountRow], scan *sql.AccountScan, visible scope.Scope,
) (sql.Cursor[sql.AccountRow], error) {
	if !scan.StatusAbove {
		return rows, nil
	}
	switch rules, err := v.Rules(); {
	case err != nil:
		rows.Close()
		return nil, err
	case rules < juno.RulesControls:
		return rows, nil
	}
	return &statusRows{Cursor: rows, v: v, visible: visible}, nil
}

// Next implements sql.Cursor.
func (c *statusRows) Next() (*sql.AccountRow, error) {
	row, err := c.Cursor.Next()
	if row == nil || err != nil || payment.IsReserved(row.Name) {
		return row, err
	}
	above, err := c.statusOf(journal.Parent(row.Name))
	row.Status = stricter(above, row.OwnStatus).String()
	return row, err
}

// statusOf returns the status that a name gives to the accounts below it, and makes that name the
// end of c.path.
func (c *statusRows) statusOf(name string) (journal.Status, error) {
	if name == "" || !c.visible.Covers(name) {
		c.path = c.path[:0]
		return journal.StatusOpen, nil
	}
	for i, known := range c.path {
		if known.name == name {
			c.path = c.path[:i+1]
			return known.status, nil
		}
	}
	status, err := c.statusOf(journal.Parent(name))
	if err != nil {
		return status, err
	}
	a, _, err := c.v.accountOf(name)
	status = stricter(status, termsOf(&a).Status)
	c.path = append(c.path, statusAbove{strings.Clone(name), status})
	return status, err
}

// strictness orders the statuses by what they stop.
var strictness = [...]int{
	journal.StatusBlocked: 1, journal.StatusFrozen: 2, journal.StatusClosed: 3,
}

func stricter(a, b journal.Status) journal.Status {
	if strictness[b] > strictness[a] {
		return b
	}
	return a
}
