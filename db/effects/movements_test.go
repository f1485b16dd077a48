package effects

import (
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/db/hopper"
)

func TestPaymentsOfPrograms(t *testing.T) {
	for _, c := range []struct{ ops, want string }{
		{"debit a 5, credit b 5", "0 a>b 5 0"},
		{"debit a 5, credit b 5, debit c 2, credit d 2", "0 a>b 5 0, 2 c>d 2 0"},
		{"debit a 5, credit b 3, credit c 2", "1 a>b 3 0, 2 a>c 2 0"},
		{"debit a 5, transfer c 1, debit b 2, credit d 7", "0 a>d 5 0, 1 c>z 1 0, 2 b>d 2 0"},
		{
			"debit a 5, debit b 2, credit c 1, credit d 6",
			"0 a>d 4 0, 1 b>d 2 0, 2 a>c 1 0",
		},
		{"debit a 0, credit b 0", "0 a>b 0 0"},
		{"debit a 5, burn - 5", "0 a>sys:issuance 5 2"},
		{
			"mint - 9, credit a 7, burn - 2",
			"1 sys:issuance>a 7 1, 2 sys:issuance>sys:issuance 2 0",
		},
	} {
		var ops []hopper.Op
		for text := range strings.SplitSeq(c.ops, ", ") {
			o, n := hopper.Op{Currency: "USD"}, int64(0)
			if _, err := fmt.Sscan(text, &o.Kind, &o.Account, &n); err != nil {
				t.Fatal(err)
			}
			if o.Amount = hopper.RatOfAmount(juno.NewAmount(n)); o.Kind == hopper.OpTransfer {
				o.Target = "z"
			}
			ops = append(ops, o)
		}
		var m Movements
		var got []string
		for _, p := range m.Of(OfProgram(ops, ""))[0].Payments {
			got = append(got,
				fmt.Sprintf("%d %s>%s %s %d", p.Op, p.Source, p.Target, p.Amount, p.Kind))
		}
		if strings.Join(got, ", ") != c.want {
			t.Errorf("%s\n got %q\nwant %s", c.ops, got, c.want)
		}
	}
}
