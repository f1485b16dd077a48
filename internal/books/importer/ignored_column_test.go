package importer

import (
	"strings"
	"testing"

	"juno"
)

func TestAnIgnoredFeeStopsEveryImport(t *testing.T) {
	const file = "Date,Memo,Amount,FX fee\n2025-03-05,Hotel,-102.50,2.50\n"
	for _, rules := range []uint8{juno.RulesJournal, juno.RulesVersion()} {
		for _, earlier := range []string{rentWithID, rentWithoutID} {
			b := newBenchWithRent(t, rules, earlier)
			for _, options := range []string{ofSavings, ofBank} {
				got := b.run(file, options)
				if strings.Contains(got, "added") || !strings.Contains(got, "FX fee") {
					t.Errorf("%s: %s, want a refusal", options, got)
				}
			}
			b.want(file, ofBank+"; columns FX fee=-", "1 added")
			b.want(file, ofBank, "0 added")
			b.want(file, ofBank+"; new-reading", "0 added…all rows are known…may change the amount")
			b.wantBooks("bank -552.5 suspense 552.5")
		}
	}
}

func TestDebtOfALiabilityByAnyName(t *testing.T) {
	const card = "date,memo,amount,balance\n2025-03-02,Hotel,100,100\n2025-03-03,Giro,-60,40\n"
	b := newBench(t)
	b.do(`Open "2100" kind liability floor none`, `Open "1200" kind asset floor none`)
	b.want(card, "account 2100; create", "line 2…2100 would be in credit: give --negate")
	b.want(card, "account 2100; create; negate", "2 added")
	b.want(card+"\n", "account 1200; create", "2 added")
}

func TestReversedSignsAreFoundAmongNegativeRows(t *testing.T) {
	const refund, payment = "01,Hotel,240;02,Hotel refund,-30", ";03,Payment received,-210"
	const refused = "the text says that money came in"
	b := newShop(t)
	b.do(`Open "2100" kind liability floor none`)
	for _, c := range [][3]string{
		{refund + payment, "liabilities:card", refused},
		{refund + payment, "other", refused},
		{refund, "liabilities:card", refused},
		{payment[1:], "liabilities:card", refused},
		{"01,Hotel,240;02,Hotel,-30" + payment, "2100", refused},
		{"01,Pay,900;02,Hotel,-30" + payment, "assets:bank", "3 added"},
		{refund, "assets:till", "2 added"},
		{refund + payment, "liabilities:card; negate", "3 added"},
	} {
		b.want(march(c[0]), "create; match none; account "+c[1], c[2])
	}
}

func TestUnmarkedAmountsKeepTheirDirectionFromMonthToMonth(t *testing.T) {
	const head = "Date,Memo,Amount\n"
	for refund, flag := range map[string]string{"9 CR": "", "-9": "; negate"} {
		b, next := newShop(t), head+"2025-04-03,Hotel,40\n"
		b.want(head+"2025-03-03,Taxi,20\n2025-03-04,Taxi,"+refund+"\n", ofBank+flag, "2 added")
		b.want(next, ofBank, "1 added")
		b.wantCells("SELECT sum(net_debit) FROM balances('2025-04-30') WHERE account = 'suspense'",
			"51")
		// In another layout, even one unmarked amount is a question.
		b.want("Date,Text,Amount\n2025-06-03,Bar,5\n2025-06-04,Bar,-4\n", ofBank, "other downloads")
	}
}
