package cometbft

import (
	"bytes"
	"slices"
	"testing"

	"juno"
	"juno/internal/command/cost"
)

// TestGasBudget: a block has one costly program of a client, and the commands of all others.
func TestGasBudget(t *testing.T) {
	_, path := newPair(t)
	d := drive(t, path, nil)
	defer d.Close()
	var txs [][]byte
	for i, row := range []struct {
		client, text string
		gas          uint64
	}{
		{"alice", "(+ 1 1)", cost.ProgramMax},
		{"alice", "(+ 1 2)", cost.ProgramMax},
		{"alice", "CreateAccount a", 0},
		{"bob", "(+ 1 3)", 0},
		{"bob", "(+ 1 4)", 0},
	} {
		key, err := d.Directory().ClientKey(row.client)
		if err != nil {
			t.Fatal(err)
		}
		c := juno.Command{
			Request: juno.RequestID(i + 1), Language: juno.CommandLanguage(row.text),
			Text: row.text, Gas: row.gas,
		}
		c.Sign(key, d.node.options.Cluster)
		entry := juno.Entry{Type: juno.EntryCommand, Payload: c.Payload()}
		txs = append(txs, appendTransaction(nil, []juno.Entry{entry}))
	}
	want := [][]byte{txs[0], txs[3], txs[4]}
	if got := d.node.choose(txs); !slices.EqualFunc(got, want, bytes.Equal) {
		t.Errorf("proposed %q, want %q", got, want)
	}
	if err := d.node.accept(txs); err != nil {
		t.Errorf("the block of a proposer without budgets: %v", err)
	}
	d.decide(1000, want...)
	d.decide(2000, txs[1:3]...)
}

func TestPaymentsUseTheBudget(t *testing.T) {
	_, path := newPair(t)
	d := drive(t, path, nil)
	defer d.Close()
	key, err := d.Directory().ClientKey("alice")
	if err != nil {
		t.Fatal(err)
	}
	const text = "transfer(a->b, 1%1)"
	c := juno.Command{Request: 1, Language: juno.CommandLanguage(text), Text: text}
	c.Sign(key, d.node.options.Cluster)
	entry := juno.Entry{Type: juno.EntryCommand, Payload: c.Payload()}
	payment, err := parseTransaction(appendTransaction(nil, []juno.Entry{entry}))
	gas, ring := budgets{"alice": cost.Budget}, d.node.prefix.Keyring()
	if err != nil || !gas.admits(payment, ring) || gas.admits(payment, ring) {
		t.Errorf("want exactly one more payment to fit: %v, %v", gas, err)
	}
}
