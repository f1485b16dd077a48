package backend

import (
	"errors"
	"fmt"

	"juno/datadir"
	"juno/embedded"
)

// SettleDue brings a reader past the deadlines of its ledger, by opening the directory for writing
// for a moment. A process that has it open does that itself. SettleDue warns, and returns false, if
// holds stay stale.
func SettleDue(o Options, reader *embedded.Ledger) (bool, error) {
	if overdue, err := reader.Overdue(); err != nil || !overdue {
		return true, err
	}
	writer, err := OpenLedger(o, reader.Directory().Path)
	if errors.Is(err, datadir.ErrLocked) {
		return true, nil
	}
	if err == nil {
		if writer.ReadOnly() {
			err = embedded.ErrReadOnly
		}
		err = errors.Join(err, writer.Close())
	}
	if err != nil {
		fmt.Fprintf(o.Err, "warning: pending entries past their deadline are shown as open: %v\n",
			err)
		return false, nil
	}
	return true, reader.Refresh()
}
