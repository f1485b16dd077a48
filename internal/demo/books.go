package demo

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// booksYear is the year of the invented books.
const booksYear = 2025

// books imports a year of invented books, and shows their balance sheet.
func (d *clusterRun) books(ctx context.Context) error {
	d.say("A year of a repair shop's books, imported from a CSV file")
	file := filepath.Join(filepath.Dir(d.path), fmt.Sprintf("shop-%d.csv", booksYear))
	if err := os.WriteFile(file, []byte(inventedBooks()), 0o644); err != nil {
		return err
	}
	d.printf("$ juno import --connect cluster %s --create --currency USD", filepath.Base(file))
	console := d.inner()
	console.Err = console.Out // the money in and out is part of the show
	err := d.tools.Call(ctx, console, "import", "--connect", d.path, file, "--create",
		"--currency", "USD")
	if err != nil {
		return err
	}
	return d.show(ctx, d.shell, fmt.Sprintf("SELECT section, account, currency, total "+
		"FROM balance_sheet('%d-12-31') WHERE currency = 'USD' AND depth <> 1", booksYear))
}

// posting is a line of an invented entry. A positive amount is a debit.
type posting struct {
	account string
	cents   int
}

// inventedBooks returns a journal as CSV, one row for each posting.
func inventedBooks() string {
	var b strings.Builder
	b.WriteString("entry,date,description,account,amount\n")
	entries := 0
	day := time.Date(booksYear, 1, 1, 0, 0, 0, 0, time.UTC)
	book := func(memo string, postings ...posting) {
		entries++
		for _, p := range postings {
			sign, cents := "", p.cents
			if cents < 0 {
				sign, cents = "-", -cents
			}
			fmt.Fprintf(&b, "%d,%s,%s,%s,%s%d.%02d\n", entries, day.Format(time.DateOnly), memo,
				p.account, sign, cents/100, cents%100)
		}
	}
	pay := func(memo, account string, cents int) {
		book(memo, posting{account, cents}, posting{"assets:bank", -cents})
	}
	pay("Capital paid in", "equity:capital", -20_000_00)
	pay("Workbench and tools", "assets:equipment", 7_450_00)
	// tax is the sales tax that was collected since it was last paid.
	for tax := 0; day.Year() == booksYear; day = day.AddDate(0, 0, 1) {
		switch day.Day() {
		case 1:
			pay("Rent", "expenses:rent", 1_400_00)
		case 10:
			pay("Sales tax", "liabilities:sales tax", tax)
			tax = 0
		case 28:
			pay("Wages", "expenses:wages", 5_200_00)
		}
		if day.Weekday() == time.Sunday {
			continue
		}
		// The sales in cents vary from day to day, and are a multiple of 25, so that 8 % of them is
		// whole cents.
		sales := 25 * (700 + day.YearDay()*389%1200)
		tax += sales * 8 / 100
		book("Repairs", posting{"assets:bank", sales * 108 / 100},
			posting{"income:repairs", -sales},
			posting{"liabilities:sales tax", -sales * 8 / 100})
	}
	return b.String()
}
