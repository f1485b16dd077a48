package state

import (
	"strings"

	"juno"
)

// Verb identifies a built-in command.
type Verb uint8

// The verbs.
const (
	VerbCreateAccount  Verb = iota // CreateAccount NAME
	VerbCreateCurrency             // CreateCurrency CODE SCALE
	VerbAdjust                     // AdjustAccount NAME AMOUNT [CURRENCY]
	VerbObserve                    // ObserveAccount NAME
	VerbObserveAll                 // ObserveAccounts
	VerbTransfer                   // [DATA##CODE]transfer(NAME->NAME…, AMOUNT [CURRENCY])
	VerbPrimitive                  // [DATA##CODE](#transfer "NAME" "NAME" (% n d) "LABEL")
	VerbContracts                  // EnableContracts
)

var verbNames = [...]string{
	juno.VerbCreateAccount, juno.VerbCreateCurrency, juno.VerbAdjust, juno.VerbObserve,
	juno.VerbObserveAll, "transfer", "#transfer", juno.VerbContracts,
}

// String returns the verb as it is written.
func (v Verb) String() string {
	if int(v) < len(verbNames) {
		return verbNames[v]
	}
	return "unknown"
}

// Statement is the parsed text of a built-in command. Its strings may point into that text.
type Statement struct {
	Verb Verb
	// Accounts is the route of a transfer, or the one account that the command names, if any.
	Accounts []string
	// Currency is the currency of Amount, or the currency to create. It is DefaultCurrency if the
	// text names none.
	Currency string
	Amount   juno.Amount // negative only for VerbAdjust
	Scale    int8        // only for VerbCreateCurrency
	Unscaled bool        // a CreateCurrency has neither a scale nor the word any
	Label    string      // only for VerbPrimitive
	Memo     string      // the text before ##CODE
}

// String returns the canonical text of the statement. Parsing that text gives the same statement
// again, unless it has no memo and its label contains ##CODE.
func (st *Statement) String() string {
	var b strings.Builder
	if st.Memo != "" {
		b.WriteString(st.Memo)
		b.WriteString(juno.CodeMark)
	}
	switch st.Verb {
	case VerbTransfer:
		b.WriteString(juno.VerbTransfer)
		for i, name := range st.Accounts {
			if i > 0 {
				b.WriteString(routeArrow)
			}
			b.WriteString(juno.QuoteName(name))
		}
		b.WriteString(", " + amountText(st.Amount, st.Currency) + ")")
	case VerbPrimitive:
		b.WriteString("(" + primitiveTransfer)
		for _, name := range st.Accounts {
			b.WriteString(" " + quote(name))
		}
		ratio := strings.Replace(st.Amount.Ratio(), "%", " ", 1)
		b.WriteString(" (% " + ratio + ") " + quote(st.Label) + ")")
	case VerbCreateCurrency:
		b.WriteString(st.Verb.String() + " " + st.Currency + " " + scaleText(st.Scale))
	case VerbAdjust:
		b.WriteString(st.Verb.String() + " " + juno.QuoteName(st.Accounts[0]) + " ")
		b.WriteString(amountText(st.Amount, st.Currency))
	default:
		b.WriteString(st.Verb.String())
		for _, name := range st.Accounts {
			b.WriteString(" " + juno.QuoteName(name))
		}
	}
	return b.String()
}

// amountText formats an amount: as the prototype's ratio in DefaultCurrency, and otherwise as a
// number with its currency.
func amountText(a juno.Amount, currency string) string {
	if currency == DefaultCurrency {
		return a.Ratio()
	}
	return a.String() + " " + currency
}

var quoter = strings.NewReplacer(`\`, `\\`, `"`, `\"`)

func quote(s string) string { return `"` + quoter.Replace(s) + `"` }

func scaleText(scale int8) string {
	if scale == ScaleAny {
		return scaleAnyWord
	}
	return juno.NewAmount(int64(scale)).String()
}
