package schema

import (
	"slices"
	"strings"

	"juno"
)

// Domain is the set of texts that a column can hold in any ledger.
type Domain struct {
	values []string
	// patterns are values such as tag/KEY, in which any text may follow the slash.
	patterns []string
	currency bool // it has every currency code
}

func enumeration(list string) *Domain { return &Domain{values: strings.Split(list, ", ")} }

var (
	currencyCodes  = &Domain{currency: true}
	sides          = enumeration("D, C")
	accountKinds   = enumeration("asset, liability, equity, income, expense")
	accountStates  = enumeration("open, blocked, frozen, closed")
	pendingEvents  = enumeration("placed, adjusted, captured, voided, expired, failed")
	pendingStates  = enumeration("pending, captured, voided, expired")
	incomeSections = enumeration("income, expense, exchange difference, net income")
	sheetSections  = enumeration("asset, liability, equity, retained earnings, " +
		"current year earnings, exchange difference, unclassified, liabilities and equity")
)

// domains has the domains of the columns that are not named currency, by table.column. An
// end-to-end test compares them with the rows of the tables that need no arguments.
var domains = map[string]*Domain{
	"account_changes.field": {
		values:   strings.Fields("status kind owner guard currencies floor"),
		patterns: strings.Fields("floor/CODE ceiling/CODE min/CODE max/CODE tag/KEY"),
	},
	"account_statement.line":      enumeration("opening, posting, closing"),
	"accounts.kind":               accountKinds,
	"accounts.status":             accountStates,
	"accounts_history.change":     enumeration("created, changed"),
	"accounts_history.kind":       accountKinds,
	"accounts_history.status":     accountStates,
	"balance_sheet.section":       sheetSections,
	"balance_sheet_by.section":    sheetSections,
	"balances.kind":               accountKinds,
	"closing_postings.kind":       accountKinds,
	"commands.status":             enumeration("applied, refused"),
	"conversions.side":            sides,
	"conversions.status":          enumeration("paired, open, complete, capital"),
	"currencies.name":             currencyCodes,
	"income_statement.section":    incomeSections,
	"income_statement_by.section": incomeSections,
	"journal.refunded_currency":   currencyCodes,
	"keys.role":                   enumeration("client, operator, node, admin"),
	"log.kind":                    {values: entryTypes()},
	"pending_changes.event":       pendingEvents,
	"pending_changes.side":        sides,
	"pending_changes.state":       pendingStates,
	"pending_entries.state":       pendingStates,
	"pending_postings.side":       sides,
	"pending_postings.state":      pendingStates,
	"postings.side":               sides,
	"prices.base":                 currencyCodes,
	"prices.quote":                currencyCodes,
	"restatements.change":         enumeration("closing, kind, price"),
	"statement.kind":              enumeration("opening, transfer, issue, redeem, closing"),
	"transfers.kind":              enumeration("transfer, issue, redeem"),
	"trial_balance_for.kind":      accountKinds,
}

func entryTypes() (names []string) {
	for t := juno.EntryTermStart; t.Valid(); t++ {
		names = append(names, t.String())
	}
	return names
}

// DomainOf returns the domain of a column of the ledger's own tables, or nil if it can hold any
// text.
func DomainOf(table, column string) *Domain {
	if column == "currency" && Ledger(table) != nil {
		return currencyCodes
	}
	return domains[table+"."+column]
}

// Contains reports whether a column of the domain can hold a text.
func (d *Domain) Contains(text string) bool {
	if d.currency {
		return juno.ValidCurrency(text)
	}
	begins := func(prefix string) bool { return strings.HasPrefix(text, prefix) }
	return slices.Contains(d.values, text) || slices.ContainsFunc(d.Prefixes(), begins)
}

// IsCurrency reports whether the values are currency codes, which differ between ledgers.
func (d *Domain) IsCurrency() bool { return d.currency }

// Values returns the fixed values. The caller must not modify them.
func (d *Domain) Values() []string { return d.values }

// Prefixes returns the beginnings of the other values, such as tag/.
func (d *Domain) Prefixes() (all []string) {
	for _, pattern := range d.patterns {
		all = append(all, pattern[:strings.IndexByte(pattern, '/')+1])
	}
	return all
}

// String lists the values for a message.
func (d *Domain) String() string {
	if d.currency {
		return "codes in capital letters, such as 'EUR'"
	}
	return "'" + strings.Join(slices.Concat(d.values, d.patterns), "', '") + "'"
}
