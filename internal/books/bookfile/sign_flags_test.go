package bookfile

import (
	"fmt"
	"strings"
	"testing"
)

// A flag that was right for a card's first download stays in its rules file.
func TestSignFlagsReadTheNextDownloadRightOrSaySo(t *testing.T) {
	for _, flags := range []string{"unmarked out", "negate", "unmarked out; negate"} {
		for _, refund := range []string{"-9.00", "9.00-", "(9.00)", "9.00 CR", "+9.00"} {
			for cells, want := range map[string]string{
				"20.00|" + refund + "|30.00": "[-20 9 -30]", refund: "[9]", "20.00": "[-20]",
			} {
				text := "Date,Description,Amount\n"
				for cell := range strings.SplitSeq(cells, "|") {
					text += "2025-12-03,Hotel," + cell + "\n"
				}
				options := optionsOf(t, "account liabilities:card; currency EUR; "+flags)
				entries, f, err := entriesOf([]byte(text), options)
				var got []string
				for _, e := range entries {
					got = append(got, e.Postings[0].Amount.String())
				}
				refused := err != nil || f.Ambiguity != nil
				reported := refused || len(f.Notes) > 0 && len(got) == 1
				if right := fmt.Sprint(got) == want; right && refused || !right && !reported {
					t.Errorf("%s, %s: got %v, %v, want %s", flags, cells, got, err, want)
				}
			}
		}
	}
}

func TestAMinusCanGoOutBesideUnmarkedAmounts(t *testing.T) {
	text := []byte("Date,Amount\n2025-12-03,5\n2025-12-04,-6\n")
	_, f, err := entriesOf(text, optionsOf(t, bank+"; currency EUR; unmarked out; minus out"))
	if err != nil || f.Ambiguity != nil || len(f.Notes) > 0 {
		t.Error(f, err)
	}
}

func TestNegateIsReportedForAFormatThatHasItsOwnSigns(t *testing.T) {
	const row = "D12/25/2025\nT-25.00\nPShop\n^\n"
	for _, account := range []string{"assets:bank", "liabilities:card"} {
		_, f, err := entriesOf([]byte("!Type:CCard\n"+row+row),
			optionsOf(t, "currency EUR; negate; account "+account))
		if err != nil || !strings.Contains(fmt.Sprint(f.Ambiguity, f.Notes), "--negate=false") {
			t.Error(account, err)
		}
	}
}

func TestNegateIsReportedForTheDebitsOfACard(t *testing.T) {
	got := describe(t, []byte("Date,Debit,Credit\n2025-12-03,5,\n2025-12-04,,2\n"),
		"currency EUR; negate; account liabilities:card")
	if !strings.Contains(got, "note: --negate") {
		t.Error(got)
	}
}
