package bookfile

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// sqlOption matches an option of read_csv as a message spells it.
var sqlOption = regexp.MustCompile(`(\w+) => (?:'([^']*)'|(\w+))`)

// rowsOf returns the rows of a text as "a 1|b 2", or the error.
func rowsOf(t interface{ Fatal(...any) }, text, options string) (string, error) {
	var o TableOptions
	for _, m := range sqlOption.FindAllStringSubmatch(options, -1) {
		if err := o.Set(m[1], m[2]+m[3]); err != nil {
			t.Fatal(err)
		}
	}
	table, err := ReadTable(context.Background(), []byte(text), o)
	if err != nil {
		return "", err
	}
	var rows []string
	for _, cells := range table.Rows {
		rows = append(rows, strings.Join(cells, " "))
	}
	return strings.Join(rows, "|"), nil
}

func TestOrdinaryTablesKeepTheirRows(t *testing.T) {
	const ab, dated = "item,amount\na,10\nb,20\n", "date,payee,amount\n2026-01-05,Esso,25\n"
	for text, want := range map[string]string{
		// A label with the sum is a total.
		ab + "Total due,30\n":                           "a 10|b 20",
		ab + "Razem,30\nPrinted by Bob\n":               "a 10|b 20",
		ab + "Subtotal,30\nc,5\nSubtotal,5\nTotal,35\n": "a 10|b 20|c 5",
		"item,amount\nTotal,30\na,10\nb,20\n":           "a 10|b 20",
		"r,i,qty\nNorth,a,1\nNorth Total,,1\nSouth,b,2\nSouth Total,,2\nGrand Total,,3\n": "" +
			"North a 1|South b 2",
		"a;Betrag\nx;1.250,50\ny;900\nSumme;2.150,50\n":            "x 1250.5|y 900",
		"a,qty,amount,balance\nx,1,5,5\ny,1,6,11\nTotal,7,11,11\n": "x 1 5 5|y 1 6 11",
		"account,balance\nx,5\ny,6\nTotal,11\n":                    "x 5|y 6",
		"a,amount,currency\nx,5,EUR\ny,6,USD\nTotal,5,EUR\nTotal,6,USD": "" +
			"x 5 EUR|y 6 USD",
		dated + "Total January,,25\n": "2026-01-05 Esso 25",
		// A sum alone, and the name of a shop, are data.
		ab + "c,30\n":                     "a 10|b 20|c 30",
		ab + "Total Energies,31\n":        "a 10|b 20|Total Energies 31",
		ab + "Total,\n":                   "a 10|b 20|Total ",
		ab + ",31\n":                      "a 10|b 20| 31",
		"a,qty\nLump sum,5\nLump sum,5\n": "Lump sum 5|Lump sum 5",
		"a,qty\nTurnover,9\nx,4\ny,5\n":   "Turnover 9|x 4|y 5",
		"a,id\nShell,7\nTotal,7\n":        "Shell 7|Total 7",

		dated + "2026-01-06,Total,61.2\n": "2026-01-05 Esso 25|2026-01-06 Total 61.2",

		"log_index,memo,amount\n1,Total,5\n1,Total,-5\n": "1 Total 5|1 Total -5",
		// Titles, units, fences and footers are no data.
		"name,city,\nAnn,Rome,\nBob,Oslo,y\nCy,Bern,z\n":     "Ann Rome |Bob Oslo y|Cy Bern z",
		"name,amount,\nAnn,5,x\nBob,6,y\n":                   "Ann 5 x|Bob 6 y",
		"Account;Main;\nKdo;Kdy;Kolik\nx;2026-01-05;5\n":     "x 2026-01-05 5",
		"Klient;Novak\n\nKdo;Co;Kde\nx;y;z\n":                "x y z",
		"Members;;\nKdo;Co;Kde\nx;y;z\n":                     "x y z",
		"item,amount\n,(EUR)\na,10\n":                        "a 10",
		"item,amount\nAnn,n/a\na,10\nb,20\n":                 "Ann n/a|a 10|b 20",
		"```csv\n" + ab + "```\n":                            "a 10|b 20",
		ab + "(2 rows)\n":                                    "a 10|b 20",
		ab + "\nAll figures are provisional\n":               "a 10|b 20",
		ab + "Carl Smith,\n":                                 "a 10|b 20|Carl Smith ",
		dated + "Thank you,,\nPrinted on:,2026-02-01\n":      "2026-01-05 Esso 25",
		"a,amount,note\nx,1\ny,2,late\nz,3\n":                "x 1 |y 2 late|z 3 ",
		"a,address\nAnn,\"Main St 5\nRome, Italy\"\nBob,x\n": "Ann Main St 5\nRome, Italy|Bob x",
		"a;due date\nx;15.01.2026\ny;Net 30\nz;02.03.2026\n": "x 2026-01-15|y Net 30|z 2026-03-02",
	} {
		if got, err := rowsOf(t, text, ""); got != want || err != nil {
			t.Errorf("%q:\ngot  %q, %v\nwant %q", text, got, err, want)
		}
	}
}

