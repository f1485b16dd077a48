package importer

import (
	"fmt"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// mt940 returns a statement of March 2025. Balances are written like "02USD20", with their day, and
// rows like "02C20,NTRFNONREF".
func mt940(number, opening, closing string, rows ...string) string {
	text := fmt.Sprintf(":20:S\n:25:22\n:28C:%s\n:60F:C2503%s,\n", number, opening)
	for _, row := range rows {
		text += ":61:2503" + row + "\n:86:Dues\n"
	}
	return text + ":62F:C2503" + closing + ",\n-\n"
}

func TestConsecutiveStatementsShareNoRows(t *testing.T) {
	testenv.Slow(t)
	for _, id := range []string{"", "//0001"} {
		in, out := "02C20,NTRFNONREF"+id, "02D20,NTRFNONREF"+id
		files := []string{
			mt940("1", "02USD0", "02USD20", in), mt940("2", "02USD20", "02USD40", in),
			mt940("3", "02USD40", "02USD20", out), mt940("4", "02USD20", "02USD40", in),
		}
		b := newShop(t)
		for _, want := range []string{"1 added…books agree", "0 added…books agree"} {
			for _, file := range files {
				b.want(file, ofBank, want)
			}
		}
		for _, file := range files { // downloaded again, with other bytes
			b.want(strings.Replace(file, ":20:S", ":20:T", 1), ofBank, "0 added")
		}
		b.wantBooks("bank 40 suspense -40")
		b = newShop(t)
		b.want(files[1], ofBank, "2 added")
		b.want(files[0], ofBank, "1 added…books agree")
		b.wantBooks("bank 40 suspense -40")
	}
}

func TestRowsThatCancelDoNotMakeADownloadConsecutive(t *testing.T) {
	b := newShop(t)
	b.want(march("01,A,10,10;02,B,5,15;02,C,-5,10"), ofBank, "3 added")
	b.want(march("02,B,5,15"), ofBank, "0 added")
	b.want(march("02,B,5,15;02,C,-5,10;03,D,1,11"), ofBank, "1 added")
}

func TestBalancesAreComparedByStatement(t *testing.T) {
	b := newShop(t)
	for _, want := range []string{"0 known…books agree", "0 added…books agree"} {
		b.want(mt940("1", "02USD0", "02USD100", "01C100,NTRFNONREF"), ofBank, want)
		b.want(mt940("2", "02USD100", "04USD150", "09C50,NCHKNONREF"), ofBank, want)
		b.want(mt940("3", "04USD150", "05USD140", "01D10,NTRFNONREF"), ofBank, want)
	}
}

func TestABatchIsKnownAsItsTotalOrItsPayments(t *testing.T) {
	testenv.Slow(t)
	for _, id := range []string{"", "B1"} {
		total := &bankRow{day: 2025_03_02, id: id, cents: 300}
		detailed := *total
		detailed.parts = []int{100, 200}
		for _, order := range [][]*bankRow{{total, &detailed}, {&detailed, total}} {
			b := newShop(t)
			for i, row := range append(order, order...) {
				d := download{rows: []*bankRow{row}, from: row.day, to: row.day, closing: 300}
				b.want(d.camt(), ofBank, []string{"0 known", "0 added"}[min(i, 1)])
			}
			b.wantBooks("bank 3 suspense -3")
		}
	}
}

func TestAnotherBankAccountIsReported(t *testing.T) {
	b := newShop(t)
	b.want(mt940("1", "02USD0", "02USD5", "02C5,NTRFNONREF"), ofBank, "1 added")
	other := strings.Replace(mt940("2", "02USD5", "03USD9", "03C4,NTRFNONREF"), ":22", ":77", 1)
	b.want(other, ofBank, `bank account "77"…--bank-account`)
	b.wantObjection(other, `were of "22"`)
	b.want(other, ofBank+"; bank-account 77", "1 added")
	b.wantObjection(other, "")
	for pair, want := range map[[2]string]bool{
		{"DE89370400440532013000", "37040044/532013000EUR"}: true,
		{"DE89370400440532013000", "37040044/532013001"}:    false,
		{"4111111111111234", "XXXX-1234"}:                   true,
	} {
		if got := sameBankAccount(pair[0], pair[1]); got != want {
			t.Errorf("%q: %t", pair, got)
		}
	}
}

func TestAStatementIsKnownAfterAnImportOfItsWholeDay(t *testing.T) {
	for _, amounts := range [][3]int{{20, 5, 7}, {20, 20, 20}} {
		b, balance := newShop(t), 0
		var files []string
		for i, amount := range amounts {
			files = append(files, mt940(fmt.Sprint(i+1), fmt.Sprint("02USD", balance),
				fmt.Sprint("02USD", balance+amount), fmt.Sprintf("02C%d,NTRFNONREF", amount)))
			balance += amount
		}
		b.want(strings.Join(files, ""), ofBank, "3 added")
		for _, file := range files {
			b.want(file, ofBank, "0 added…books agree")
		}
	}
}
