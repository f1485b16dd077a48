package state

import (
	"fmt"
	"strconv"

	"juno"
	"juno/internal/command/journal"
)

// Since juno.RulesShares, a refusal or a warning shows an amount with the decimal places of its
// currency, as in "87.50 USD". Earlier rules show its shortest form, and their texts must stay.

// refuseIn is like refuse for a message whose amounts are all in one currency (see textIn). It
// returns another error if the currency cannot be read.
func (r *run) refuseIn(currency string, code juno.Code, format string, args ...any) error {
	message, err := r.textIn(currency, format, args...)
	if err != nil {
		return err
	}
	return refuse(code, "%s", message)
}

// textIn is like fmt.Sprintf, but gives each argument that is a juno.Amount or a pendingSum the
// decimal places of a currency.
func (r *run) textIn(currency, format string, args ...any) (string, error) {
	scale, err := r.shownScale(currency)
	for i, arg := range args {
		switch arg := arg.(type) {
		case juno.Amount:
			args[i] = withScale(arg, scale)
		case pendingSum:
			args[i] = arg.text(scale)
		}
	}
	return fmt.Sprintf(format, args...), err
}

// shownScale returns the decimal places that messages give the amounts of a currency. It returns
// ScaleAny for the shortest form, also if the currency does not exist.
func (r *run) shownScale(currency string) (int8, error) {
	if !r.progress.follows(juno.RulesShares) {
		return ScaleAny, nil
	}
	value, err := r.view.Get(AppendCurrencyKey(nil, currency))
	if value == nil || err != nil {
		return ScaleAny, err
	}
	c, err := r.m.currency.parse(value)
	return c.Scale, err
}

// withScale formats an amount with a number of decimal places, unless that would round it.
func withScale(a juno.Amount, scale int8) string {
	if scale == ScaleAny || !a.HasScale(uint8(scale)) {
		return a.String()
	}
	// Every sweep formats amounts, and a big.Rat is slow.
	if units, fits := a.Minor(uint8(scale)); fits && units >= 0 && scale > 0 {
		whole := unitsPerWhole(uint8(scale))
		return strconv.FormatInt(units/whole, 10) + "." +
			strconv.FormatInt(whole+units%whole, 10)[1:]
	}
	return a.Rat().FloatString(int(scale))
}

// pendingSum is an argument of textIn that follows a balance. It stands for the pending debits or
// credits that count against that balance, as in " less 60.00 pending". held may be nil.
type pendingSum struct {
	held  *journal.Held
	debit bool
}

// String returns the shortest form. It makes the type a valid argument of the verb %s.
func (p pendingSum) String() string { return p.text(ScaleAny) }

func (p pendingSum) text(scale int8) string {
	switch {
	case p.held == nil || p.held.Of(p.debit).Sign() == 0:
		return ""
	case p.debit:
		return " less " + withScale(p.held.Debits, scale) + " pending"
	}
	return " and " + withScale(p.held.Credits, scale) + " pending"
}
