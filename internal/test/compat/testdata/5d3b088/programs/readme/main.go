package main

import (
	"context"
	"fmt"
	"log"

	"juno/embedded"
)

func main() {
	_, err := embedded.Create(nil, "ledger", embedded.CreateOptions{Open: true})
	if err != nil {
		log.Fatal(err)
	}
	ledger, err := embedded.Open("ledger", embedded.Options{})
	if err != nil {
		log.Fatal(err)
	}
	defer ledger.Close()
	client, err := ledger.Client("operator")
	if err != nil {
		log.Fatal(err)
	}
	outcomes, err := client.Submit(context.Background(),
		[]string{"AdjustAccount a 10%1", "CreateAccount a", "AdjustAccount a 10%1"},
		embedded.Single, nil)
	if err != nil {
		log.Fatal(err)
	}
	for _, o := range outcomes {
		fmt.Println(o.Result.Status)
	}
	// Output:
	// refused
	// ok
	// ok
}
