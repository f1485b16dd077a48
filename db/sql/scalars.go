package sql

import (
	"errors"
	"fmt"
	"math"
	"math/big"
	"strings"

	"juno"

	lite "modernc.org/sqlite/lib"
)

// numeric is the value of a numeric argument: an integer, or an amount.
type numeric struct {
	null    bool
	integer bool
	n       int64
	a       juno.Amount
}

var errFloat = errors.New("a floating-point number where an exact one is wanted")

// named puts the function's name in front of an error.
func named(name string, err error) error {
	var q *juno.QueryError
	if errors.Is(err, juno.ErrBusy) {
		return err
	}
	if errors.As(err, &q) || isContextError(err) || errors.Is(err, juno.ErrMissing) {
		return err // whoever asked can do something about a missing entry
	}
	hint := ""
	switch {
	case errors.Is(err, juno.ErrDivideByZero):
		return refuse("x / nullif(y, 0) is NULL there", "division by zero")
	case errors.Is(err, errFloat):
		hint = "approx(x) says that floating point is meant; from JSON, exact(x -> 'key') " +
			"reads a number as it is written"
	}
	// The operators LIKE and ILIKE are the functions is_like, is_not_like and so on.
	name = strings.TrimPrefix(strings.TrimPrefix(name, "is_"), "not_")
	return refuseAs(stateArgument, hint, "%s: %v", name, err)
}

// numeric reads an argument as a number.
func (a *arguments) numeric(i int) (numeric, error) {
	switch a.storage(i) {
	case lite.SQLITE_NULL:
		return numeric{null: true}, nil
	case lite.SQLITE_INTEGER:
		return numeric{integer: true, n: a.integer(i)}, nil
	case lite.SQLITE_FLOAT:
		return numeric{}, errFloat
	case lite.SQLITE_BLOB:
		return numeric{}, errors.New("a blob is not an amount")
	}
	x, err := parseExact(a.text(i))
	return numeric{a: x}, err
}

// amount returns the number as an amount.
func (x numeric) amount() juno.Amount {
	if x.integer {
		return integerAmount(x.n)
	}
	return x.a
}

// integerAmount is NewAmount for all integers.
func integerAmount(n int64) juno.Amount {
	if n == math.MinInt64 {
		a, err := juno.AmountFromRat(new(big.Rat).SetInt64(n))
		if err != nil {
			panic(err) // 64 bits fit an amount
		}
		return a
	}
	return juno.NewAmount(n)
}

// number reads the number that a function is of. If that is NULL, so is the function. done says
// that nothing is left to do.
func (a *arguments) number(o *result) (x numeric, done bool, err error) {
	if x, err = a.numeric(0); err == nil && x.null {
		o.null()
	}
	return x, err != nil || x.null, err
}

// rounding says which way a number goes that lies between two.
type rounding uint8

const (
	halfAway    rounding = iota // to the nearer one, half-way away from zero
	towardsZero                 // cut off
	downwards
	upwards
)

// placesMax bounds round(x, n).
const placesMax = 100

// roundTo rounds to a number of decimal places, which may be negative.
func roundTo(x juno.Amount, places int64, way rounding) (juno.Amount, error) {
	if places < -placesMax || places > placesMax {
		return x, fmt.Errorf("%d places, at most %d", places, placesMax)
	}
	unit := new(big.Int).Exp(big.NewInt(10), big.NewInt(max(places, -places)), nil)
	scale := new(big.Rat).SetInt(unit)
	if places < 0 {
		scale.Inv(scale)
	}
	scaled := new(big.Rat).Mul(x.Rat(), scale)
	whole, rest := new(big.Int).QuoRem(scaled.Num(), scaled.Denom(), new(big.Int))
	if up := roundsUp(rest, scaled.Denom(), way); up != 0 {
		whole.Add(whole, big.NewInt(up))
	}
	return juno.AmountFromRat(scaled.Quo(new(big.Rat).SetInt(whole), scale))
}

// roundsUp returns what to add to a quotient that was cut off, given the rest.
func roundsUp(rest, den *big.Int, way rounding) int64 {
	sign := int64(rest.Sign())
	switch {
	case sign == 0 || way == towardsZero:
		return 0
	case way == downwards:
		return min(sign, 0)
	case way == upwards:
		return max(sign, 0)
	}
	double := new(big.Int).Lsh(new(big.Int).Abs(rest), 1)
	if double.Cmp(den) >= 0 {
		return sign
	}
	return 0
}
