package bookfile

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"
)

const (
	twoMonths = "Date,Payee,Amount\n2026-01-05,A,10\n2026-01-09,B,25\n" +
		"2026-01-31,Total January,35\n2026-02-05,A,7\n2026-02-09,B,5\n" +
		"2026-02-28,Total February,12\n"
	twoMonthsRows = "2026-01-05 A 10|2026-01-09 B 25|2026-02-05 A 7|2026-02-09 B 5"
)

// Each file has a summary without a known label. The first remedy of its error gives the items.
func TestSummariesAreNeverData(t *testing.T) {
	const (
		income   = "account,amount\nSales,1000\nFees,500\nTotal income,1500\n"
		expenses = "Rent,300\nWages,400\nTotal expenses,700\n"
		items    = "Sales 1000|Fees 500|Rent 300|Wages 400"
		pivot    = "who,amount\nNorth,150\n Ann,100\n Bob,50\nSouth,70\n Cy,30\n Di,40\n"
		members  = "Ann 100|Bob 50|Cy 30|Di 40"
		dated    = "date,text,amount\n2026-01-25,a,100\n2026-01-26,b,200\n"
	)
	omit := regexp.MustCompile(`omit => ('[^']*'|\d+)`)
	for _, c := range [][2]string{
		{"a,amount\nx,100.00\ny,50.00\nz,7.00\nKopā,157.00\nThanks,\n", "x 100|y 50|z 7|Thanks "},
		{"a,amount\nx,1.1\ny,2\nz,4\nKopā,7.1\nPVN,1\nApmaksai,8.1\n", "x 1.1|y 2|z 4|PVN 1"},
		{dated + ",Kopā,300\n", "2026-01-25 a 100|2026-01-26 b 200"},
		{"a,b,amount\nx,p,1\nx,q,2\nKopā,,3\ny,r,5\nKopā,,5\nViss,,8\n", "x p 1|x q 2|y r 5"},
		{"a,amount\nx,10\ny,20\nSubtotal,30\nTo pay,30\n", "x 10|y 20"},
		{twoMonths + "2026-02-28,Year to date,47\n", twoMonthsRows},
		{twoMonths + "2026-02-28,Change,-23\n", twoMonthsRows},
		{
			income + "Costs,\nRent,-300\nWages,-400\nTotal costs,-700\nNet income,800\n",
			"Sales 1000|Fees 500|Costs |Rent -300|Wages -400",
		},
		{income + expenses + "Net income,800\n", items},
		{
			income + expenses + "Tax,20\nToll,30\nTotal other,50\nProfit,750\n",
			items + "|Tax 20|Toll 30",
		},
		{
			income + expenses + "Margin,800\nTax,20\nToll,30\nTotal other,50\nProfit,750\n",
			items + "|Tax 20|Toll 30",
		},
		{"a,debit,credit\nx,120,\ny,,15\nTotal,120,15\nNet,105,\n", "x 120 |y  15"},
		{pivot + "Grand Total,220\n", members},
		{pivot + "Kopā,220\n", members},
		{pivot, members},
		{pivot + "Ed,5\nFay,-5\n", members + "|Ed 5|Fay -5"},
		{pivot + "Ed,5\nFay,4\nGus,-9\n", members + "|Ed 5|Fay 4|Gus -9"},
		{
			"who,amount\nNorth,100\nAnn,100\nEd,-200\nFay,120\nGus,80\n" +
				"South,70\nCy,30\nDi,40\n",
			"Ann 100|Ed -200|Fay 120|Gus 80|Cy 30|Di 40",
		},
		{"who,amount\nAnn,100\nBob,50\nNorth,150\nCy,30\nDi,40\nSouth,70\n", members},
		{"who,amount\nAll,220\n" + pivot[11:], members},
		{"who,amount\nAll,220\nAnn,100\nBob,50\nCy,30\nDi,40\n", members},
		{"who,amount\nNorth,150\nAnn,100\nBob,50\nSouth,70\nCy,70\n", "Ann 100|Bob 50|Cy 70"},
		{"a,b,amount\nNorth,,30\n,x,10\n,y,20\n", " x 10| y 20"},
		{
			"who,Jan,Feb\nNorth,150,\nAnn,100,\nBob,50,\nSouth,30,40\nCy,30,\nDi,,40\n",
			"Ann 100 |Bob 50 |Cy 30 |Di  40",
		},
		{
			"who,sum,mean\nNorth,150,75\nAnn,100,100\nBob,50,50\nSouth,70,35\nCy,30,30\nDi,40,40\n",
			"Ann 100 100|Bob 50 50|Cy 30 30|Di 40 40",
		},
		{
			"a,amount\nx,1.1\ny,2\nz,4\nKopā,7.1\nt,1\nu,2\nv,5\nw,6\n",
			"x 1.1|y 2|z 4|t 1|u 2|v 5|w 6",
		},
		{"a,amount\nx,1\ny,2\nKopā I,3\nz,5\nKopā II,5\nw,6\n", "x 1|y 2|z 5|w 6"},
		{"who,amount\nAnn,100\nBob,50\nNorth,150\nCy,30\nDi,40\nSouth,70\nTotal,220\n", members},
		{"who,amount\nAll,220\n" + pivot[11:] + "Grand Total,220\n", members},
		{
			dated + "2026-01-01,Opening balance,5\n2026-01-31,Closing balance,305\n",
			"2026-01-25 a 100|2026-01-26 b 200",
		},
		{"a,amount\nx,100\ny,50\nTotal,150\nAverage,75\nBest,100\n", "x 100|y 50"},
		{"a,amount\nx,100\ny,50\nTotal,150\nMax,100\n", "x 100|y 50"},
		{"a,amount\nx,100\ny,50\nTotal,150\nof which VAT,25\n", "x 100|y 50"},
		{"a,amount\nx,100\ny,50\nCount,2\nMin,50\n", "x 100|y 50"},
		{"a,amount\nx,5\nCarried forward,5\nBrought forward,5\ny,7\n", "x 5|y 7"},
		{"a,amount\nx,5\ny,7\nÜbertrag,112\n", "x 5|y 7"},
		{"a,amount\nx,5\ny,7\nEnding balance as of 01/31/2026,112\n", "x 5|y 7"},
	} {
		got, refusal := rowsOf(t, c[0], "")
		if refusal == nil {
			t.Errorf("%q is read as %q", c[0], got)
			continue
		}
		if got, err := rowsOf(t, c[0], omit.FindString(refusal.Error())); got != c[1] {
			t.Errorf("%q after %v:\ngot  %q, %v\nwant %q", c[0], refusal, got, err, c[1])
		}
	}
}

