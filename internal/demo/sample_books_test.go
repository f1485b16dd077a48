package demo

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"juno"
	"juno/internal/node"
)

// correctedBooks have what the sample lacks: captures, and reversals of parts and of groups.
var correctedBooks = strings.NewReplacer(
	"\n\t", " ", "$bank", `"assets:bank"`, "$due", `"assets:receivable:a"`, "$sales", `"sales"`,
	"$owed", `"liabilities:payable:t"`, "$costs", `"costs"`,
).Replace(`2024-12-01T10:00Z cora Group { Do "CreateCurrency EUR 2"; Open $bank floor none;
	Open $due floor none; Open $sales floor none; Open $costs owner "ben" floor none }
2024-12-01T10:00Z ben Open $owed
2024-12-01T10:00Z cora Post ref "INV-1" tag "invoice" "1" debit $due 100 EUR, credit $sales 100 EUR
2024-12-01T10:00Z cora Group ref "G" {
	Post ref "INV-2" tag "invoice" "2" debit $due 200 EUR, credit $sales 200 EUR;
	Post debit $due 7 EUR, credit $sales 7 EUR }
2025-02-01T10:00Z cora Post ref "INV-3" pending debit $due 400 EUR, credit $sales 400 EUR
2025-02-01T10:00Z cora Capture "INV-3" ref "c1" amount 300 EUR keep
2025-02-01T10:00Z cora Post ref "REC" tag "invoice" "1" debit $bank 50 EUR, credit $due 50 EUR
2025-03-20T10:00Z cora Reverse "REC" amount 20 EUR
2025-03-20T10:00Z cora Reverse "INV-1" amount 1 EUR
2025-03-20T10:00Z cora Reverse "INV-2" amount 2 EUR
2025-03-20T10:00Z cora Reverse "G"
2025-03-20T10:00Z cora Reverse "c1" amount 3 EUR
2025-03-20T10:00Z ben Post ref "B-1" tag "bill" "1" pending
	debit $costs 80 EUR, credit $owed 80 EUR
2025-03-20T10:00Z ben Capture "B-1" amount 40 EUR keep
2025-03-20T10:00Z ben Capture "B-1"
2025-03-20T10:00Z ben Post ref "B-2" tag "bill" "1" debit $costs 80 EUR, credit $owed 80 EUR
2025-03-20T10:00Z ben Group ref "H" { Post tag "bill" "1" debit $costs 80 EUR, credit $owed 80 EUR }
2025-03-20T10:00Z ben Reverse "H"
2025-03-20T10:00Z ben Post ref "P-1" pending holder "sam" debit $owed 5 EUR, credit $bank 5 EUR
2025-03-20T10:00Z sam Capture "P-1" of "ben"
2025-03-20T10:00Z ben Post ref "P-2" pending for 1 day then capture
	debit $owed 6 EUR, credit $bank 6 EUR
2025-03-20T10:00Z cora Post ref "INV-5" pending for 1 day then capture
	debit $due 500 EUR, credit $sales 500 EUR
`)

// TestRecipesWithCapturesAndParts runs recipes of the manual on correctedBooks.
func TestRecipesWithCapturesAndParts(t *testing.T) {
	page, err := os.ReadFile(filepath.Join("..", "..", "docs", "books", "AUDIT.md"))
	path := filepath.Join(t.TempDir(), "books")
	if err == nil {
		err = createBooks(t.Context(), path, correctedBooks)
	}
	if err != nil {
		t.Fatal(err)
	}
	const march22 = 1_742_637_600_000 // at 10:00 UTC; opening captures what is due
	ledger, err := node.Open(path, node.Options{
		Clock: func() juno.Millis { return march22 },
	})
	if err != nil {
		t.Fatal(err)
	}
	defer ledger.Close()
	err = submitSample(t.Context(), ledger, "cora", `Reverse "INV-5" amount 5 EUR`)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ recipe, columns, want string }{
		{"8", "amount, entries", "80 B-1, B-2"},
		{"9", "first_missing, last_missing", "4 4"},
		{
			"14", "reference, date, amount",
			"REC 2025-02-01 20;INV-1 2024-12-01 1;INV-2 2024-12-01 2;G 205;c1 2025-02-01 3;H 80;" +
				"INV-5 2025-03-21 5",
		},
		{"17", `"0-30", "31-90", "over 90"`, "495 297 69"},
		{"22", "actor, paid", "ben 11"},
	} {
		recipe := regexp.MustCompile(`(?s)### ` + c.recipe + `\. .*?<<'END'\n(.*?);\nEND`)
		rows, err := ledger.Query(t.Context(), juno.Query{
			Dialect: "postgres",
			Text: "SELECT replace(concat_ws(' ', " + c.columns + "), '.00', '') FROM (" +
				string(recipe.FindSubmatch(page)[1]) + ") recipe",
		})
		if err != nil {
			t.Errorf("recipe %s: %v", c.recipe, err)
			continue
		}
		var all []string
		for row, more := rows.Next(); more; row, more = rows.Next() {
			all = append(all, row[0].Text)
		}
		if got := strings.Join(all, ";"); got != c.want || rows.Err() != nil {
			t.Errorf("recipe %s: %s, %v, want %s", c.recipe, got, rows.Err(), c.want)
		}
		rows.Close()
	}
}
