package bookfile

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"
	"pgregory.net/rapid"
)

// An import and read_csv give the days that another program wrote, in both date systems.
func TestWorkbookDatesRoundTrip(t *testing.T) {
	for _, since1904 := range []bool{false, true} {
		book := excelize.NewFile()
		defer book.Close()
		check := func(err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		check(book.SetWorkbookProps(&excelize.WorkbookPropsOptions{Date1904: &since1904}))
		check(book.SetSheetRow("Sheet1", "A1", &[]any{"Date", "Amount"}))
		var written []time.Time
		for i := range 100 { // through 40 years, and all hours of the day
			at := time.Date(2000, 2, 29+i*149, 1+i, i, i, 0, time.UTC)
			written = append(written, at)
			check(book.SetSheetRow("Sheet1", fmt.Sprint("A", i+2), &[]any{at, 1.5}))
		}
		data, err := book.WriteToBuffer()
		check(err)
		table, err := ReadTable(t.Context(), data.Bytes(), TableOptions{})
		check(err)
		entries, _, err := entriesOf(data.Bytes(), optionsOf(t, "account a; currency USD"))
		check(err)
		for i, at := range written {
			got := fmt.Sprint(entries[i].Date, " ", table.Rows[i][0])
			if want := at.Format(time.DateOnly + " " + time.DateTime); got != want {
				t.Fatalf("since 1904: %t; got %s, want %s", since1904, got, want)
			}
		}
	}
}

// Each payment of a day counts once, however a bank spreads them over the pages of a report, and
// whichever pages list all earlier ones again.
func TestReportPagesCountEachPaymentOnce(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		var file strings.Builder
		var paid []string
		for page := range rapid.IntRange(1, 6).Draw(r, "pages") {
			from := len(paid)
			for range rapid.IntRange(1, 3).Draw(r, "payments") {
				paid = append(paid, fmt.Sprint(len(paid)+1))
			}
			if rapid.Bool().Draw(r, "cumulative") {
				from = 0
			} else if from > 1 && rapid.Bool().Draw(r, "equal to an earlier one") {
				paid[from] = rapid.SampledFrom(paid[:from]).Draw(r, "amount")
			}
			fmt.Fprintf(&file, "== %d.sta\n:20:R\n:25:77\n:28C:5/%[1]d\n:34F:USD0,\n", page+1)
			for _, amount := range paid[from:] {
				fmt.Fprintf(&file, ":61:250302C%s,NTRFNONREF\n", amount)
			}
		}
		entries, _, err := entriesOf(archiveOf(t, file.String()), optionsOf(t, "account a"))
		var got []string
		for _, e := range entries {
			got = append(got, e.Postings[0].Amount.String())
		}
		slices.Sort(got)
		slices.Sort(paid)
		if err != nil || !slices.Equal(got, paid) {
			r.Fatalf("got %v, %v; want %v from\n%s", got, err, paid, &file)
		}
	})
}