func TestSumsByChanceAreData(t *testing.T) {
	for text, want := range map[string]string{
		"a,amount\nx,100\ny,200\nz,300\n":               "x 100|y 200|z 300",
		"a,amount\nAll,\nx,100\ny,200\nz,300\n":         "All |x 100|y 200|z 300",
		"a,amount\nw,10\nx,-10\ny,10\nz,10\n":           "w 10|x -10|y 10|z 10",
		"a,b,amount\nx,p,1\ny,q,2\nz,,3\nTotal,,6\n":    "x p 1|y q 2|z  3",
		"a,amount\nx,300\ny,100\nz,200\n":               "x 300|y 100|z 200",
		"a,amount\nw,5\nx,5\ny,7\nz,7\n":                "w 5|x 5|y 7|z 7",
		"a,n\nv,2\nw,1\nx,1\ny,1\nz,1\n":                "v 2|w 1|x 1|y 1|z 1",
		"a,n\nx,1\ny,2\nz,3\nx,1\ny,2\nz,3\n":           "x 1|y 2|z 3|x 1|y 2|z 3",
		"a,side,n\nv,D,9\nw,C,7\nx,C,2\ny,D,5\nz,C,5\n": "v D 9|w C 7|x C 2|y D 5|z C 5",
		"date,a,n\n2026-01-05,Übertrag,5\n":             "2026-01-05 Übertrag 5",
		"a,amount\nAnn,1\nBob,5\nMax,9\n":               "Ann 1|Bob 5|Max 9",
		"a,amount\nTop,1\nGood,5\nAverage,9\nPoor,2\n":  "Top 1|Good 5|Average 9|Poor 2",
		twoMonths + "2026-03-01,A,23\n2026-03-02,B,1\n": twoMonthsRows +
			"|2026-03-01 A 23|2026-03-02 B 1",
	} {
		if got, err := rowsOf(t, text, ""); got != want {
			t.Errorf("%q:\ngot  %q, %v\nwant %q", text, got, err, want)
		}
	}
}

// skipRuleOf returns the line for the rules file that a refusal names, or "".
func skipRuleOf(refusal string) string {
	return strings.Trim(regexp.MustCompile(`"skip [^"]*"`).FindString(refusal), `"`)
}

// A rules file applies to every later statement, where a payment can equal a sum by chance.
func TestBalanceRowsSkipDropsNoOrdinaryRow(t *testing.T) {
	const options = bank + "; currency EUR; balance-rows skip"
	const rows = "Date,Payee,Amount,Balance\n2026-01-05,A,1.10,%s\n2026-01-06,B,2,\n" +
		"2026-01-07,C,4,\n2026-01-08,%s,7.10,%s\n"
	for text, want := range map[string]string{
		fmt.Sprintf(rows, "", "Baker", ""):         "refused: line 5",
		fmt.Sprintf(rows, "", "Total Fitness", ""): "refused: line 5",
		fmt.Sprintf(rows, "1.10", "D", "14.20"):    `2026-01-08 "D"`,
		fmt.Sprintf(rows, "", "", ""):              "line 5 is not posted",
	} {
		if got := describe(t, []byte(text), options); !strings.Contains(got, want) {
			t.Errorf("%q: %s", text, got)
		}
	}
}

