package bookfile

import (
	"fmt"
	"strings"
	"testing"
)

func TestLoneBalances(t *testing.T) {
	const table = "Datum;Text;Betrag\n30.01.2026;Entgelt;-12,00\n05.01.2026;Miete;-900,00\n"
	ofx := func(end, asOf string) string {
		return "<OFX><STMTRS><CURDEF>EUR<DTEND>" + end + "<STMTTRN><DTPOSTED>20260105<TRNAMT>-912" +
			"</STMTTRN><LEDGERBAL><BALAMT>4088<DTASOF>" + asOf + "</LEDGERBAL></STMTRS></OFX>"
	}
	const dormant = "Datum;Text;Betrag;Saldo\n01.01.2026;Anfangssaldo;;1.000,50\n" +
		"31.01.2026;Endsaldo;;"
	const running = "Date,Amount,Balance\n2026-01-05,-912,4088\n"
	for _, c := range [][3]string{
		{"Kontostand vom 30.01.2026:;4.088,00 €\n" + table, "", "5000 20260130 derived"},
		{"Balance as of 2 Feb 2026;4.088,00\n" + table, "", "5000 20260202 derived late"},
		{table + "Kontostand;30.1.2026;4.088,00;EUR\n", "", "5000 20260130 derived"},
		{table + "Endsaldo;31.1.2026;4.088,00\n", "", "5000 20260131 derived"},
		{"Aktueller Kontostand;4.088,00\n" + table, "", "5000 0 derived late"},
		{"Saldo;4.088,50\n" + strings.ReplaceAll(table, ",00", ""), "", "5000.5 0 derived late"},
		{"Available balance;9.088,00\n" + table, "", ""},
		{"Saldo disponible (EUR);30.1.2026;9.088,00\n" + table, "", ""},
		{"Saldo verfügbar in EUR;30.1.2026;9.088,00\n" + table, "", ""},
		{"Saldo in EUR;30.1.2026;4.088,00\n" + table, "", "5000 20260130 derived"},
		{"Kontostand;4.088,00 USD\n" + table, "", ""},
		{table, "balance 4100; on 2026-01-20", "5000 20260120 derived"},
		{running, "balance 4088; on 2026-01-31", "5000 20260131"},
		{dormant + "1.000,50\n", "", "1000.5 20260131"},
		{dormant + "1.100,50\n", "", "line 3: the balance changes by 100.00 EUR"},
		{running, "balance 4000", "--balance differs by 88.00 EUR"},
		{ofx("20260131", "20260131183000"), "", "5000 20260131 derived"},
		{ofx("20260131", "20260201"), "", "5000 20260201 derived late"},
		{ofx("20260201000000", "20260201183000"), "", "5000 20260201 derived late"},
		{ofx("20260131200000[-5:EST]", "20260201010000"), "", "5000 20260201 derived"},
		{ofx("20260131", "20260201"), "balance 88; on 2026-01-31", "1000 20260131 derived"},
	} {
		_, f, err := entriesOf([]byte(c[0]), optionsOf(t, bank+"; currency EUR; "+c[1]))
		if err != nil {
			if c[2] == "" || !strings.HasPrefix(err.Error(), c[2]) {
				t.Errorf("%q: %v", c, err)
			}
			continue
		}
		got := ""
		all := f.Openings()
		for _, o := range all {
			got += fmt.Sprintf("%s %d", o.Amount, o.Through)
			got += map[bool]string{true: " derived"}[o.Derived]
			got += map[bool]string{true: " late"}[o.Late]
		}
		if got != c[2] {
			t.Errorf("%q: got %q", c, got)
		}
	}
}

func TestBatchAndStatementOfEntries(t *testing.T) {
	const text = `<Document><BkToCstmrAcctRpt><Rpt><ElctrncSeqNb>7</ElctrncSeqNb>
<Acct><Id><IBAN>de00 1</IBAN></Id></Acct><Ntry><Amt Ccy="EUR">3</Amt><CdtDbtInd>DBIT</CdtDbtInd>
<Sts>BOOK</Sts><BookgDt><Dt>2026-01-27</Dt></BookgDt><AcctSvcrRef>A</AcctSvcrRef><NtryDtls>
<TxDtls><Amt Ccy="EUR">1</Amt></TxDtls><TxDtls><Amt Ccy="EUR">2</Amt></TxDtls>
</NtryDtls></Ntry></Rpt></BkToCstmrAcctRpt></Document>`
	all, f, err := entriesOf([]byte(text), optionsOf(t, bank))
	if err != nil {
		t.Fatal(err)
	}
	got := fmt.Sprint(all[0].Batch, all[1].Batch, *all[1].Statement, " ", f.BankAccount)
	if want := "{0 2 -3 A} {1 2 -3 A} {7 true <nil> <nil>} DE001"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
