package bookfile

import (
	"fmt"
	"strings"
	"testing"
)

func TestReadTable(t *testing.T) {
	for _, c := range []struct{ text, option, want string }{
		{"a;b\nX, Y;1,50\nZ, W;1.000\n", "", "[{a text} {b numeric}] [[X, Y 1.5] [Z, W 1000]] []"},
		{"a,b,Lot no.\n007,7,7\n8,,8\n", "", "{a text} {b bigint} {Lot no. text}] [[007 7 7]"},
		{"a,b,c,d\nINV-1,R-17,12E3,+4917\n", "", "[{a text} {b text} {c text} {d text}]"},
		{"a\n123456789012345678901234\n", "", "[{a text}]"},
		{"a\n90071992547409.93\n(0.10)\n", "", "[[90071992547409.93] [-0.1]]"},
		{"a\n1.10\n", "text=A", "[{a text}] [[1.10]]"},
		{"a\n1.10\n", "text=b", `names "b", which is not a column`},
		{"a\n1.250\n", "", "1250 with decimal => ','"},
		{"a\n1.5\n2.5\nn/a\n", "", `line 4, column 1 (a), value "n/a": not a number`},
		{"a\n1.5 EUR\n2.5 USD\n", "", "amounts in EUR and USD"},
		{"a\n1.5 CR\n2.5 DR\n", "", "marks debits or credits"},
		{"a\n01/02/2026\n", "", "2026-01-02 with date_order => 'mdy'"},
		{"a\n01/02/2026\n", "date_order=dmy", "[{a date}] [[2026-02-01]]"},
		{"a\n2026-01-02 10:30\n", "", "[{a timestamp}] [[2026-01-02 10:30:00]]"},
		{"a\n1/2/2026 1:05 pm\n", "date_order=mdy", "[[2026-01-02 13:05:00]]"},
		{"a\n2026-01-02T10:30:00+0100\n", "", "timestamptz}] [[2026-01-02 10:30:00+01:00]]"},
		{"a\n25.01.2026 00:00\n", "", "[{a date}] [[2026-01-25]] []"},
		{"a\n25.01.2026 10:00 MEZ\n", "", "has only the days"},
		{"Rechnung;Paid on account\n1.250;2.500\n", "decimal=,", "[[1250 2500]]"},
		{"Rechnung\n2026.001\n", "", "text}] [[2026.001]] []"},
		{"Nr\n1.250\n", "decimal=,", "give numeric => 'Nr'"},
		{"Nr;b\n1.250,5;x\n", "numeric=nr", "[[1250.5 x]] []"},
		{"amount\n1.250\n900\nn/a\n", "decimal=,", "[[1250] [900] [n/a]]"},
		{"a\n1.5\nn/a\n", "nullstr=?, N/A", "[{a numeric}] [[1.5] []] []"},
		{"a\n1.5\nn/a\n", "numeric=a", "not a number; nullstr => 'n/a'"},
		{"a;Betrag\n1.1;1.250\n1.2;2.500\n", "", "ambiguous"},
		{"a;Betrag\n1.1;1.250\n", "decimal=,", "[[1.1 1250]]"},
		{"a;Betrag\n1,1;1.250\n", "", "decimal => ',' confirms it"},
		{"a;Pos\n1.1;1.9\n1.10;1.10\n", "", "[[1.1 1.9] [1.10 1.10]]"},
		{"a\n9.5\n9.50\n", "", "[{a numeric}]"},
		{"Invoice\n25.01.2026\n", "", "[{Invoice date}]"},
		{"a\n$1.50\n", "", "loses its currency $"},
		{"a;b\n1;EUR\n2;USD\n", "", "such as EUR and USD"},
		{"ref\n1234\n", "", "without leading zeros"},
		{"Date\n26/01/24\n26/06/25\n26/02/27\n", "", "the dates are ambiguous"},
		{"a;b\nReport à nouveau;500\nx;10\n", "", "line 2 is named like a balance"},
		{"a,b,c\nx,y,10\nx,\",20\nx,\",40\n", "", "line 3, column 2 (b)"},
		{"a;b\n100;S\n30;H\n", "", "mark debits and credits"},
		{"a\n2026年1月15日\n", "", "would compare as a text"},
		{"ref\n'0041\n", "", "begin with an apostrophe"},
		{"a,b,c,d\n'+4917,''=1,'s,\"'=\"\"7\"\"\"\n", "", `[[+4917 '=1 's ="7"]] []`},
		{"amount\n5\n▲500\n", "", "correct it in the file"},
		{"ref\n41\n", "", "without leading zeros"},
		{"a;b\nx;10\nSaldo;17\ny;20\n", "", "omit => 3"},
		{"a;b\nx;10\ny;20\nRazem;30\n", "omit=4", "[[x 10] [y 20]] []"},
		{"a;b\nx;10\ny;20\nTotal;31\n", "", "the rows add up to 30"},
		{"a\n1\n2\n3\n", "", "[[1] [2] [3]] []"},
		{"INV-1\nINV-2\n", "", "looks like data"},
		{"INV-1\nINV-2\n", "header=false", "[{column1 text}] [[INV-1] [INV-2]]"},
		{"a,b\nx,1,50\ny,2,50\n", "", "the row has 3 cells"},
		{"a,b\nx,1\ny,2,50\n", "", "the row has 3 cells"},
		{"a,,A,\nx,y,z,\n", "", "[{a text} {column2 text} {A_2 text}]"},
		{"sep=~\na~b\nx~y\n", "", "[[x y]] []"},
		{"a#b\nx#y\n", "delim=#", "[[x y]] []"},
		{"a\n\xc0\xe1\xe2\xe3\n", "", "line 2: the text is not UTF-8"},
		{"a\n\xc0\xe1\xe2\xe3\n", "encoding=windows-1251", "[[Абвг]]"},
		{"a\nK\xf6ln\n", "", "such as encoding => 'windows-1252'"},
		{"a\nK\x9aln\n", "encoding=macintosh", "[[Köln]] []"},
		{"a\nK\xf6ln\n", "encoding=windows-1252", "[[Köln]] []"},
		{"a\nKöln\n", "", "[[Köln]] []"},
		{"List\na;b\nx;1\nTotal;1\n", "", "[[x 1]] [the lines before the header in line 2"},
		{"To;us\na;b\nx;1\nTotal Energies;1\n", "skip=1", "[[x 1] [Total Energies 1]] []"},
		{"a;b\nx;1\nTotal;1\n", "footer=0", "[[x 1] [Total 1]] []"},
		{"\n", "", "the file is empty"},
		{"PK\x03\x04", "", "workbook is damaged"},
	} {
		var o TableOptions
		if name, value, given := strings.Cut(c.option, "="); given {
			if err := o.Set(name, value); err != nil {
				t.Fatal(err)
			}
		}
		table, err := ReadTable(t.Context(), []byte(c.text), o)
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprint(table.Columns, table.Rows, table.Warnings)
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%q %s:\ngot  %s\nwant %s", c.text, c.option, got, c.want)
		}
	}
}