func TestImportsPostNoSummary(t *testing.T) {
	const options = bank + "; currency EUR"
	const two = "Date,Payee,Note,Amount\n2026-01-05,A,x,100\n2026-01-09,B,y,200\n"
	for text, want := range map[string]int{
		twoMonths + "2026-02-28,Year to date,47\n":               4,
		twoMonths + "2026-02-28,Change,-23\n":                    4,
		two + ",Total,,300\n2026-01-31,To pay,z,300\n":           2,
		two + "2026-01-31,Kopā,,300\n":                           2,
		two + "2026-01-10,C,z,7\n2026-01-31,Kopā,z,307\n":        3,
		two + "2026-01-31,North total,z,300\n2026-02-01,C,z,7\n": 3,
	} {
		rule := skipRuleOf(describe(t, []byte(text), options))
		for action, want := range map[string]int{rule: want, "balance-rows post": want + 1} {
			given := optionsOf(t, options+"; "+action)
			entries, _, err := entriesOf([]byte(text), given)
			if len(entries) != want {
				t.Errorf("%q with %s: %d entries, %v", text, action, len(entries), err)
			}
		}
	}
	entries, _, err := entriesOf([]byte(two+"2026-01-31,C,z,300\n"), optionsOf(t, options))
	if len(entries) != 3 {
		t.Errorf("100, 200, 300 gives %d entries, %v", len(entries), err)
	}
}

// Each file has rows that begin with "Kopā", and are totals of the others.
func TestImportsAndTablesFindTheSameUnnamedTotals(t *testing.T) {
	const options = bank + "; currency EUR"
	omit := regexp.MustCompile(`omit => ('[^']*'|\d+)`)
	for _, rows := range []string{
		"A,-1.10;B,-2.20;C,9;Kopā,5.70;D,-4;E,-1;F,-6;G,-2",
		"A,10;B,25;Kopā,35;C,7;D,5;Kopā,12;E,4",
		"A,10;Kopā,10;C,7;D,5;Kopā,12;E,4;Kopā,4",
		"A,10;A,10;B,5;Kopā,25;C,7;D,5;Kopā,12;E,4",
		"A,10;B,25;Kopā,35;C,7;D,5;Kopā,47;E,4",
		"Kopā,35;A,10;B,25;Kopā,12;C,7;D,5",
		"A,-1;B,-2;C,9;Kopā,-3;Kopā,9",
		"Kopā 1,35;A,10;B,25;C,3;D,4;E,-7;Kopā (2),12;F,7;G,5",
		"A,10;B,25;Kopā,35;C,7;D,5;Kopā,12;Kopā viss,47",
	} {
		text, want := "Date,Payee,Amount\n", 0
		for i, r := range strings.Split(rows, ";") {
			text += fmt.Sprintf("2026-01-%02d,%s\n", i+1, r)
			if !strings.HasPrefix(r, "Kopā") {
				want++
			}
		}
		rule := skipRuleOf(describe(t, []byte(text), options))
		entries, _, err := entriesOf([]byte(text), optionsOf(t, options+"; "+rule))
		isTotal := func(e Entry) bool { return strings.HasPrefix(e.Memo, "Kopā") }
		if len(entries) != want || slices.ContainsFunc(entries, isTotal) {
			t.Errorf("%s with skip: %d entries, %v", rows, len(entries), err)
		}
		_, refusal := rowsOf(t, text, "")
		got, err := rowsOf(t, text, omit.FindString(fmt.Sprint(refusal)))
		if strings.Count(got, "|") != want-1 || strings.Contains(got, "Kopā") {
			t.Errorf("read_csv of %s after %v: %q, %v", rows, refusal, got, err)
		}
	}
}

func TestBalancesDecideAboutUnnamedTotals(t *testing.T) {
	const rows = "Date,Payee,Amount,Balance\n2026-01-05,A,1.10,101.10\n2026-01-06,B,2,103.10\n" +
		"2026-01-07,C,4,107.10\n2026-01-31,Kopā,7.10,"
	for end, refused := range map[string]bool{
		"\n": true, "\n2026-02-01,D,1,108.10\n,Total,8.10,\n": true,
		"114.20\n": false, "\n2026-02-01,D,1,115.20\n": false,
	} {
		got := describe(t, []byte(rows+end), bank+"; currency EUR")
		if (skipRuleOf(got) != "") != refused ||
			strings.Contains(got, "refused") != refused {
			t.Errorf("%q: %s", end, got)
		}
	}
}

