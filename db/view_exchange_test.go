package db

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

func leaves(day, money string) string {
	return fmt.Sprintf(`Post date %s credit "usd" %s, debit "equity:conversion" %[2]s`, day, money)
}

func arrives(day, money string) string {
	return fmt.Sprintf(`Post date %s debit "usd" %s, credit "equity:conversion" %[2]s`, day, money)
}

func expensed(day, money string) string {
	return strings.Replace(arrives(day, money), "usd", "sales", 1)
}

func TestMoneyInTransitIsNoExchangeDifference(t *testing.T) {
	testenv.Slow(t)
	const sent, eve, next, later = "2021-12-20", "2021-12-30", "2022-01-09", "2022-01-12"
	const whole = `Post date 2021-12-20 credit "usd" 1000 USD, debit "equity:conversion" ` +
		`1000 USD, debit "usd" 870 EUR, credit "equity:conversion" 870 EUR`
	const without = 1100 // the result of 2021, in which a dollar ends at 0.9 euros
	dollars, euros := leaves(sent, "100 USD"), arrives(next, "87 EUR")
	for name, c := range map[string]struct {
		first, second, open int // the gain of each year, and the account's line between them
		entries             []string
	}{
		"within a year":   {-3, 0, 0, []string{dollars, arrives(eve, "87 EUR")}},
		"across its end":  {0, -3, -90, []string{dollars, euros}},
		"booked backward": {0, -3, -90, []string{euros, dollars}},
		"arrival first":   {0, -3, 87, []string{arrives(eve, "87 EUR"), leaves(next, "100 USD")}},
		"euros leave":     {0, -2, -92, []string{leaves(sent, "92 EUR"), arrives(next, "100 USD")}},
		"returned":        {0, 0, -90, []string{dollars, arrives(next, "100 USD")}},
		"never arrives":   {0, 0, -90, []string{dollars}},
		"in two parts": {0, -3, -40, []string{
			dollars, arrives(eve, "50 EUR"), arrives(next, "37 EUR"),
		}},
		"beside a whole exchange": {-30, -3, -90, []string{whole, dollars, euros}},
		"beside a larger one": {-10, -3, -90, []string{
			leaves(sent, "1900 USD"), dollars, arrives(eve, "1700 EUR"), euros,
		}},
		"beside two that arrive as one": {-10, -3, -90, []string{
			leaves(sent, "1500 USD"), leaves(sent, "1500 USD"), dollars, arrives(eve, "2690 EUR"),
			euros,
		}},
		"with a much larger one": {-10, 0, 0, []string{
			leaves(sent, "2900 USD"), dollars, arrives(eve, "2690 EUR"),
		}},
		"a small rest arrives later": {0, -1, -6, []string{
			dollars, arrives(eve, "84 EUR"), arrives(next, "5 EUR"),
		}},
		"returned less a fee": {0, -2, -92, []string{
			leaves(sent, "1 USD"), arrives(sent, "0.9 EUR"), leaves(eve, "92 EUR"),
			arrives(next, "90 EUR"),
		}},
		"crossed by the opposite one": {0, -4, -90, []string{
			dollars, arrives(next, "100 USD"), leaves(next, "92 EUR"), arrives(later, "88 EUR"),
		}},
		"beside a margin that is written off": {-30, -3, -90, []string{
			whole, dollars, expensed(eve, "30 EUR"), euros,
		}},
		"pays an expense": {0, -90, -90, []string{dollars, expensed(next, "87 EUR")}},
		"follows the expense": {-87, -3, 87, []string{
			expensed(eve, "87 EUR"), leaves(next, "100 USD"),
		}},
		"a large margin is written off": {0, -20, -90, []string{
			dollars, arrives(next, "70 EUR"), expensed(later, "20 EUR"),
		}},
	} {
		t.Run(name, func(t *testing.T) {
			const net = " WHERE section = 'net income'"
			const years = "'2021-01-01', '2022-12-31', 'EUR')" + net
			const sheet = "SELECT coalesce(sum(amount), 0) FROM balance_sheet('2021-12-31', 'EUR') "
			e, both := engineOf(t, closableBooks(), c.entries...), without+c.first+c.second
			checkQueries(t, e, []queryCase{
				{netIncome, fmt.Sprint(without + c.first)},
				{strings.ReplaceAll(netIncome, "2021", "2022"), fmt.Sprint(c.second)},
				{"SELECT total FROM income_statement(" + years, fmt.Sprint(both)},
				{"SELECT sum(total) FROM income_statement_by('month', " + years, fmt.Sprint(both)},
				{sheet + "WHERE section = 'equity'", fmt.Sprint(c.open)},
				{sheet + "WHERE section = 'retained earnings'", "0"},
				{sheet + "WHERE account IS NULL", fmt.Sprint(without + c.first)},
				{
					strings.ReplaceAll(sheet, "2021", "2022") +
						"WHERE section = 'retained earnings'",
					fmt.Sprint(without + c.first),
				},
			})
			got := warningsOfQuery(t, e, netIncome)
			if strings.Contains(got, "lacks its other side") != (c.open != 0) {
				t.Errorf("the warnings are %q", got)
			}
		})
	}
}

func TestManyEntriesInOneCurrencyStayOnTheirAccount(t *testing.T) {
	entries := slices.Repeat([]string{arrives("2021-07-01", "2 EUR")}, 90)
	e := engineOf(t, closableBooks(), entries...)
	checkQueries(t, e, []queryCase{{netIncome, "1100"}})
}

