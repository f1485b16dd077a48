package importer

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
)

// monthsFromMarch returns the rows of consecutive months, which are written as for march.
func monthsFromMarch(months ...string) (all []string) {
	for i, rows := range months {
		date := fmt.Sprintf("2025-%02d-", 3+i)
		all = append(all, date+strings.ReplaceAll(rows, ";", "\n"+date)+"\n")
	}
	return all
}

// waysToImport returns series of imports that all have the same months.
func waysToImport(months []string) map[string][]string {
	const head = "Date,Text,Amount\n"
	var apart []string
	var archive string
	for i, rows := range months {
		apart = append(apart, head+rows)
		archive += fmt.Sprintf("-- %d.csv\n%s", i, head+rows)
	}
	whole := head + strings.Join(months, "")
	return map[string][]string{
		"apart": apart, "several files": {archive}, "one file": {whole},
		"first and rest": {apart[0], head + strings.Join(months[1:], "")},
		"first and all":  {apart[0], whole},
	}
}

func TestCarriedBalancesAreAskedAboutOnce(t *testing.T) {
	const (
		rule  = `balance-label \^[^"]*`
		post  = `payment-label \^[^"]*`
		busy  = "01,Devir,1000;13,Rent,-400;19,Sale,250"
		quiet = "01,Devir,850"
		next  = "01,Devir,850;14,Tea,-5"
		last  = "01,Devir,845;15,Bus,-2"
	)
	for _, c := range []struct {
		name, answer, balance string
		months                []string
	}{
		{"two months", rule, "845", []string{busy, next}},
		{"three months", rule, "843", []string{busy, next, last}},
		{"quiet first month", rule, "843", []string{quiet, next, last}},
		{"quiet middle month", rule, "845", []string{busy, quiet, next}},
		{"two quiet months", rule, "843", []string{busy, quiet, quiet, next, last}},
		{"quiet last month", rule, "845", []string{busy, next, "01,Devir,845"}},
		{"from the 15th", rule, "845", []string{
			"15,Devir,900;20,Rent,-50", "15,Devir,850;20,Tea,-5",
		}},
		{"overdraft that stands still", rule, "-55", []string{
			"01,Devir,-50", "01,Devir,-50;14,Tea,-5",
		}},
		{"whole amount under a new label", rule, "845", []string{
			"03,Sale,900;13,Rent,-50", next,
		}},
		{"repeated amount under a new label", rule, "7.25", []string{
			"03,Sale,9.25", "01,Devir,9.25;15,Bus,-2",
		}},
		{"after another row of its day", rule, "840", []string{
			busy, "01,Bus,-5;01,Devir,850;14,Tea,-5",
		}},
		{"deposits that name their months", post, "500", []string{
			"01,Rent March,500", "01,Rent April,500;09,Out,-500", "01,Rent May,500;09,Out,-500",
		}},
		{"deposits without a text", post, "500", []string{
			"01,,500", "01,,500;09,Out,-500", "01,,500;09,Out,-500",
		}},
		{"savings", post, "1500", []string{"01,Save,500", "01,Save,500", "01,Save,500"}},
		{"monthly fee", post, "-10", []string{"01,Fee,-5", "01,Fee,-5"}},
		{"weekly savings", post, "150", []string{"29,Save,50", "05,Save,50;12,Save,50"}},
		{"sales", post, "97", []string{"02,Sale,20;09,Sale,30", "02,Sale,50;03,Fee,-3"}},
		{"payouts", post, "0", []string{"02,Sale,7.25;09,Out,-7.25", "02,Sale,7.25;09,Out,-7.25"}},
	} {
		for way, files := range waysToImport(monthsFromMarch(c.months...)) {
			t.Run(c.name+"/"+way, func(t *testing.T) {
				b, answer := newShop(t), c.answer
				for _, text := range files {
					said := b.run(text, ofBank)
					if answer != "" && !strings.Contains(said, " added, ") {
						printed := regexp.MustCompile(answer).FindString(said)
						said, answer = b.run(text, ofBank+"; "+printed), ""
					}
					if !strings.Contains(said, " added, ") {
						t.Fatalf("%s\n%s", said, text)
					}
				}
				b.want(files[len(files)-1], ofBank, "0 added")
				b.wantCells("SELECT ifnull(sum(net_debit), 0) FROM balances('2199-01-01') "+
					"WHERE account = 'assets:bank'", c.balance)
			})
		}
	}
}

// Nothing in an account's only file tells an opening balance under an unknown label from a deposit.
// The books are right all the same, because both are posted alike until a rule names an account.
func TestAFirstOpeningRowIsPostedAlikeUnderAnyLabel(t *testing.T) {
	for _, label := range []string{"Opening balance", "Devir"} {
		b := newShop(t)
		b.want(march("01,"+label+",1000;13,Rent,-400"), ofBank, "2 added")
		b.wantCells("SELECT date, account, side FROM postings WHERE amount = 1000 ORDER BY account",
			"2025-03-01 assets:bank D 2025-03-01 suspense C")
		b.wantOn("31", "600")
	}
}

func TestClosingBalancesOfMonthsThatAreImportedTogether(t *testing.T) {
	ways := waysToImport(monthsFromMarch("01,Devir,,1000;13,Rent,400,;19,Sale,,250;28,Son,850,",
		"01,Devir,,850;13,Rent,400,;19,Sale,,250;28,Son,700,"))
	for _, way := range []string{"several files", "one file"} {
		b, text := newShop(t), strings.ReplaceAll(ways[way][0], "Amount", "Debit,Credit")
		b.want(text, ofBank, `"balance-label ^Devir$|^Son$"`)
		b.want(text, ofBank+"; balance-label ^Devir$|^Son$", "5 added")
		b.wantOn("31", "850")
	}
}

func TestAnAnswerAboutAPaymentCoversOnlyItsLabel(t *testing.T) {
	b := newShop(t)
	months := waysToImport(monthsFromMarch("01,Save,500", "01,Save,500", "01,Devir,1000"))["apart"]
	b.want(months[0], ofBank+"; balance-rows post", "1 added")
	b.want(months[1], ofBank, `"payment-label ^Save$"`)
	b.want(months[1], ofBank+"; payment-label ^Save$", "1 added")
	b.want(months[2], ofBank, `"balance-label ^Devir$"`)
}

func TestEqualFaresOfANewAccountAreAskedAboutOnce(t *testing.T) {
	b := newShop(t)
	b.want(march("08,Metro,-3"), ofBank, "1 added")
	b.want(march("09,Metro,-3"), ofBank, "1 added")
	b.want(march("10,Metro,-6;10,Tea,-2"), ofBank, `"payment-label ^Metro$"`)
	b.want(march("10,Metro,-6;10,Tea,-2"), ofBank+"; payment-label ^Metro$", "2 added")
	b.want(march("11,Metro,-14;11,Tea,-1"), ofBank, "2 added")
}

func TestCarriedBalanceOfMonthsThatAreImportedNewestFirst(t *testing.T) {
	months := waysToImport(monthsFromMarch("01,Devir,1000;13,Rent,-400;19,Sale,250",
		"01,Devir,850;14,Tea,-5"))["apart"]
	b := newShop(t)
	b.want(months[1], ofBank, "2 added")
	b.want(months[0], ofBank, "the earlier one first, after juno import DIR --undo ")
	b.want(months[0], ofBank+"; payment-label ^Devir$", "3 added")
}
