package state

import (
	"fmt"

	"juno"
	"juno/db/hopper"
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

// Unlimited reports whether an account's "floor none" would apply to a currency in entry e, right
// after the state in the view. It applies only if the client who set it may issue that currency.
// The caller must first check for a floor in that currency, which takes precedence.
func (m *Machine) Unlimited(view View, e *juno.Entry, a *Account, currency string) (bool, error) {
	if a.terms == nil || a.terms.Unlimited == nil {
		return false, nil
	}
	r, err := m.trial(view, e)
	if err != nil {
		return false, err
	}
	return r.issues(a.terms.Unlimited, currency)
}
