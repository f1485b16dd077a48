package exporter

import (
	"fmt"
	"io"
	"maps"
	"math/big"
	"slices"
	"strings"
	"unicode/utf8"

	"juno"
)

const (
	// roundedPlaces is the precision of an amount that has no decimal form, such as a third.
	roundedPlaces = 18
	// memoBytesMax is the part of a memo that one line holds. Escaping can triple it, and Ledger
	// reads lines of up to 4096 bytes.
	memoBytesMax = 1024
)

// accountTypes are hledger's names for the kinds of account.
var accountTypes = map[string]string{
	"asset": "A", "liability": "L", "equity": "E", "income": "R", "expense": "X",
}

func writeAccount(w io.Writer, name, kind string) error {
	text := "account " + escapeAccount(name) + "\n"
	if accountTypes[kind] != "" {
		text += "    ; type: " + accountTypes[kind] + "\n"
	}
	_, err := io.WriteString(w, text)
	return err
}

// writeTransaction writes an entry in the syntax that hledger and Ledger share. scales has the
// decimal places to which the amounts of each currency are padded. The rest of a long memo goes
// into tags named memo.
func writeTransaction(w io.Writer, e *entry, scales map[string]int) error {
	var b strings.Builder
	tag := func(key, value string) {
		if value != "" {
			b.WriteString("    ; " + key + ": " + escapeValue(value) + "\n")
		}
	}
	line, rest := cutMemo(e.memo)
	b.WriteString(strings.TrimSuffix("\n"+e.date+" "+escapeMemo(line), " ") + "\n")
	for rest != "" {
		line, rest = cutMemo(rest)
		tag("memo", line)
	}
	tag("log_index", fmt.Sprint(e.index))
	tag("actor", e.actor)
	tag(callerTag, e.caller)
	tag("ref", e.reference)
	tag("reverses", e.reverses)
	for _, key := range slices.Sorted(maps.Keys(e.tags)) {
		tag(escapeKey(key), e.tags[key])
		if e.tags[key] == "" {
			b.WriteString("    ; " + escapeKey(key) + ":\n")
		}
	}
	for i, amount := range decimals(e.postings, scales) {
		p := &e.postings[i]
		fmt.Fprintf(&b, "    %-36s  %12s %s", escapeAccount(p.account), amount,
			commodity(p.currency))
		// A fraction was rounded, so a tag keeps its exact value.
		if exact := p.amount.String(); strings.Contains(exact, "%") {
			b.WriteString("  ; exact: " + strings.Replace(exact, "%", "/", 1))
		}
		b.WriteString("\n")
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// commodity quotes a code with a digit, which would be taken for a part of the number.
func commodity(currency string) string {
	if strings.ContainsAny(currency, "0123456789") {
		return `"` + currency + `"`
	}
	return currency
}

// cutMemo cuts off at most memoBytesMax bytes, at the boundary of a character.
func cutMemo(memo string) (line, rest string) {
	end := min(len(memo), memoBytesMax)
	for end < len(memo) && end > 1 && !utf8.RuneStart(memo[end]) {
		end--
	}
	return memo[:end], memo[end:]
}

// decimals returns the amounts of postings as decimals. A fraction that has no such form is
// rounded, and the error is carried to the next fraction in its currency, so that the entry still
// balances.
func decimals(postings []posting, scales map[string]int) []string {
	texts := make([]string, len(postings))
	carried, last := map[string]*big.Rat{}, map[string]int{}
	for i, p := range postings {
		if texts[i] = p.amount.String(); strings.Contains(texts[i], "%") {
			carried[p.currency], last[p.currency] = new(big.Rat), i
		} else {
			texts[i] = padded(texts[i], scales[p.currency])
		}
	}
	for i, p := range postings {
		if !strings.Contains(texts[i], "%") {
			continue
		}
		exact := new(big.Rat).Add(p.amount.Rat(), carried[p.currency])
		texts[i] = exact.FloatString(roundedPlaces)
		// The last fraction of a currency, with the carried error, is an exact decimal, because all
		// other amounts are decimals by now and all sum to zero. It is written without rounding.
		if a, err := juno.AmountFromRat(exact); err == nil && i == last[p.currency] &&
			!strings.Contains(a.String(), "%") {
			texts[i] = a.String()
		}
		rounded, _ := new(big.Rat).SetString(texts[i])
		carried[p.currency] = exact.Sub(exact, rounded)
	}
	return texts
}

// padded gives a decimal at least a number of places.
func padded(text string, places int) string {
	whole, fraction, _ := strings.Cut(text, ".")
	if len(fraction) >= places {
		return text
	}
	return whole + "." + fraction + strings.Repeat("0", places-len(fraction))
}
