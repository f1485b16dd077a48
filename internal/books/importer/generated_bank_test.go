package importer

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"
)

// This file is a bank that writes statements. It uses only the standard library, so that it shares
// no code with the importer. Amounts are cents, and days count from 1 January 2025.

// posted is a transaction of the generated bank.
type posted struct {
	day, cents int
	text       string
}

// generatedBank is one account, with its balance before the first day and all its transactions.
type generatedBank struct {
	opening int
	rows    []posted
}

// bankDays is the length of the bank's history.
const bankDays = 48

func generateBank(random *rand.Rand) *generatedBank { return generateDays(random, bankDays) }

func generateDays(random *rand.Rand, days int) *generatedBank {
	bank := &generatedBank{opening: []int{0, 60000, 123456, -4000}[random.IntN(4)]}
	shops := []string{"Bakery Roth", "Fuel station", "Corner shop", "Book store", "Pharmacy"}
	for day := range days {
		add := func(cents int, text string) {
			bank.rows = append(bank.rows, posted{day, cents, text})
		}
		for range random.IntN(3) {
			add(-280, "Tram fare")
		}
		switch shop, cents := shops[random.IntN(len(shops))], 100+random.IntN(9000); {
		case day%14 == 3:
			add(150000, "Salary")
		case random.IntN(8) == 0:
			add(-cents, shop)
			add(cents, shop+" refund")
		case random.IntN(2) == 0:
			add(-cents, shop)
		}
	}
	return bank
}

// generateTransfers adds transfers in both directions to two accounts, each with an amount of its
// own. It returns the days on which each was sent and received.
func generateTransfers(random *rand.Rand, pair [2]*generatedBank, days int) (spans [][2]int) {
	for day := random.IntN(9); day < days-3; day += 1 + random.IntN(20) {
		from, cents, span := random.IntN(2), 20000+137*day, [2]int{day, day + random.IntN(3)}
		for side, cents := range []int{-cents, cents} {
			bank := pair[(from+side)%2]
			bank.rows = slices.Insert(bank.rows, bank.firstOf(span[side]),
				posted{span[side], cents, "Transfer"})
		}
		spans = append(spans, span)
	}
	return spans
}

// before returns the balance before the row with an index.
func (bank *generatedBank) before(index int) int {
	sum := bank.opening
	for _, r := range bank.rows[:index] {
		sum += r.cents
	}
	return sum
}

// firstOf returns the index of the first row that is not before a day.
func (bank *generatedBank) firstOf(day int) int {
	index, _ := slices.BinarySearchFunc(bank.rows, day, func(r posted, day int) int {
		return r.day - day
	})
	return index
}

// extract is a download of the days from and through, which has the rows [lo, hi). A table can lack
// the first rows of its first day, and the last rows of its last day.
type extract struct {
	*generatedBank
	from, through, lo, hi int
	format                string
}

func (bank *generatedBank) extract(from, through int, format string) extract {
	return extract{bank, from, through, bank.firstOf(from), bank.firstOf(through + 1), format}
}

var bankFormats = []string{"csv", "spreadsheet", "ofx", "camt", "mt940"}

func bankDate(day int, layout string) string {
	return time.Date(2025, 1, 1+day, 0, 0, 0, 0, time.UTC).Format(layout)
}

func centsText(cents int) string {
	if cents < 0 {
		return "-" + centsText(-cents)
	}
	return fmt.Sprintf("%d.%02d", cents/100, cents%100)
}

// marked returns the size of an amount, and the first mark for a credit or the second for a debit.
func marked(cents int, marks ...string) (size, mark string) {
	if cents < 0 {
		return centsText(-cents), marks[1]
	}
	return centsText(cents), marks[0]
}

func (x extract) text() string {
	return map[string]func() string{
		"csv": x.csv, "spreadsheet": x.spreadsheet, "ofx": x.ofx, "camt": x.camt, "mt940": x.mt940,
	}[x.format]()
}

// csv has a title, the newest row first, and a footer.
func (x extract) csv() string {
	text := "Generated Bank, current account\n\nDate,Description,Amount,Balance\n"
	for i := x.hi - 1; i >= x.lo; i-- {
		r := x.rows[i]
		text += fmt.Sprintf("%s,%s,%s,%s\n", bankDate(r.day, time.DateOnly), r.text,
			centsText(r.cents), centsText(x.before(i+1)))
	}
	return text + "\nThank you for banking with us\n"
}

// spreadsheet is a table that a German spreadsheet has sorted and saved again.
func (x extract) spreadsheet() string {
	number := func(cents int) string {
		short := strings.TrimSuffix(strings.TrimRight(centsText(cents), "0"), ".")
		return strings.Replace(short, ".", ",", 1)
	}
	text := "\ufeffDate;Description;Amount;Balance\r\n"
	for i := x.lo; i < x.hi; i++ {
		r := x.rows[i]
		text += fmt.Sprintf("%s;%s;%s;%s\r\n", bankDate(r.day, "02.01.2006"), r.text,
			number(r.cents), number(x.before(i+1)))
	}
	return text + ";;;\r\n"
}

