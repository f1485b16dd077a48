package client_test

import (
	"context"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

func TestRepeatedReferenceReturnsFirstOutcome(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testRepeatedReferenceReturnsFirstOutcome)
}

func testRepeatedReferenceReturnsFirstOutcome(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	defer cancel()
	w := newTown(t, 4)
	c := w.client(ctx, "bank")
	w.pay(ctx, c, 1, juno.Single)
	const post = `Post ref "r" debit "000" 1 XXX, credit "001" 1 XXX`
	outcomes, err := c.SubmitEach(ctx, []string{post, post}, juno.Batch, nil)
	if err != nil || outcomes[0].Replayed || outcomes[0].Result.Status != juno.StatusOK {
		t.Fatalf("%+v, %v", outcomes, err)
	}
	want := outcomes[0]
	want.Replayed, want.Request = true, outcomes[1].Request
	asked, err := c.Ask(ctx, want.Request)
	if err != nil {
		t.Fatal(err)
	}
	if outcomes[1] != want || asked[0] != want {
		t.Errorf("got %+v, and when asked again %+v; want %+v", outcomes[1], asked[0], want)
	}

	dir, err := datadir.Open(w.Paths[0])
	if err != nil {
		t.Fatal(err)
	}
	key, err := dir.ClientKey("bank")
	if err != nil {
		t.Fatal(err)
	}
	want.Request += 10
	signed := juno.Command{Language: juno.LanguageJournal, Text: post, Request: want.Request}
	signed.Sign(key, dir.Genesis.ID())
	if o, err := c.Carry(ctx, signed.Payload()); err != nil || o != want {
		t.Errorf("Carry: %+v, %v; want %+v", o, err, want)
	}
}
