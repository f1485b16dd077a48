package importer

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno/internal/node"
	"juno/internal/recovery/takeover"
	"juno/internal/test/testenv"
)

var rewrite = flag.Bool("rewrite", false, "rewrite testdata/verdicts.txt and the manual's table")

// situation is a ledger and a file that may repeat one of its entries. A step is a command, or a
// file with its options. The last step is only planned.
type situation struct {
	name  string
	steps [][2]string
}

const (
	toSavings = ofBank + "; match savings -> assets:savings"
	fromBank  = ofSavings + "; match from -> assets:bank"
	shopEntry = "2025-03-01 Shop\n  %s  20.00 USD\n  assets:bank\n"
	rentList  = "date,source,target,amount,%s\n2025-03-01,assets:bank,sales,9,%s\n"
)

func byHand(reference, memo, day string, amount int) [2]string {
	return [2]string{booked(fmt.Sprintf("ref %q memo %q", reference, memo), day, amount)}
}

func atBank(rows string) [2]string { return [2]string{march(rows), ofBank} }

func when(name string, steps ...[2]string) situation { return situation{name, steps} }

var situations = []situation{
	when("the same row", atBank("02,Tea,-2"), atBank("02,Tea,-2;03,Tea,-2")),
	when("reversed by hand", [2]string{rentWithID, ofBank},
		[2]string{`Reverse "assets:bank/T7" date 2025-03-02`}, [2]string{rentWithID, ofBank}),
	when("reference", byHand("inv-17", "Sale", "03-01", 50), atBank("20,For INV 17,50")),
	when("text", byHand("p", "Rent March", "03-01", -9), atBank("03,RENT MARCH,-9")),
	when("amount", byHand("p", "Sale", "03-01", 50), atBank("03,Ann,50")),
	when("amount and balance", byHand("p", "Sale", "03-01", 50), atBank("03,Ann,50,50")),
	when("late", byHand("p", "Sale", "03-01", 50), atBank("12,Ann,50")),
	when("late with a balance", byHand("p", "Sale", "03-01", 50), atBank("12,Ann,50,50")),
	when("uncleared cheque", byHand("c", "Cheque", "03-01", -7), byHand("p", "Rent", "03-04", -9),
		atBank("05,Rent,-9,-9")),
	when("a fee of a cheque's amount", byHand("c", "Cheque for stamps", "03-01", -7),
		atBank("03,Account fee,-7,-7")),
	when("a payment of a cheque's amount", byHand("c", "Cheque 501", "03-01", -9),
		atBank("03,Rent,-9,-9")),
	when("a rule for another account", byHand("p", "Plumber", "03-01", -9),
		[2]string{march("03,Rent,-9,-9"), ofBank + "; create; match rent -> expenses:rent"}),
	when("a rule for the entry's account", byHand("p", "Sale", "03-01", 9),
		[2]string{march("03,Ann,9,9"), ofBank + "; match ann -> sales"}),
	when("mistyped amount", byHand("p", "Tools", "03-02", -48), atBank("02,Tools,-84")),
	when("one row for two entries", byHand("p", "A", "03-01", 1), byHand("q", "B", "03-01", 2),
		atBank("02,Deposit,3")),
	when("two rows for one entry", byHand("p", "Wages", "03-01", -3),
		atBank("02,Ann,-1;02,Bob,-2")),
	when("transfer", [2]string{march("01,To savings,-5"), toSavings},
		[2]string{march("03,From,5"), fromBank}),
	when("late transfer", [2]string{march("01,To savings,-5"), toSavings},
		[2]string{march("10,From,5"), fromBank}),
	when("late transfer without a rule", [2]string{march("01,To savings,-5"), toSavings},
		[2]string{march("10,From,5"), ofSavings}),
	when("transfer less a fee", [2]string{march("01,To savings,-5"), toSavings},
		[2]string{march("02,From,4"), fromBank}),
	when("transfer in suspense", atBank("01,To savings,-5"),
		[2]string{march("02,From,5"), fromBank}),
	when("transfer to a third account",
		[2]string{march("01,To savings,-5"), ofBank + "; match savings -> sales"},
		[2]string{march("02,From,5"), fromBank}),
	when("another format", atBank("02,A,1;03,B,2"), atBank("02,Card a,1;03,Card b,2")),
	when("another date", atBank("01,A,-1;02,Fuel,-20"), atBank("01,A,-1;04,Fuel,-20;05,B,-2")),
	when("another amount", atBank("02,Fuel,-20"), atBank("02,Fuel,-21")),
	when("another account", [2]string{fmt.Sprintf(shopEntry, "sales"), "create"},
		[2]string{fmt.Sprintf(shopEntry, "suspense"), "create"}),
	when("another memo", [2]string{fmt.Sprintf(rentList, "memo", "Rent"), "payments books"},
		[2]string{fmt.Sprintf(rentList, "memo", "March"), "payments books"}),
	when("another payment id",
		[2]string{fmt.Sprintf(rentList, "payment_id", "p"), "payments books"},
		[2]string{fmt.Sprintf(rentList, "payment_id", "q"), "payments books"}),
	when("an id with another amount", [2]string{rentWithID, ofBank},
		[2]string{strings.Replace(rentWithID, "450", "45", 1), ofBank}),
	when("an equal row after a download", atBank("01,Pay,9,9;02,ATM,-2,7"),
		atBank("02,ATM,-2,5;03,Tea,-1,4")),
}