func TestThePriceOfAnEarlierSideRestatesTheYearOfTheOther(t *testing.T) {
	e := engineOf(t, closableBooks(), "Price 2021-12-25 USD 0.9 EUR",
		leaves("2021-12-20", "100 USD"), arrives("2022-01-09", "87 EUR"), "CloseBooks 2022-12-31",
		"Price 2021-12-20 USD 0.88 EUR")
	checkQueries(t, e, []queryCase{{strings.ReplaceAll(netIncome, "2021", "2022"), "-1"}})
	checkReportWarnings(t, e,
		[][2]string{{strings.ReplaceAll(inEuros2021, "2021", "2022"), "restated: "}})
}

func TestAnInferredMarginIsReportedAndCanBeCorrected(t *testing.T) {
	entries := []string{leaves("2021-12-29", "5000 USD"), arrives("2021-12-30", "4330 EUR")}
	const sheet = "balance_sheet('2021-12-31', 'EUR')"
	checkReportWarnings(t, engineOf(t, closableBooks(), entries...),
		[][2]string{{inEuros2021, "a loss of 170 EUR"}, {sheet, "a loss of 170 EUR"}})
	e := engineOf(t, closableBooks(), append(entries, arrives("2022-01-02", "150 EUR"),
		`Post date 2021-12-31 debit "equity:conversion" 150 EUR, credit "sales" 150 EUR`)...)
	checkQueries(t, e, []queryCase{
		{netIncome, "1080"},
		{strings.ReplaceAll(netIncome, "2021", "2022"), "0"},
		{
			"SELECT status, exchange, side, posted, value, gain " +
				"FROM conversions('2021-01-01', '2021-12-31', 'EUR')",
			"paired|1|D|5000 USD|-4500|NULL;paired|1|C|4330 EUR|4330|-170;" +
				"open|NULL|D|150 EUR|-150|NULL",
		},
	})
}

func TestEachColumnWarnsOfItsOpenSides(t *testing.T) {
	e := engineOf(t, closableBooks(), leaves("2021-12-20", "100 USD"),
		arrives("2022-01-09", "90 EUR"))
	const months = "_by('month', '2021-11-01', '2022-02-28', 'EUR')"
	checkReportWarnings(t, e, [][2]string{
		{"income_statement" + months, "other side on 2021-12-31"},
		{"balance_sheet" + months, "other side on 2021-12-31"},
	})
}

// The exchanges cross each other and arrive in parts, so many are paired wrongly.
func TestAResultIsTrueOrHasAWarning(t *testing.T) {
	testenv.Slow(t)
	for seed := range uint64(20) {
		r, truth := rand.New(rand.NewPCG(seed, 0)), map[int]int{}
		var entries []string
		day := func(month int) string { return fmt.Sprintf("2022-%02d-%02d", month, 1+r.IntN(28)) }
		for range 1 + r.IntN(4) {
			month, dollars, margin := 1+r.IntN(3), 1000+10*r.IntN(9), 1+r.IntN(60)
			last, rest := month+r.IntN(2), 1+r.IntN(60)
			truth[last] -= margin
			entries = append(entries, leaves(day(month), fmt.Sprint(dollars, " USD")),
				arrives(day(month), fmt.Sprint(dollars/10*9-margin-rest, " EUR")),
				arrives(day(last), fmt.Sprint(rest, " EUR")))
		}
		e := engineOf(t, closableBooks(), entries...)
		for month := 1; month <= 4; month++ {
			days := fmt.Sprintf("('2022-%02d-01', '2022-%02[1]d-28', 'EUR')", month)
			result := "SELECT total FROM income_statement" + days + " WHERE section = 'net income'"
			listed := "SELECT coalesce(sum(gain), 0) - (" + result + ") FROM conversions" + days
			checkQueries(t, e, []queryCase{{listed, "0"}})
			if warningsOfQuery(t, e, result) == "" {
				checkQueries(t, e, []queryCase{{result, fmt.Sprint(truth[month])}})
			}
		}
	}
}

func TestAnEqualGainDoesNotHideAnInferredLoss(t *testing.T) {
	e := engineOf(t, closableBooks(), leaves("2021-12-20", "100 USD"),
		arrives("2021-12-21", "93 EUR"), leaves("2021-12-29", "100 USD"),
		arrives("2021-12-30", "87 EUR"))
	checkReportWarnings(t, e, [][2]string{{inEuros2021, "paired by value"}})
}

func TestAMarginOfDaysThatWereClosedUnderRules4IsReported(t *testing.T) {
	testenv.Slow(t)
	const whole = `Post date %s credit "usd" 1000 USD, debit "equity:conversion" 1000 USD, ` +
		`debit "usd" 870 EUR, credit "equity:conversion" 870 EUR`
	for rules, want := range map[uint8]string{
		juno.RulesAtomic: "2021-01-01 to 2021-09-30 includes -30 EUR", juno.RulesHold: "",
	} {
		e := engineOf(t, closableBooksUnder(rules), fmt.Sprintf(whole, "2021-07-01"),
			"CloseBooks 2021-09-30", fmt.Sprintf(whole, "2021-11-01"))
		checkQueries(t, e, []queryCase{{netIncome, "1040"}})
		checkReportWarnings(t, e, [][2]string{
			{inEuros2021, want},
			{"balance_sheet('2021-12-31', 'EUR')", want},
			{"income_statement_by('quarter', '2021-01-01', '2021-12-31', 'EUR')", want},
			{"income_statement('2021-01-01', '2021-06-30', 'EUR')", ""},
			{"income_statement('2021-10-01', '2021-12-31', 'EUR')", ""},
			{income2021, ""},
		})
	}
}
