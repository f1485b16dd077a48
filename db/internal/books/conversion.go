package books

import (
	"cmp"
	"fmt"
	"maps"
	"math/big"
	"slices"

	"juno"
	"juno/internal/command/conversion"
	"juno/internal/command/journal"
)

// IsConversion reports whether a balance belongs to a conversion account.
func IsConversion(b Balance) bool {
	return b.Kind == journal.Equity && conversion.IsName(b.Account)
}

// isConversion is IsConversion for a converted report. A report of one currency has only one side
// of each exchange, so its conversion accounts are ordinary equity, as they are without conversion.
func (r *Reporter) isConversion(b Balance) bool { return r.Rates.Only == "" && IsConversion(b) }

// isCapital reports whether a balance belongs to an equity account that is no conversion account.
func (r *Reporter) isCapital(b Balance) bool {
	return b.Kind == journal.Equity && !r.isConversion(b)
}

// ConversionRow is a row of the table function conversions, which shows how a converted report has
// paired the sides of exchanges.
type ConversionRow struct {
	conversion.Row
	Exchange int    // the number of its exchange, from 1; 0 unless it is paired
	Side     string // D, C or empty
	Currency string // the reporting currency
	Value    juno.Amount
	HasGain  bool // whether Row.Gain is set
}

// conversionRows collects rows. It keeps the first error. An error in add means that a value is too
// large.
type conversionRows struct {
	rates *Rates
	all   []ConversionRow
	err   error
}

// add appends a row with its value and its gain, both rounded. gain may be nil.
func (c *conversionRows) add(row ConversionRow, value, gain *big.Rat) {
	var errValue, errGain error
	row.Currency, row.HasGain = c.rates.currency, gain != nil
	row.Value, errValue = c.rates.round(value)
	if gain != nil {
		row.Gain, errGain = c.rates.round(gain)
	}
	c.all, c.err = append(c.all, row), cmp.Or(c.err, errValue, errGain)
}

// row returns the row that describes the side, without its value.
func (s *side) row(status string, exchange int) ConversionRow {
	row := ConversionRow{Exchange: exchange, Side: "C", Row: conversion.Row{
		Status: status, Date: s.Date.String(), Account: s.Account,
		Posted: fmt.Sprint(s.Stored.Abs(), " ", s.Currency),
	}}
	if s.Stored.Sign() < 0 {
		row.Side = "D"
	}
	return row
}

// Exchanges returns the exchanges that are completed in a period, and the sides that are open at
// its end. The reporter must have rates.
func (r *Reporter) Exchanges(p Period) ([]ConversionRow, error) {
	margin, err := r.margin(p)
	if err != nil {
		return nil, err
	}
	// Each exchange of separate entries gets its own rows, and its gain is subtracted from rest.
	// What remains of the margin comes from entries that have both sides, and is shown in one last
	// row.
	rest := new(big.Rat).Set(margin)
	rows, exchange := conversionRows{rates: r.Rates}, 0
	for _, s := range r.pairing.all {
		switch {
		case s.isOpenOn(p.To):
			rows.add(s.row(conversion.Open, 0), s.value, nil)
		case s.completes && p.Covers(s.Date):
			exchange++
			gain := new(big.Rat).Set(s.value)
			for _, other := range s.earlier {
				gain.Add(gain, other.value)
				rows.add(other.row(conversion.Paired, exchange), other.value, nil)
			}
			rows.add(s.row(conversion.Paired, exchange), s.value, gain)
			rest.Sub(rest, gain)
		}
	}
	if rest.Sign() != 0 {
		rows.add(ConversionRow{Row: conversion.Row{Status: conversion.Complete}}, rest, rest)
	}
	return rows.all, rows.err
}

// UnmarkedConversions finds equity accounts that seem to be used as conversion accounts without
// being named so. It recognizes such an account by its net movements in the period: their values in
// its different currencies nearly, but not exactly, cancel each other (see isMargin). The reporter
// must have rates.
func (r *Reporter) UnmarkedConversions(p Period) ([]ConversionRow, error) {
	movements, err := r.movements(p, r.isCapital)
	values := map[string]map[string]*big.Rat{} // by account and currency
	for _, m := range movements {
		value, err := r.Rates.value(m.Stored.Rat(), m.Currency, m.Date)
		if err != nil {
			continue // an income statement needs no price for capital
		}
		if values[m.Account] == nil {
			values[m.Account] = map[string]*big.Rat{}
		}
		sum := cmp.Or(values[m.Account][m.Currency], new(big.Rat))
		values[m.Account][m.Currency] = sum.Add(sum, value)
	}
	rows := conversionRows{rates: r.Rates, err: err}
	for _, account := range slices.Sorted(maps.Keys(values)) {
		var net, turnover big.Rat
		for _, value := range values[account] { // order: exact sums
			net.Add(&net, value)
			turnover.Add(&turnover, new(big.Rat).Abs(value))
		}
		if net.Sign() != 0 && isMargin(new(big.Rat).Abs(&net), &turnover) {
			row := conversion.Row{Status: conversion.Capital, Account: account}
			rows.add(ConversionRow{Row: row}, &net, nil)
		}
	}
	return rows.all, rows.err
}
