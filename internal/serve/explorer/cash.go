package explorer

import (
	"cmp"
	"fmt"
)

// An account has a kind, but nothing says that an asset is cash. It counts if its tag cash says so.
// Without that tag it counts if a bank statement was imported into it, or if its name can mean
// nothing else. A name that merely mentions cash or a bank, such as "Bank shares", is listed apart.

const (
	cashName = "cash"
	// sectionMaybeCash has the accounts that the reader should decide by the tag.
	sectionMaybeCash = "maybe cash"

	// cashWords are the words that suggest cash, and plainWords the others that a name of cash may
	// have, as in "Assets:Current Assets:Petty Cash 2".
	cashWords  = "cash|bank|checking|chequing|savings"
	plainWords = "assets?|current|accounts?|petty|and|equivalents|at|in|on|hand"

	// cashSQL lists the balances of both sections. Its format argument is the day.
	cashSQL = `(SELECT CASE WHEN tag = 'yes' THEN 'asset' WHEN tag = 'no' THEN NULL
      WHEN tag IS NULL AND (account IN (SELECT account FROM imports WHERE undone_by IS NULL)
        OR regexp('(?i)` + cashWords + `', account)
        AND regexp('(?i)^(` + cashWords + "|" + plainWords + `|[^\pL])+$', account)) THEN 'asset'
      WHEN tag IS NOT NULL
        OR regexp('(?i)` + cashWords + `|cheque|current.account|current$', account)
      THEN '` + sectionMaybeCash + `' END AS section, account, currency, book_balance
  FROM (SELECT b.account, b.currency, b.book_balance,
      (SELECT lower(json_extract(a.tags, '$.cash')) FROM accounts a
        WHERE a.name = b.account LIMIT 1) AS tag
    FROM balances(%s) b WHERE b.kind = 'asset') t) c`
)

// cashAccounts lists the accounts that the overview adds up as cash.
var cashAccounts = treeReport{
	name: cashName, params: []string{paramAccount, paramTo, paramCurrency},
	columns: []string{"Balance"}, read: accountTree.read,
	intro: "An asset counts as cash if a bank statement was imported into it, or if its name " +
		`can mean nothing else. To decide yourself, send SetAccount "NAME" tag "cash" "yes", ` +
		`or "no".`,
	statement: func(f filter, _ layout) string {
		return "SELECT section, account, currency, fixed(book_balance, currency) AS balance\n" +
			"FROM " + fmt.Sprintf(cashSQL, quoted(cmp.Or(f[paramTo], lastDate))) +
			f.ofTree("account", "section", "section IS NOT NULL")
	},
}
