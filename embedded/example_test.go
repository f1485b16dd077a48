package embedded_test

import (
	"context"
	"fmt"
	"log"
	"os"
	"path/filepath"

	"juno"
	"juno/datadir"
	"juno/embedded"
	"juno/verify/files"
)

// A ledger in one process: pay, look at the present and at the past, and verify the directory.
func Example() {
	ctx := context.Background()
	home, err := os.MkdirTemp("", "example")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(home)
	path := filepath.Join(home, "books")
	if _, err := datadir.Create(path, datadir.Options{Clients: []string{"bank"}}); err != nil {
		log.Fatal(err)
	}
	ledger, err := embedded.Open(path, embedded.Options{})
	if err != nil {
		log.Fatal(err)
	}
	bank, err := ledger.Client("bank")
	if err != nil {
		log.Fatal(err)
	}
	texts := []string{
		"CreateAccount alice", "CreateAccount bob", "AdjustAccount alice 100%1",
		"transfer(alice->bob, 1%3)",
	}
	outcomes, err := bank.Submit(ctx, texts, juno.Single, nil)
	if err != nil {
		log.Fatal(err) // after juno.ErrUnknown, some commands may have been applied
	}
	for i, o := range outcomes {
		fmt.Println(texts[i], "-", o.Result.Status)
	}
	for _, at := range []juno.Index{outcomes[2].Index, outcomes[3].Index} {
		rows, err := ledger.Query(ctx, juno.Query{
			Text: "SELECT name, balance FROM accounts AS OF ? WHERE name <> 'sys:issuance' " +
				"ORDER BY name",
			Args: juno.Args(juno.IntegerValue(int64(at))),
		})
		if err != nil {
			log.Fatal(err)
		}
		for row, ok := rows.Next(); ok; row, ok = rows.Next() {
			fmt.Printf("  at %d %s has %s\n", at, row[0].Text, row[1].Text)
		}
		if err := rows.Err(); err != nil {
			log.Fatal(err)
		}
		rows.Close()
	}
	if err := ledger.Close(); err != nil {
		log.Fatal(err)
	}
	// Anybody who has the files can check them, without a ledger that runs.
	verdict, err := files.Directory(ctx, path, files.Options{})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("verified:", verdict.Verified())
	// Output:
	// CreateAccount alice - ok
	// CreateAccount bob - ok
	// AdjustAccount alice 100%1 - ok
	// transfer(alice->bob, 1%3) - ok
	//   at 4 alice has 100
	//   at 4 bob has 0
	//   at 5 alice has 299%3
	//   at 5 bob has 1%3
	// verified: true
}