// Each file has two readings. Its error names the options for both, and they give those rows.
func TestUnclearTablesNameTheirRemedies(t *testing.T) {
	const ab = "item,amount\na,10\nb,20\n"
	for text, remedies := range map[string]map[string]string{
		ab + "Total,61.2\n": {"omit => 4": "a 10|b 20", "footer => 0": "a 10|b 20|Total 61.2"},
		ab + "Suma,5\nTotal,35\nPage 1\n": {
			"footer => 0, omit => '5, 6'": "a 10|b 20|Suma 5",
		},
		ab + "Total Energies,30\n": {
			"omit => 4": "a 10|b 20", "footer => 0": "a 10|b 20|Total Energies 30",
		},
		ab + ",30\n":              {"omit => 4": "a 10|b 20", "footer => 0": "a 10|b 20| 30"},
		ab + "c,0.5\nKopā,30.5\n": {"omit => 5": "a 10|b 20|c 0.5"},

		"r,item,amount\n,a,10\n,b,20\n,,30\n": {"omit => 4": " a 10| b 20"},

		ab + "Closing balance,30\n": {"omit => 4": "a 10|b 20"},
		"a,b,amount\nx,10\ny,Bob,20\n": {
			"omit => 2": "y Bob 20", "null_padding => true": "x 10 |y Bob 20",
		},
		"a,debit,credit\nx,10\ny,20,\n": {"null_padding => true": "x 10 |y 20 "},
		"a,amount,note\nx,10,n\ny,2":    {"omit => 3": "x 10 n"},
		"Kdo,Kde,\nAnn,Rome,\nx,y,z\nu,v,w\n": {
			"skip => 0": "Ann Rome |x y z|u v w", "skip => 2": "u v w",
		},
		"name,Q1,Q2\n,net,gross\nx,1,2\n":   {"omit => 2": "x 1 2", "skip => 1": "x 1 2"},
		"a,b,qty\nx,\"big,1\ny,small\",2\n": {"text => 'b'": "x big,1\ny,small 2"},
		"ref\n1.23457E+15\n":                {"text => 'ref'": "1.23457E+15"},
		"date\nJan 25\n":                    {"text => 'date'": "Jan 25"},
		"a\n01/02/2026\nopen\n": {
			"date_order => 'dmy'": "2026-02-01|open", "text => 'a'": "01/02/2026|open",
		},
		"a\n1.250\n900\nn/a\n": {"decimal => ','": "1250|900|n/a", "text => 'a'": "1.250|900|n/a"},
	} {
		_, refusal := rowsOf(t, text, "")
		for options, want := range remedies {
			if !strings.Contains(fmt.Sprint(refusal), options) {
				t.Errorf("%q: the error %v does not name %s", text, refusal, options)
			}
			if got, err := rowsOf(t, text, options); got != want || err != nil {
				t.Errorf("%q with %s:\ngot  %q, %v\nwant %q", text, options, got, err, want)
			}
		}
	}
}

// A report gives exactly its items, whichever title, totals and footer stand around them.
func TestReportsGiveTheirItems(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		pick := func(label string, from ...string) string {
			return rapid.SampledFrom(from).Draw(r, label)
		}
		separator := pick("separator", ",", ";", "\t", "|")
		var text strings.Builder
		line := func(first, second string, amount any) {
			if first != "" {
				fmt.Fprintf(&text, "%s%s%s%[2]s%[4]v\n", first, separator, second, amount)
			}
		}
		text.WriteString(pick("title", "", "Open items\n", "Acme Ltd\n\n"))
		line("region", "supplier", "amount")
		var want []string
		grand := pick("total", "", "Grand total", "Summe", "Total due")
		total, subtotal := 0, pick("subtotal", "", "Subtotal", "Total", "REGION Total")
		regions := []string{"North", "South", "West"}
		for _, region := range regions[:rapid.IntRange(1, 3).Draw(r, "n")] {
			sum := 0
			for _, amount := range rapid.SliceOfN(rapid.IntRange(-3, 9), 1, 4).Draw(r, "amounts") {
				// Without a total to confirm the rows, a sum by chance, as in 4, -2, 3, -2, 5, is
				// refused on purpose. So each amount then exceeds all earlier ones together.
				if grand+subtotal == "" {
					amount += 100 << (2 * len(want))
				}
				supplier := pick("supplier", "Esso", "Totally Ltd", "Ann")
				line(region, supplier, amount)
				want = append(want, fmt.Sprint(region, " ", supplier, " ", amount))
				sum += amount
			}
			line(strings.ReplaceAll(subtotal, "REGION", region), "", sum)
			total += sum
		}
		line(grand, "", total)
		text.WriteString(pick("footer", "", "Page 1 of 1\n", "\nEnd of report"))
		got, err := rowsOf(r, text.String(), "")
		if got != strings.Join(want, "|") {
			r.Fatalf("got %q, %v from\n%s", got, err, &text)
		}
	})
}
