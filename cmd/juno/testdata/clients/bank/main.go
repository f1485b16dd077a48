// Bank takes one step of a deal: bank DIRECTORY STEP FILE [TEXT [COSIGNER...]].
package main

import (
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	"juno"
	"juno/client"
	"juno/client/api"
)

func must[T any](value T, err error) T {
	if err != nil {
		fmt.Println(err)
		os.Exit(0)
	}
	return value
}

func main() {
	ctx, step, path, rest := context.Background(), os.Args[2], os.Args[3], os.Args[4:]
	bank := must(client.Connect(ctx, os.Args[1], client.Options{}))
	defer bank.Close()
	file, _ := os.ReadFile(path)
	switch step {
	case "propose":
		until := time.Date(2999, 1, 1, 0, 0, 0, 0, time.UTC)
		file = must(bank.Propose(ctx, api.Text(rest[0]), until, rest[1:]...))
	case "cosign":
		deal := must(bank.ReadDeal(ctx, file))
		file = must(bank.Cosign(ctx, file, api.Text(rest[0])))
		fmt.Println("cosigned", deal.Reference, "of", deal.Sender.Client, deal.Until.UTC().Year())
	case "read":
		deal := must(bank.ReadDeal(ctx, file))
		fmt.Println(strings.Join(append([]string{deal.State, deal.ID}, deal.Warnings...), "|"))
	case "submit":
		fmt.Println("applied", must(bank.SubmitDeal(ctx, file)).Index)
	case "withdraw":
		fmt.Println("applied", must(bank.WithdrawDeal(ctx, file)).Index)
	case "cancel":
		fmt.Println("applied", must(bank.CancelDeal(ctx, file)).Index)
	case "pay":
		payments := make([]string, 10_000)
		for i := range payments {
			payments[i] = rest[0]
		}
		fmt.Println(must(bank.Submit(ctx, payments, juno.Batch, nil))[9_999].Result.Status)
	}
	must(0, os.WriteFile(path, file, 0o600))
}
