package bookfile

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"juno"
	"juno/internal/command/iso4217"
)

// symbols maps a symbol to the currencies that it can mean. The first is the default; "", written ?
// below, means that there is no default.
var symbols = sync.OnceValue(func() map[string][]string {
	all := map[string][]string{}
	for item := range strings.SplitSeq(`€ EUR; EURO EUR; EUROS EUR; £ GBP EGP GIP FKP SHP;
		$ ? USD CAD AUD NZD MXN SGD HKD TWD ARS CLP COP UYU BRL DOP JMD TTD BSD BBD BZD XCD FJD NAD;
		¥ ? JPY CNY; KR ? SEK NOK DKK ISK; FR ? CHF XOF XAF XPF; RS ? INR PKR LKR NPR; R ? ZAR;
		US$ USD; $US USD; C$ CAD; CA$ CAD; A$ AUD; AU$ AUD; NZ$ NZD; HK$ HKD; S$ SGD; MX$ MXN;
		R$ BRL; ₹ INR; ₩ KRW; ₽ RUB; ₺ TRY; ₪ ILS; ₴ UAH; ₦ NGN; ₱ PHP; ₫ VND; ฿ THB; ZŁ PLN;
		KČ CZK; FT HUF; SFR CHF; 円 JPY; 元 CNY; ₿ BTC`, ";") {
		codes := strings.Fields(item)
		if codes[1] == "?" {
			codes[1] = ""
		}
		all[codes[0]] = codes[1:]
	}
	return all
})

// minorUnits maps the units in which share prices are quoted, which are hundredths of a currency,
// to codes of their own. Only its case tells GBp, for pence, from the currency GBP.
var minorUnits = map[string]string{"GBp": "GBX", "ZAr": "ZAC"}

// unitKey is the form in which symbols and codes are compared. GnuCash writes CURRENCY::USD.
func unitKey(unit string) string {
	if minorUnits[unit] != "" {
		return unit
	}
	key := strings.ToUpper(strings.TrimSuffix(plain(unit), "."))
	return strings.TrimPrefix(key, "CURRENCY::")
}

// isKnownUnit reports whether a word is a currency's symbol or its ISO 4217 code.
func isKnownUnit(word string) bool {
	key := unitKey(word)
	if symbols()[key] != nil {
		return true
	}
	_, ok := iso4217.Places(key)
	return ok
}

// isUnit reports whether a word beside a number can be its currency.
func isUnit(word string) bool {
	return len(word) >= 3 && juno.ValidCurrency(word) || isKnownUnit(word)
}

// resolved is the result of resolveUnit.
type resolved struct {
	code, cause string   // the currency, or else the reason why the unit names none
	family      []string // the currencies that the unit can mean, if it is a symbol
	answer      string   // the likeliest answer to cause, or ""
}

// resolveUnit returns the currency that a unit, which is a code or a symbol, stands for. A symbol
// can have a family of currencies, as $ has, among which --currency or the file's title chooses.
//
// --currency may also name a currency for which symbols lists no symbol. The first symbol without a
// default is then taken for that currency. It is recorded in f.namedSymbol, so that a second,
// different one is refused.
func (f *File) resolveUnit(unit string) resolved {
	key, given := unitKey(unit), f.options.currency
	if code := f.options.symbols[key]; code != "" {
		return resolved{code: code}
	}
	family := symbols()[key]
	if given == "" {
		given = f.titleCurrency
	}
	switch {
	case minorUnits[key] != "":
		return resolved{cause: fmt.Sprintf("%s is a hundredth of %s: give it a code of its own "+
			"with a line \"symbol %[1]s %[3]s\" in --rules", key, strings.ToUpper(key),
			minorUnits[key])}
	case family == nil && juno.ValidCurrency(key):
		return resolved{code: key}
	case family == nil:
		return resolved{cause: "not a currency code; a line \"symbol SYMBOL CODE\" in --rules " +
			"gives a symbol its currency"}
	case given != "" && slices.Contains(family, given):
		return resolved{code: given, family: family}
	case family[0] != "":
		return resolved{code: family[0], family: family}
	case given == "":
		return resolved{
			family: family, cause: fmt.Sprintf("the symbol %s does not say which "+
				"currency it is: give --currency, such as --currency %s", unit, family[1]),
			answer: "currency " + Unknown,
		}
	case hasSymbol(given) || f.namedSymbol != "" && f.namedSymbol != key:
		return resolved{family: family, cause: fmt.Sprintf("the symbol %s is not that of %s: "+
			"correct --currency, or add a line \"symbol %s CODE\" to --rules", unit, given, unit)}
	}
	f.namedSymbol = key
	return resolved{code: given, family: family}
}

// hasSymbol reports whether symbols lists a symbol for a currency.
func hasSymbol(code string) bool {
	for _, family := range symbols() {
		if slices.Contains(family, code) {
			return true
		}
	}
	return false
}

// currency returns the currency of the amount a in row r. It tries the column with the role from,
// the unit in a's cell, the unit in the header of a's column, and then the defaults.
func (f *File) currency(r *row, a amount, from role) (string, error) {
	column, unit := f.at[from], r.text(f.at[from])
	if unit == "" {
		if column, unit = a.column, a.unit; unit == "" && column != noColumn {
			unit = f.columns[column].unit
		}
	}
	if unit == "" {
		switch {
		// A further posting of a journal's entry, which has no date, has the currency of the first.
		case f.entryCurrency != "" && r.raw(f.at[roleDate]) == "":
			return f.entryCurrency, nil
		case f.options.currency != "":
			return f.options.currency, nil
		case f.at[from] != noColumn:
			return "", Ask(f.fault(r, f.at[from], "the currency is missing: fill it in, or give "+
				"--currency"),
				"currency "+Unknown)
		case f.titleCurrency != "":
			return f.titleCurrency, nil
		}
		return "", Ask(f.fault(r, a.column, "the file names no currency: give --currency"),
			"currency "+Unknown)
	}
	got := f.units.get(unit, f.resolveUnit)
	if got.cause != "" {
		return "", Ask(f.fault(r, column, "%s", got.cause), got.answer)
	}
	return got.code, f.sameCurrency(r, a, got.code)
}

// sameCurrency refuses an amount whose own unit contradicts the currency of its row.
func (f *File) sameCurrency(r *row, a amount, code string) error {
	if a.unit == "" {
		return nil
	}
	if own := f.units.get(a.unit, f.resolveUnit); own.code != code &&
		!slices.Contains(own.family, code) {
		return f.fault(r, a.column, "the amount is not in %s, the currency of its row", code)
	}
	return nil
}
