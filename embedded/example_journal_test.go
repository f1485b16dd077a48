package embedded_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"

	"juno"
	"juno/client/api"
	"juno/datadir"
	"juno/embedded"
)

// Record a sale, retry it, meet a refusal, and find the sale by its reference.
func ExampleClient_Post() {
	ctx := context.Background()
	path := must(os.MkdirTemp("", "example"))
	defer os.RemoveAll(path)
	must(datadir.Create(path, datadir.Options{Clients: []string{"shop"}}))
	ledger := must(embedded.Open(path, embedded.Options{}))
	defer ledger.Close()
	shop := must(ledger.Client("shop"))
	must(shop.Apply(ctx, api.Text("CreateCurrency USD 2")))
	must(shop.OpenAccount(ctx, "cash",
		juno.AccountSettings{Kind: "asset", Floor: juno.AccountLimit{None: true}}))
	must(shop.OpenAccount(ctx, "sales", juno.AccountSettings{Kind: "income"}))

	price := must(juno.ParseAmount("12.50"))
	sale := juno.JournalEntry{Reference: "order-17", Date: "2026-01-31", Postings: []juno.Posting{
		{Account: "cash", Side: juno.Debit, Amount: price, Currency: "USD"},
		{Account: "sales", Side: juno.Credit, Amount: price, Currency: "USD"},
	}}
	must(shop.Post(ctx, sale))
	fmt.Println("replayed:", must(shop.Post(ctx, sale)).Replayed)

	must(shop.SetAccount(ctx, "sales", juno.AccountSettings{Status: "frozen"}))
	var refusal *juno.RefusalError
	if _, err := shop.Reverse(ctx, "order-17", juno.JournalEntry{}); errors.As(err, &refusal) {
		fmt.Println("refused:", refusal.Code)
	}
	for _, e := range must(shop.Lookup(ctx, "order-17", shop.Name())) {
		for _, p := range e.Postings {
			fmt.Println(e.Date, p.Side, p.Account, p.Amount, p.Currency)
		}
	}
	// Output:
	// replayed: true
	// refused: E-STATUS
	// 2026-01-31 debit cash 12.5 USD
	// 2026-01-31 credit sales 12.5 USD
}

func must[T any](v T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return v
}
