package sql

import (
	"errors"
	"fmt"
	"strings"

	"juno"
	"juno/internal/sql/numbers"
	"juno/internal/sql/types"
)

// placesMax is the most decimal places that the SQL function fixed accepts.
const placesMax = 100

// fixedFunc implements fixed(x, places) and fixed(x, currency), which format an amount with a fixed
// number of decimal places, as on an invoice. If the currency has no fixed number of places, the
// amount is not rounded.
func fixedFunc(c *caller, a arguments, o *result) error {
	if a[0].IsNull() || a[1].IsNull() {
		o.null()
		return nil
	}
	x, err := numbers.Of(&c.run.env, a[0])
	if q, ok := errors.AsType[*juno.QueryError](err); ok && c.run.tick() == nil {
		return refuseAs(q.Code, q.Hint, "fixed: %s", q.Message)
	} else if err != nil {
		return err
	}
	places := int64(ScaleNone)
	if a[1].Class == types.Integer {
		if places = a[1].Int; places < 0 || places > placesMax {
			return fmt.Errorf("%d places, want 0 to %d", places, placesMax)
		}
	} else {
		scale, err := c.run.scaleOf(a.text(1))
		if err != nil {
			return err
		}
		places = int64(scale)
	}
	if places != int64(ScaleNone) {
		o.string(x.Round(int(places)).String())
		return nil
	}
	v, err := x.Trim().Value(&c.run.env)
	o.string(v.Text)
	return err
}

// currencyScaleFunc is the number of decimal places of a currency, which the check of a payout
// needs. It is NULL if they are not fixed, and for an unknown currency, which the write refuses.
func currencyScaleFunc(c *caller, a arguments, o *result) error {
	if err := c.run.readScales(); err != nil {
		return err
	}
	o.null()
	if scale, known := c.run.scales[a[0].Text]; known && scale != ScaleNone {
		o.integer(int64(scale))
	}
	return nil
}

// scaleOf returns the number of decimal places of a currency, or ScaleNone if that is not fixed.
func (r *run) scaleOf(currency string) (int8, error) {
	if err := r.readScales(); err != nil {
		return 0, err
	}
	scale, known := r.scales[currency]
	if !known {
		return 0, fmt.Errorf("no currency %.40q", currency)
	}
	return scale, nil
}

// readScales fills in the scales of a run, once.
func (r *run) readScales() error {
	if r.scales != nil {
		return nil
	}
	r.scales = map[string]int8{}
	return r.eachCurrency(func(row *CurrencyRow) { r.scales[strings.Clone(row.Name)] = row.Scale })
}

// eachCurrency visits the currencies at the statement's present, which includes uncommitted writes.
func (r *run) eachCurrency(visit func(*CurrencyRow)) error {
	view, err := r.view(r.present().Index)
	if err != nil {
		return err
	}
	defer r.release(view)
	currencies, err := view.Currencies()
	if err != nil {
		return err
	}
	defer currencies.Close()
	for {
		row, err := currencies.Next()
		if row == nil || err != nil {
			return err
		}
		visit(row)
	}
}