func TestAnUndatedRowHasARemedy(t *testing.T) {
	const options = bank + "; currency EUR"
	const two = "Date,Payee,Amount\n2026-01-05,A,100\n2026-01-09,B,200\n"
	for _, c := range [][3]string{
		{two + ",Kopā,300\n", "", `"skip-undated ^Kopā$"`},
		{two + "Kopā,,300\n", "", `"skip-undated ^Kopā$"`},
		{two + "Kopā,,300\n", "; skip ^Kopā$", "line 4 is skipped by a rule"},
		{two + ",Minimum payment,25\n", "", `"skip-undated ^Minimum payment$"`},
		{two + ",Due by 25 Feb. (min),25\n", "", `"skip-undated ^Due by \d+ Feb\. \(min\)$"`},
		{two + ",Kopā,300\n", "; balance-rows skip", `"B"`},
		{two + "Kopā,,300\n2026-01-10,C,7\n", "; balance-rows skip", `"C"`},
		{two + ",Tea,5\n", "; balance-rows skip", `"skip-undated ^Tea$"`},
		{two + ",Tea,5\n", "; skip ^Tea$", "line 4 is skipped by a rule"},
		{two + ",Tea 1,5\n,Tea 2,5\n", "", `^Tea \d+$" to --rules, which also skips line 5`},
		{two + ",B,5\n", "; skip-undated ^B$", `2026-01-09 "B"`},
	} {
		if got := describe(t, []byte(c[0]), options+c[1]); !strings.Contains(got, c[2]) {
			t.Errorf("%q%s: %s", c[0], c[1], got)
		}
	}
}

// Amounts as a bank has them are not taken for totals, however short or long the file is.
func TestRandomStatementsHaveNoTotals(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		text := "Date,Payee,Amount\n"
		for day := range 1 + random.IntN(28) {
			for range random.IntN(3) {
				amount := []string{
					"-2.80", "-2.80", "1500", fmt.Sprint(-10 * (1 + random.IntN(20))),
					fmt.Sprintf("-%d.%02d", random.IntN(90), random.IntN(100)),
				}[random.IntN(5)]
				text += fmt.Sprintf("2026-01-%02d,Shop %c,%s\n", day+1, 'A'+random.IntN(9), amount)
			}
		}
		_, _, err := entriesOf([]byte(text), optionsOf(t, bank+"; currency EUR"))
		if _, other := rowsOf(t, text, ""); err != nil || other != nil {
			t.Errorf("%v, %v:\n%s", err, other, text)
		}
	}
}

func TestImportsAndTablesKnowTheSameTotals(t *testing.T) {
	for label := range strings.SplitSeq("Total January|January total|North total|Grand total|"+
		"Gesamtergebnis|Acme Ergebnis|Ergebnis|Razem|Totale|Total due|Total (2 items)", "|") {
		text := "Date,Payee,Amount\n2026-01-05,North,10\n2026-01-09,Acme,25\n," + label + ",35\n"
		if got, err := rowsOf(t, text, ""); got != "2026-01-05 North 10|2026-01-09 Acme 25" {
			t.Errorf("read_csv with %s: %q, %v", label, got, err)
		}
		entries, _, err := entriesOf([]byte(text), optionsOf(t, bank+"; currency EUR"))
		if len(entries) != 2 {
			t.Errorf("import with %s: %d entries, %v", label, len(entries), err)
		}
	}
}

func TestSummaryAboveTheHeaderIsATitle(t *testing.T) {
	const text = "Description,,Summary Amt.\nBeginning balance,,1000\nTotal credits,,500\n" +
		"Ending balance,,1500\n\nDate,Description,Amount,Running Bal.\n2026-01-05,Pay,500,1500\n"
	if got, err := rowsOf(t, text, ""); got != "2026-01-05 Pay 500 1500" {
		t.Errorf("got %q, %v", got, err)
	}
}

func TestDamagedTextIsRefused(t *testing.T) {
	const text, options = "Date,Amount,Memo\n2026-01-05,5,Caf", bank + "; currency EUR"
	whole, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(text)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range [][2]string{
		{whole + "\xe9", ""},
		{whole + "\x3d\xd8\n\x00", ""},
		{whole[2:] + "\xe9", "utf-16le"},
		{text + "\x82\n", "shift_jis"},
	} {
		got := describe(t, []byte(c[0]), fmt.Sprint(options, "; encoding ", c[1]))
		if !strings.Contains(got, "refused: line 2: the text is damaged") {
			t.Errorf("%q: %s", c, got)
		}
	}
	// In UTF-8, the replacement character is what the file says.
	got := describe(t, []byte("\ufeff"+text+"\ufffd\n"), options+"; encoding windows-1252")
	if strings.Contains(got, "refused") {
		t.Error(got)
	}
}
