package importer

import (
	"fmt"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// camtBooking returns a credit of 2 March 2025, with a payment for each of some amounts.
func camtBooking(id, text string, total int, parts ...int) string {
	details := ""
	for i, amount := range parts {
		details += fmt.Sprintf(`<TxDtls><Amt Ccy="USD">%d</Amt><RmtInf><Ustrd>Invoice %d</Ustrd>`+
			`</RmtInf></TxDtls>`, amount, i+1)
	}
	return fmt.Sprintf(`<Ntry><Amt Ccy="USD">%d</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts>`+
		`<BookgDt><Dt>2025-03-02</Dt></BookgDt><AcctSvcrRef>%s</AcctSvcrRef>`+
		`<NtryDtls>%s</NtryDtls><AddtlNtryInf>%s</AddtlNtryInf></Ntry>`, total, id, details, text)
}

// A report has 30 of the 35 that its statement has, under the same or other ids, texts and dates.
func TestInterimReportAndItsStatement(t *testing.T) {
	testenv.Slow(t)
	const iban = "<Acct><Id><IBAN>DE77</IBAN></Id></Acct>"
	notice := func(entries ...string) string {
		return "<Document><BkToCstmrDbtCdtNtfctn><Ntfctn>" + iban + strings.Join(entries, "\n") +
			"</Ntfctn></BkToCstmrDbtCdtNtfctn></Document>"
	}
	camt := func(entry string) string {
		const balance = `<Bal><Tp><Cd>%s</Cd></Tp><Amt Ccy="USD">%d</Amt>` +
			`<CdtDbtInd>CRDT</CdtDbtInd><Dt><Dt>2025-03-02</Dt></Dt></Bal>`
		return "<Document><BkToCstmrStmt><Stmt>" + iban +
			fmt.Sprintf(balance+balance, "OPBD", 0, "CLBD", 35) +
			entry + camtBooking("Z", "Interest", 5) + "</Stmt></BkToCstmrStmt></Document>"
	}
	mt942 := func(row string) string { return ":20:R\n:25:77\n:28C:1\n:34F:USD0,\n:61:" + row }
	mt940 := func(row string) string {
		return ":20:S\n:25:77\n:28C:2\n:60F:C250301USD0,\n:61:" + row +
			"\n:61:2503020302C5,NINTNONREF\n:62F:C250302USD35,\n"
	}
	const row = "2503020302C30,NTRFNONREF"
	total := camt(camtBooking("A", "Credit", 30))
	b := newBench(t)
	for i, files := range [][2]string{
		{notice(camtBooking("A", "Advice", 30)), total},
		{notice(camtBooking("", "Advice", 30)), total},
		{notice(camtBooking("N", "Advice", 30)), total},
		{notice(camtBooking("N", "Credit", 30)), total},
		{notice(camtBooking("A", "", 30, 10, 20)), total},
		{notice(camtBooking("", "", 30, 10, 20)), total},
		{notice(camtBooking("N1", "Ann", 10), camtBooking("N2", "Bob", 20)), total},
		{notice(camtBooking("A", "Advice", 30)), camt(camtBooking("A", "", 30, 10, 20))},
		{mt942(row + "//B1\n:86:Advice"), mt940(row + "//B1\n:86:Sale")},
		{mt942(row + "\n:86:Advice"), mt940(row + "\n:86:Sale")},
		{mt942("250304C30,NTRFNONREF//B1"), mt940("2503040302C30,NTRFNONREF//B1")},
		{mt942("250228C30,NTRFNONREF"), mt940("2502280302C30,NTRFNONREF\n:86:Sale")},
	} {
		for first := range files {
			account := fmt.Sprintf("assets:case%d:first%d", i, first)
			var said []string
			for n := range 4 {
				// The same bytes for another account would be refused.
				file := files[(first+n)%2] + strings.Repeat("\n", 2*i+first)
				said = append(said, b.run(file, "create; account "+account))
			}
			got := b.cells("SELECT -balance FROM accounts WHERE name = '" + account + "'")
			if all := strings.Join(said, "\n"); got != "35" || strings.Count(all, " added, ") != 4 {
				t.Errorf("%s has %s:\n%s", account, got, all)
			}
		}
	}
}

func TestInterimReportsWithoutAgreeingBalances(t *testing.T) {
	const report, row = ":20:R\n:25:77\n:34F:USD0,\n", ":61:250302C30,NTRFNONREF//"
	const options = "create; account assets:bank"
	b := newBench(t)
	b.want(report+row+"N1\n", options, "1 added")
	b.want(report+row+"N2\n", options+"; match none", "1 added")
	// The books lack the opening balance, and the statement has a third equal payment.
	b.want(":20:S\n:25:77\n:60F:C250228USD500,\n:61:250301C1,NINT\n"+row+"A\n"+row+"B\n"+row+
		"C\n:86:Late\n:62F:C250302USD591,\n", options, "3 added, 2 known…books agree")
	b.want(report+":61:250303C30,NTRFNONREF//N1\n", options, "1 added")
}

func TestPaymentsLeaveSuspenseWithTheirReport(t *testing.T) {
	testenv.Slow(t)
	const options = ofBank + "; match invoice 1 -> sales"
	notice := "<Document><BkToCstmrDbtCdtNtfctn><Ntfctn><Acct><Id><IBAN>77</IBAN></Id></Acct>" +
		camtBooking("N", "", 30, 10, 20) + "</Ntfctn></BkToCstmrDbtCdtNtfctn></Document>"
	b := newShop(t)
	b.want(":20:S\n:25:77\n:60F:C250301USD0,\n:61:250302C30,NTRF\n:62F:C250302USD30,\n", options,
		"1 added")
	statement := b.last
	b.want(notice, options, "0 added…2 matched, 1 moved")
	b.undo(b.last, "1 reversed")
	b.wantBooks("bank 30 suspense -30")
	b.want(notice, options, "1 moved")
	b.wantBooks("bank 30 sales -10 suspense -20")
	b.undo(statement, "2 reversed")
	b.wantBooks("")
}