// restored returns a copy of the ledger that begins with a snapshot.
func (b *bench) restored() *bench {
	folder := b.t.TempDir()
	export, path := filepath.Join(folder, "books.juno"), filepath.Join(folder, "copy")
	if _, err := b.Export(b.t.Context(), export, false); err != nil {
		b.t.Fatal(err)
	}
	_, err := node.Import(b.t.Context(), export, path, node.ImportOptions{Keys: b.Directory().Path})
	if err != nil {
		b.t.Fatal(err)
	}
	ledger, err := node.OpenFor(takeover.Promote, path, node.Options{})
	if err != nil {
		b.t.Fatal(err)
	}
	b.t.Cleanup(func() { _ = ledger.Close() })
	return &bench{Ledger: ledger, t: b.t}
}

// planned summarizes the plan of an import, and returns the entries that it would post.
func (b *bench) planned(text, options string) (summary string, commands []string) {
	file, o := b.read(text, options)
	defer file.Close()
	plan, err := Check(b.t.Context(), signed{b, o.As}, file, o.As, o, nil)
	if err != nil {
		return "refuse", nil
	}
	summary = fmt.Sprintf("post %d link %d", plan.Entries-plan.Known, plan.Matched)
	if len(plan.Notes) > 0 {
		summary += " note"
	}
	return summary, plan.First
}

func TestVerdictsArePinned(t *testing.T) {
	testenv.Slow(t)
	got := "# Columns: no flag | --match all | --match none\n"
	for _, s := range situations {
		t.Run(s.name, func(t *testing.T) {
			b, last := newShop(t), s.steps[len(s.steps)-1]
			b.paymentsOnly = true
			for _, step := range s.steps[:len(s.steps)-1] {
				if step[1] == "" {
					b.do(step[0])
				} else {
					b.want(step[0], step[1], " added")
				}
			}
			got += "\n" + s.name + "\n"
			for i, ledger := range []*bench{b, b.restored()} {
				ledger.paymentsOnly = true
				var cells []string
				for _, option := range []string{"", "match all", "match none"} {
					summary, _ := ledger.planned(last[0], last[1]+"; "+option)
					cells = append(cells, summary)
				}
				got += []string{"  log:      ", "  snapshot: "}[i]
				got += strings.Join(cells, " | ") + "\n"
			}
			_, commands := b.planned(last[0], last[1])
			for _, command := range commands {
				got += "  " + command + "\n"
			}
		})
	}
	wantFile(t, "testdata/verdicts.txt", got)
}

func wantFile(t *testing.T, path, got string) {
	if *rewrite {
		if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if want, err := os.ReadFile(path); err != nil || got != string(want) {
		t.Errorf("%s is out of date (%v): run with -rewrite, and review the difference", path, err)
	}
}

func TestTheManualHasTheTableOfVerdicts(t *testing.T) {
	path := filepath.Join("..", "..", "..", "docs", "reference", "IMPORT.md")
	const header = "| Evidence | Default | `--match all` | `--match none` |\n"
	page, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	before, rest, _ := strings.Cut(string(page), header)
	_, after, _ := strings.Cut(rest, "\n\n")
	table := header + "|---|---|---|---|\n"
	for c, v := range verdicts {
		table += "| " + v.evidence
		for _, cell := range []verdict{v.standard, v.all, v.none} {
			if cell == verdictLink && certainty(c).isReported() {
				cell += " and report"
			}
			table += " | " + cmp.Or(string(cell), "–")
		}
		table += " |\n"
	}
	wantFile(t, path, before+table+"\n"+after)
}
