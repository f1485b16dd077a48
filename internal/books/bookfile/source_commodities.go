package bookfile

import (
	"cmp"
	"strings"

	"juno"
	"juno/internal/books/bookfile/plaintext"
	"juno/internal/command/iso4217"
)

// Price is what one unit of a currency is worth from a day on, as a Ledger journal says: Rate units
// of the currency Quote. Such a journal calls a currency a commodity.
type Price struct {
	Date            Date
	Currency, Quote string
	Rate            juno.Amount
}

// Assignment is a balance from which a Ledger journal has computed an amount. For example, the
// posting "assets:cash = 50 EUR" has whatever amount brings the account to that balance. The amount
// is right only if the books have the balance Before before the entry, as the journal has.
type Assignment struct {
	Account, Currency string
	Inclusive         bool // with the accounts below it
	Before            juno.Amount
	// Asserted says that the journal only asserts the balance and computes nothing from it. Before
	// is then unset.
	Asserted bool
}

// codeOf returns the currency of a journal's commodity, or "". It restores namedSymbol, because
// only postings may decide which symbol --currency stands for.
func (f *File) codeOf(commodity string) string {
	if commodity == "" {
		return f.options.currency
	}
	defer func(symbol string) { f.namedSymbol = symbol }(f.namedSymbol)
	return strings.Clone(f.resolveUnit(cleanCell(commodity)).code)
}

// placesOf returns the decimal places of a commodity's currency, and whether ISO 4217 gives any.
func (f *File) placesOf(commodity string) (int, bool) {
	places, ok := iso4217.Places(f.codeOf(commodity))
	return max(places, 0), ok && places != iso4217.NoMinorUnit
}

// addPrices adds a journal's prices to f.Prices. A price is left out, with a note, if one of its
// commodities has no currency code.
func (f *File) addPrices(all []plaintext.Price) {
	var first *plaintext.Price
	for i, p := range all {
		price := Price{
			isoDate(p.Date), f.codeOf(p.Commodity), f.codeOf(p.Rate.Commodity), p.Rate.Quantity,
		}
		if price.Currency == "" || price.Quote == "" {
			first = cmp.Or(first, &all[i])
		} else {
			f.Prices = append(f.Prices, price)
		}
	}
	if first != nil {
		f.note("prices of commodities without a currency code are not imported: %d, from %s on; "+
			"add \"symbol SYMBOL CODE\" to --rules", len(all)-len(f.Prices), first.Place)
	}
}

func (f *File) assignmentsOf(x *plaintext.Transaction) (all []Assignment) {
	for _, a := range x.Assignments {
		currency := f.codeOf(a.Before.Commodity)
		if a.Before.Commodity == "" { // as in "= 0"
			currency = f.codeOf(x.Postings[0].Commodity)
		}
		account := strings.Clone(accountName(cleanCell(a.Account)))
		all = append(all, Assignment{account, currency, a.Inclusive, a.Before.Quantity, a.Asserted})
		f.HasAssignments = true
	}
	return all
}

// noteMergedCommodities reports two commodities that differ only in case. Ledger and hledger keep
// them apart, and a currency code is in capitals.
func (f *File) noteMergedCommodities(j *plaintext.Journal) {
	spelled := map[string]string{}
	for _, x := range j.Transactions {
		for _, p := range x.Postings {
			key := unitKey(p.Commodity)
			if other, ok := spelled[key]; ok && other != p.Commodity {
				f.note("the commodities %.20q and %.20q (%s) are one currency: rename one if they "+
					"differ", other, p.Commodity, x.Place)
				return
			}
			spelled[key] = p.Commodity
		}
	}
}
