package importer

import "testing"

func TestCheckFindsTheBoundsOfTrees(t *testing.T) {
	b := newBench(t)
	b.do("CreateCurrency USD 2", `Open "suspense" floor none`,
		`Open "till" kind asset min 0 USD max 100 USD`, `Open "cash" kind asset max 100 USD`,
		`Open "cash:a" kind asset floor none`, `Open "cash:b" kind asset floor none`,
		`Open "cash2" kind asset floor none`,
		`Post debit "cash:b" 50 USD, debit "cash2" 500 USD, credit "suspense" 550 USD`,
		`Post ref "p" pending debit "cash:b" 10 USD, credit "suspense" 10 USD`)
	b.want(rows("5", "-3", "-3"), "account till", "line 4, column 2…E-FUNDS till…below its min")
	b.want(rows("30", "11", "-20"), "account cash:a",
		"line 3, column 2…E-CEILING cash would hold 101…above its max")
	// Money that stays in the tree does not count.
	b.want(rows("70"), "account cash:a; counter-account cash:b", "1 added")
	b.want(rows("5", "-3", "98"), "account till", "3 added")
}
