package types

import "strings"

// This file has what the resolver and the executor share in order to detect amounts of different
// currencies that are added or compared.

// currencySeparator joins the two currencies in a result of MixedCurrency.
const currencySeparator = " and "

// CurrencyUnlessZero is the name of an internal function that takes an amount and its currency. It
// returns the currency, or NULL if the amount IsZero.
const CurrencyUnlessZero = "currency unless zero"

// MixedCurrency returns the text that stands for the currency of a sum of amounts in two
// currencies, such as "EUR and USD". If a is such a text already, it is returned unchanged.
func MixedCurrency(a, b string) string {
	if IsMixedCurrency(a) {
		return a
	}
	return a + currencySeparator + b
}

// IsMixedCurrency reports whether a text is a result of MixedCurrency.
func IsMixedCurrency(currency string) bool { return strings.Contains(currency, currencySeparator) }

// MixedCurrencyError returns the error for adding up amounts in different currencies. mixed is a
// result of MixedCurrency. The hint offers remedy, and then a WHERE clause that selects one
// currency.
func MixedCurrencyError(mixed, remedy string) error {
	first, _, _ := strings.Cut(mixed, currencySeparator)
	err := Errorf("22000", "amounts in %s cannot be added up", mixed)
	err.Hint = remedy + ", or WHERE currency = '" + first + "'"
	return err
}

// MixedCurrencyWarning returns the warning for amounts in different currencies. mixed is a result
// of MixedCurrency, and done says what is done with the amounts, such as "compared".
func MixedCurrencyWarning(mixed, done string) string {
	a, b, _ := strings.Cut(mixed, currencySeparator)
	return "amounts in " + MixedCurrency(min(a, b), max(a, b)) + " are " + done +
		" without an exchange rate"
}

// IsZero reports whether a number is zero or NULL. Such an amount can be added to any currency.
func IsZero(v *Value) bool {
	for i := range len(v.Text) {
		if c := v.Text[i]; c > '0' && c <= '9' {
			return false
		}
	}
	return v.Int == 0 && v.Float == 0
}
