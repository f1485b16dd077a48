package bookfile

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"juno"
)

// optionsOf reads options that are written "name value; name value".
func optionsOf(t testing.TB, text string) (o Options) {
	t.Helper()
	for item := range strings.SplitSeq(text, "; ") {
		if name, value, _ := strings.Cut(item, " "); name != "" {
			if err := o.Set(name, value); err != nil {
				t.Fatalf("%s: %v", item, err)
			}
		}
	}
	return o
}

func entriesOf(data []byte, o Options) (all []Entry, f *File, err error) {
	f, err = read(context.Background(),
		io.NewSectionReader(bytes.NewReader(data), 0, int64(len(data))), o)
	if err != nil {
		return nil, nil, err
	}
	defer f.Close()
	if f.Ambiguity != nil {
		return nil, nil, f.Ambiguity
	}
	err = f.Each(func(e *Entry) error {
		all = append(all, e.Clone())
		return nil
	})
	return all, f, err
}

func sample(t testing.TB, name string) []byte {
	t.Helper()
	data, err := os.ReadFile("testdata/samples/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// monthEnds returns every balance that is not zero at the end of each month with or between
// entries, as the expected files list them.
func monthEnds(entries []Entry) (lines []string) {
	slices.SortStableFunc(entries, func(a, b Entry) int { return cmp.Compare(a.Date, b.Date) })
	balances := map[string]juno.Amount{}
	for month := entries[0].Date/100*100 + 1; len(entries) > 0; {
		month = dateOf(month.Time().AddDate(0, 1, 0))
		for ; len(entries) > 0 && entries[0].Date < month; entries = entries[1:] {
			for _, p := range entries[0].Postings {
				key := p.Account + "," + p.Currency
				balances[key] = plus(balances[key], p.Amount)
			}
		}
		for _, key := range slices.Sorted(maps.Keys(balances)) {
			if balances[key].Sign() != 0 {
				end := dateOf(month.Time().AddDate(0, 0, -1))
				lines = append(lines, fmt.Sprintf("%s,%s,%s", end, key, balances[key]))
			}
		}
	}
	slices.Sort(lines)
	return lines
}

const bank = "account assets:bank"

var samples = []struct {
	files, options, expected string
	entries                  int
}{
	{"01-german-bank.csv", bank + "; encoding windows-1252", "", 4},
	{"02-debit-credit-columns.csv", bank + "; currency GBP", "", 4},
	{"03-parentheses.csv", bank + "; currency USD", "", 4},
	{"04-ambiguous-dates.csv", bank + "; date-order dmy", "", 3},
	{"04-ambiguous-dates.csv", bank + "; date-order mdy", ".month-first", 3},
	{"05-general-ledger.csv", "", "", 5},
	{"06-processor-fees.csv", "account assets:processor", "", 4},
	{"07-wallet-currencies.csv", "account assets:wallet", "", 4},
	{"08-direction-column.csv", bank, "", 3},
	{"09a-no-header.csv", bank + "; currency USD", "", 3},
	{"09a-no-header.csv", bank + "; currency USD; columns date,amount,-,-,memo", "", 3},
	{"09a-no-header.csv 09b-overlap.csv", bank + "; currency USD", "", 5},
	{"10-spreadsheet-utf16.tsv", bank, "", 3},
	{"11-payments-reordered.csv", "", "", 3},
}

func TestSamples(t *testing.T) {
	for _, s := range samples {
		t.Run(s.files, func(t *testing.T) {
			byReference, last := map[string]Entry{}, ""
			for _, last = range strings.Fields(s.files) {
				entries, _, err := entriesOf(sample(t, last), optionsOf(t, s.options))
				if err != nil {
					t.Fatal(err)
				}
				for _, e := range entries {
					byReference[e.Reference] = e
				}
			}
			if got := len(byReference); got != s.entries {
				t.Fatalf("%d entries, want %d", got, s.entries)
			}
			expected := sample(t, last[:len(last)-4]+s.expected+".expected.csv")
			want := strings.Split(strings.TrimSpace(string(expected)), "\n")[1:]
			for i, line := range want {
				at := strings.LastIndexByte(line, ',') + 1
				a, _ := juno.ParseAmount(strings.TrimSpace(line[at:]))
				want[i] = line[:at] + a.String()
			}
			slices.Sort(want)
			got := monthEnds(slices.Collect(maps.Values(byReference)))
			if !slices.Equal(got, want) {
				t.Errorf("balances\n%q\nwant\n%q", got, want)
			}
		})
	}
}

func FuzzRead(f *testing.F) {
	for i, s := range samples {
		f.Add(sample(f, strings.Fields(s.files)[0]), uint8(i))
	}
	f.Add(workbookOf(f, map[string][][]any{"Sheet1": {{"Date", "Amount"}, {46000, 1.5}}}), uint8(1))
	f.Fuzz(func(t *testing.T, data []byte, n uint8) {
		entries, _, err := entriesOf(data, optionsOf(t, samples[int(n)%len(samples)].options))
		if err != nil {
			return
		}
		seen := map[string]bool{}
		for _, e := range entries {
			var total sums
			for _, p := range e.Postings {
				total.add(p.Currency, p.Amount)
				if !juno.ValidCurrency(p.Currency) || p.Account == "" {
					t.Fatalf("posting %+v", p)
				}
			}
			if len(total.open()) > 0 || dateOf(e.Date.Time()) != e.Date || seen[e.Reference] {
				t.Fatalf("entry %+v is unbalanced, undated or repeats a reference", e)
			}
			seen[e.Reference] = true
		}
	})
}
