package conversion

import (
	"slices"
	"strings"
)

var conversionNames = []string{
	"conversion", "conversions", "exchange", "fx", "trade", "trades", "trading",
}

// IsName reports whether an equity account of that name balances exchanges of currencies, as
// equity:conversion and equity:currency-trading do. The name must decide, because the postings
// cannot: an opening entry in two currencies has the same postings as an exchange. A name also
// never changes.
func IsName(account string) bool {
	for segment := range strings.SplitSeq(strings.ToLower(account), ":") {
		name := strings.TrimLeft(strings.TrimPrefix(segment, "currency"), " -_")
		if slices.Contains(conversionNames, name) {
			return true
		}
	}
	return false
}