func (x extract) ofx() string {
	const layout = "20060102"
	text := "OFXHEADER:100\nDATA:OFXSGML\nVERSION:102\n\n<OFX><BANKMSGSRSV1><STMTTRNRS><STMTRS>" +
		"<CURDEF>USD\n<BANKACCTFROM><BANKID>1<ACCTID>22<ACCTTYPE>CHECKING</BANKACCTFROM>\n" +
		"<BANKTRANLIST><DTSTART>" + bankDate(x.from, layout) + "<DTEND>" +
		bankDate(x.through, layout) + "\n"
	for i, r := range x.rows[x.lo:x.hi] {
		text += fmt.Sprintf("<STMTTRN><TRNTYPE>OTHER<DTPOSTED>%s<TRNAMT>%s<FITID>F%d<NAME>%s"+
			"</STMTTRN>\n", bankDate(r.day, layout), centsText(r.cents), x.lo+i, r.text)
	}
	return text + fmt.Sprintf("</BANKTRANLIST><LEDGERBAL><BALAMT>%s<DTASOF>%s</LEDGERBAL></STMTRS>"+
		"</STMTTRNRS></BANKMSGSRSV1></OFX>\n", centsText(x.before(x.hi)),
		bankDate(x.through, layout))
}

func (x extract) camt() string {
	dated := func(cents int, tag string, day int) string {
		size, mark := marked(cents, "CRDT", "DBIT")
		return fmt.Sprintf(`<Amt Ccy="USD">%s</Amt><CdtDbtInd>%s</CdtDbtInd>`+
			"<%s><Dt>%s</Dt></%[3]s>", size, mark, tag, bankDate(day, time.DateOnly))
	}
	const balance = "<Bal><Tp><CdOrPrtry><Cd>%s</Cd></CdOrPrtry></Tp>%s</Bal>\n"
	text := `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><BkToCstmrStmt>` +
		"<Stmt><Acct><Id><Othr><Id>22</Id></Othr></Id></Acct>\n" +
		fmt.Sprintf(balance, "OPBD", dated(x.before(x.lo), "Dt", x.from)) +
		fmt.Sprintf(balance, "CLBD", dated(x.before(x.hi), "Dt", x.through))
	for i, r := range x.rows[x.lo:x.hi] {
		text += fmt.Sprintf("<Ntry>%s<Sts><Cd>BOOK</Cd></Sts><AcctSvcrRef>C%d</AcctSvcrRef>"+
			"<AddtlNtryInf>%s</AddtlNtryInf></Ntry>\n", dated(r.cents, "BookgDt", r.day), x.lo+i,
			r.text)
	}
	return text + "</Stmt></BkToCstmrStmt></Document>\n"
}

// mt940 dates its opening balance on the day before the statement, as most banks do.
func (x extract) mt940() string {
	field := func(format string, day, cents int) string {
		size, mark := marked(cents, "C", "D")
		size = strings.Replace(size, ".", ",", 1)
		return fmt.Sprintf(format, mark, bankDate(day, "060102"), size)
	}
	text := ":20:S\n:25:22\n" + field(":60F:%s%sUSD%s\n", x.from-1, x.before(x.lo))
	for _, r := range x.rows[x.lo:x.hi] {
		text += field(":61:%[2]s%[1]s%[3]sNTRFNONREF\n", r.day, r.cents)
		text += ":86:SEPA " + r.text + "\n"
	}
	return text + field(":62F:%s%sUSD%s\n-\n", x.through, x.before(x.hi))
}

// coveredDays returns the days for whose end the download shows the bank's balance.
func (x extract) coveredDays() (days []int) {
	from, through := x.from, x.through
	// Only camt and MT940 date their opening balance, and a table dates no balance at all.
	if x.format != "camt" && x.format != "mt940" {
		from = x.rows[x.lo].day
	}
	if x.format == "csv" || x.format == "spreadsheet" {
		through = x.rows[x.hi-1].day
	}
	for day := from; day <= through && x.firstOf(day+1) <= x.hi; day++ {
		days = append(days, day)
	}
	return days
}

// bare is a table without running balances. Its title has the bank's balance of a much later day.
// With subtotals, each week ends with its sum, under a label that the importer does not know. moved
// has the rows that the bank has dated a day later.
func (x extract) bare(subtotals bool, moved map[int]bool) string {
	text := fmt.Sprintf("Balance as of 2025-06-09,%s\nDate,Description,Amount\n",
		centsText(x.before(len(x.rows))+777))
	sum := 0
	for i := x.lo; i < x.hi; i++ {
		r, day := x.rows[i], x.rows[i].day
		if moved[i] {
			day++
		}
		text += fmt.Sprintf("%s,%s,%s\n", bankDate(day, time.DateOnly), r.text, centsText(r.cents))
		if sum += r.cents; subtotals && (i == x.hi-1 || x.rows[i+1].day/7 != r.day/7) {
			text += fmt.Sprintf("%s,Kopā,%s\n", bankDate(r.day, time.DateOnly), centsText(sum))
			sum = 0
		}
	}
	return text
}
