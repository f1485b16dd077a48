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
		{"a\n2026-01-02 10:30\n", "", "[{a text}] [[2026-01-02 10:30]]"},
		{"INV-1\nINV-2\n", "", "looks like data"},
		{"INV-1\nINV-2\n", "header=false", "[{column1 text}] [[INV-1] [INV-2]]"},
		{"a,b\nx,1,50\ny,2,50\n", "", "looks like data"},
		{"a,b\nx,1\ny,2,50\n", "", "the row has 3 cells"},
		{"a,,A,\nx,y,z,\n", "", "[{a text} {column2 text} {A_2 text}]"},
		{"sep=~\na~b\nx~y\n", "", "[[x y]] []"},
		{"a#b\nx#y\n", "delim=#", "[[x y]] []"},
		{"a\n\xc0\xe1\xe2\xe3\n", "", "give the option encoding"},
		{"a\n\xc0\xe1\xe2\xe3\n", "encoding=windows-1251", "[[Абвг]]"},
		{"List\na;b\nx;1\nTotal;1\n", "", "[[x 1]] [the lines before the header in line 2"},
		{"To;us\na;b\nx;1\nTotal Energies;1\n", "skip=1", "[[x 1] [Total Energies 1]] []"},
		{"a;b\nx;1\nTotal;1\n", "footer=0", "[[x 1] [Total 1]] []"},
		{"a;b\nx;1\ny", "", "line 3, lacks cells"},
		{"\n", "", "the file is empty"},
		{"PK\x03\x04", "", "save it as CSV"},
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
