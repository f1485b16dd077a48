package importer

import (
	"fmt"
	"math/big"
	"slices"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/iso4217"
	"juno/internal/command/journal"
)

// The prices of a journal are set with its entries. No entry depends on one, so a price that cannot
// be set is reported, and never refuses the file.

// The values of Options.Prices.
const (
	pricesAll  = "all"
	pricesNone = "none"
)

// priceKey identifies a price. A later price with the same key replaces it.
type priceKey struct {
	date            journal.Date
	currency, quote string
}

func keyOfPrice(p bookfile.Price) priceKey {
	return priceKey{p.Date, p.Currency, p.Quote}
}

func priceCommand(p bookfile.Price) string {
	return fmt.Sprintf("Price %s %s %s %s", p.Date, p.Currency, p.Rate, p.Quote)
}

// planPrices plans the prices that the ledger lacks.
func (c *checker) planPrices() error {
	if len(c.file.Prices) == 0 || c.options.Prices == pricesNone {
		return nil
	}
	missing, stored, err := c.missingPrices()
	if err != nil || len(missing) == 0 {
		return err
	}
	obstacle, err := c.obstacleToPrices()
	if err != nil {
		return err
	}
	// left has the prices that are not set, by the cause, and causes has its keys in order. beside
	// has the new prices of pairs that also have rates set by hand.
	var causes, beside []string
	left := map[string][]bookfile.Price{}
	for _, p := range missing {
		cause := obstacle
		byHand := stored.byHand[[2]string{p.Currency, p.Quote}] && c.options.Prices != pricesAll
		if cause == "" {
			_, replaces := stored.rates[keyOfPrice(p)]
			cause = c.planPrice(p, replaces)
		}
		if cause == "" {
			if byHand {
				beside = append(beside, priceCommand(p))
			}
			continue
		}
		if left[cause] == nil {
			causes = append(causes, cause)
		}
		left[cause] = append(left[cause], p)
	}
	for _, cause := range causes {
		c.note("prices that are not set: %d, such as %q; %s", len(left[cause]),
			priceCommand(left[cause][0]), cause)
	}
	if len(beside) > 0 {
		c.note("new prices beside rates that were set by hand: %d, "+
			"such as %q; they change converted reports, and --prices none leaves them out",
			len(beside), beside[0])
	}
	return nil
}

// storedPrices are the prices that the ledger has.
type storedPrices struct {
	rates map[priceKey]juno.Amount
	// byHand has the pairs of currencies with a price that no import has set, in both directions.
	byHand map[[2]string]bool
}

// missingPrices returns the last price of each pair and day in the file, unless the ledger has that
// rate. It also returns the ledger's prices.
func (c *checker) missingPrices() ([]bookfile.Price, storedPrices, error) {
	stored := storedPrices{map[priceKey]juno.Amount{}, map[[2]string]bool{}}
	seen := map[priceKey]bool{}
	const query = "SELECT date, base, quote, rate, log_index FROM prices"
	err := c.books.each(query, func(row []juno.Value) error {
		base, quote := row[1].Text, row[2].Text
		stored.rates[priceKey{dateOf(row[0]), base, quote}], _ = amountOf(row[3])
		if c.books.runAround(row[4].Integer) == nil {
			stored.byHand[[2]string{base, quote}] = true
			stored.byHand[[2]string{quote, base}] = true
		}
		return nil
	})
	var missing []bookfile.Price
	for _, p := range slices.Backward(c.file.Prices) {
		key := keyOfPrice(p)
		rate, found := stored.rates[key]
		// An export rounds a rate such as 1/3 to 18 places.
		off := minus(rate, p.Rate).Abs().Rat()
		if !seen[key] && (!found || off.Cmp(big.NewRat(1, 1e18)) >= 0) {
			missing = append(missing, p)
		}
		seen[key] = true
	}
	slices.Reverse(missing)
	return missing, stored, err
}

// obstacleToPrices says why the import sets no price at all, or returns "".
func (c *checker) obstacleToPrices() (string, error) {
	// Earlier releases left prices out, and repeating their import must change no report. So
	// without --prices all, a file whose entries are all known sets none if it was imported before,
	// or if no record of a journal's import shows where the entries came from.
	ofJournal := func(r *run) bool { return r.account == "" }
	if c.options.Prices != pricesAll && c.Entries > 0 && c.Known == c.Entries &&
		(c.isRepeated() || !slices.ContainsFunc(c.books.runs, ofJournal)) {
		return "the file was imported before: give --prices all", nil
	}
	// The ledger checks the signer before it looks for the currencies. So a trial with the test
	// currency XTS shows whether the client may set prices, even if XTS does not exist.
	code, message, err := c.books.try("Price 2000-01-01 XTS 1 XXX")
	if code != "" && code != juno.CodeCurrency {
		return refusal(code, message), err
	}
	return "", err
}

// planPrice plans a price and its missing currencies, or returns the cause why the price is not
// set. replaces says that the ledger has another rate for that day.
func (c *checker) planPrice(p bookfile.Price, replaces bool) (cause string) {
	command, all := priceCommand(p), c.options.Prices == pricesAll
	if _, err := journal.Parse(command); err != nil {
		return err.Cause
	}
	switch {
	case replaces && !all:
		return "the ledger has another rate for that day, which --prices all replaces"
	case p.Date <= c.books.closed && !all:
		return "the books are closed for that day, and --prices all would change their reports"
	}
	unknown := slices.DeleteFunc([]string{p.Currency, p.Quote}, func(code string) bool {
		_, exists := c.books.scales[code]
		return exists
	})
	for _, code := range unknown {
		// A list of prices often has shares that the books never held. So without --prices all, a
		// currency is created only if it is in ISO 4217 or the file gives its scale.
		_, isMoney := iso4217.Places(code)
		if !c.options.Create || !all && !isMoney && c.file.Scale(code) == "" {
			return "the ledger lacks a currency, which --create --prices all makes"
		}
	}
	for _, code := range unknown {
		if _, err := c.planCurrency(&bookfile.Posting{Currency: code}); err != nil {
			return err.Error()
		}
	}
	c.Prices = append(c.Prices, command)
	return ""
}
