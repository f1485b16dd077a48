package state

import (
	"fmt"

	"juno"
	"juno/db/hopper"
)

// ParseRecord reads the row of a module's table; nil if it was deleted.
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

// ParseGuard reads a guard that has a name.
func ParseGuard(value []byte) (*hopper.Guard, error) {
	d := juno.NewDecoder(value)
	g := guard(d)
	return g, done(d, "guard")
}

// ItemChange reads what a command changed of an item from the element before and after it. Native
// verbs leave no other record of it: their elements are it.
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

// Unlimited reports whether the "floor none" of an account would cover a currency in entry e, right
// after a state.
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
