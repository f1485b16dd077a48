package state

import (
	"fmt"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/journal"
)

// ParseRecord parses a row of a module's table. It returns nil for a row that was deleted.
//
// Like the other functions in this file, it serves readers of the state, such as the SQL tables.
func ParseRecord(value []byte) (*hopper.Record, error) {
	if string(value) == string(valueGone) {
		return nil, nil
	}
	v, err := hopper.ParseValue(value)
	if err != nil {
		return nil, err
	}
	record, ok := v.(*hopper.Record)
	if !ok {
		return nil, fmt.Errorf("%w: a row holds no record but %s", juno.ErrMalformed,
			hopper.Format(v))
	}
	return record, nil
}

// ParseGuard parses the value of a named guard.
func ParseGuard(value []byte) (*hopper.Guard, error) {
	d := juno.NewDecoder(value)
	g := guard(d)
	return g, done(d, "guard")
}

// ItemChange returns the change of an item, given the values of its element before and after a
// command. For a built-in command, the elements are the only record of that change.
func ItemChange(i hopper.Item, before, after []byte) (c hopper.Change, err error) {
	c.Item = i
	if c.Before, err = describeItem(i, before); err != nil {
		return c, err
	}
	c.After, err = describeItem(i, after)
	return c, err
}

func describeItem(i hopper.Item, value []byte) (hopper.Value, error) {
	if value == nil {
		return nil, nil
	}
	v, err := parseItem(i, value)
	return hopper.Describe(v), err
}

// Issues reports whether a signer may issue a currency in entry e, right after the state in the
// view. An account's "floor none" applies only to the currencies that its signer may issue.
func (m *Machine) Issues(
	view View, e *juno.Entry, by *journal.Signer, currency string,
) (bool, error) {
	r, err := m.trial(view, e)
	if err != nil {
		return false, err
	}
	return r.issues(by, currency)
}
