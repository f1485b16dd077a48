package importer

import (
	"fmt"
	"strings"

	"juno"
	"juno/internal/command/journal"
)

// bankRow is a movement at the bank.
type bankRow struct {
	day      journal.Date
	id, text string
	cents    int
	parts    []int // of a batch, which only camt lists
	of       *truth
	imported bool
}

// download is some days of an account, in any format.
type download struct {
	from, to         journal.Date
	opening, closing int
	rows             []*bankRow
}

func dollars(cents int) string {
	a, _ := juno.NewRatio(int64(cents), 100)
	return a.Rat().FloatString(2)
}

// sided returns the size of an amount, and one of two marks for its sign.
func sided(cents int, in, out string) (size, mark string) {
	if cents < 0 {
		return dollars(-cents), out
	}
	return dollars(cents), in
}

func (d *download) table() string {
	text, balance := "Date,Text,Amount,Balance\n", d.opening
	for _, r := range d.rows {
		balance += r.cents
		text += fmt.Sprintf("%s,%s,%s,%s\n", r.day, r.text, dollars(r.cents), dollars(balance))
	}
	return text
}

func (d *download) bareTable() string {
	text := "Date;Text;Amount\n"
	for _, r := range d.rows {
		text += fmt.Sprintf("%s;%s;%s\n", r.day, strings.ToUpper(r.text), dollars(r.cents))
	}
	return text
}

func (d *download) mt940() string {
	field := func(format string, day journal.Date, cents int) string {
		size, mark := sided(cents, "C", "D")
		return fmt.Sprintf(format, mark, int(day)%1e6, strings.Replace(size, ".", ",", 1))
	}
	text := ":20:S\n:25:22\n" + field(":60F:%s%dUSD%s\n", d.from, d.opening)
	for _, r := range d.rows {
		text += field(":61:%[2]d%[1]s%[3]sNTRFNONREF\n", r.day, r.cents)
		text += ":86:SEPA " + r.text + "\n"
	}
	return text + field(":62F:%s%dUSD%s\n-\n", d.to, d.closing)
}

func (d *download) camt() string {
	amount := func(cents int) string {
		size, mark := sided(cents, "CRDT", "DBIT")
		return `<Amt Ccy="USD">` + size + "</Amt><CdtDbtInd>" + mark + "</CdtDbtInd>"
	}
	const balance = "<Bal><Tp><CdOrPrtry><Cd>%s</Cd></CdOrPrtry></Tp>%s<Dt><Dt>%s</Dt></Dt></Bal>\n"
	text := `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><BkToCstmrStmt>` +
		"<Stmt><Acct><Id><Othr><Id>22</Id></Othr></Id></Acct>\n" +
		fmt.Sprintf(balance, "OPBD", amount(d.opening), d.from) +
		fmt.Sprintf(balance, "CLBD", amount(d.closing), d.to)
	for _, r := range d.rows {
		text += fmt.Sprintf("<Ntry>%s<Sts><Cd>BOOK</Cd></Sts><BookgDt><Dt>%s</Dt></BookgDt>"+
			"<AcctSvcrRef>%s</AcctSvcrRef><NtryDtls>", amount(r.cents), r.day, r.id)
		parts := r.parts
		if parts == nil {
			parts = []int{r.cents}
		}
		for _, part := range parts {
			text += "<TxDtls>" + amount(part) + "<RmtInf><Ustrd>" + r.text +
				"</Ustrd></RmtInf></TxDtls>"
		}
		text += "</NtryDtls></Ntry>\n"
	}
	return text + "</Stmt></BkToCstmrStmt></Document>\n"
}
