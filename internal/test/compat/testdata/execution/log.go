package main

import (
	"fmt"
	"math/rand/v2"
	"strings"

	"juno"
)

const (
	logEntries = 14_000
	// The first plainAccounts keep their terms and have funds, so that long atomic batches of
	// payments between them apply. All are more than the smallest cache holds.
	plainAccounts, allAccounts = 1200, 1240
)

var clients = []string{"operator", "alice", "bob"}

// draw makes a log.
type draw struct {
	*rand.Rand
	log
	genesis  *juno.Genesis
	rules    uint8
	time     juno.Millis
	keys     []juno.PrivateKey
	requests [3]juno.RequestID
	client   int
	// Of each client: the references of its entries and of its pending entries, its payment ids,
	// and its texts.
	posted, held, ids, sent [3][]string
}

// drawLog draws a log that begins with the newest rules version, or is upgraded to it.
func drawLog(seed uint64, newest uint8) *draw {
	d := &draw{Rand: rand.New(rand.NewPCG(seed, 0)), time: 1_750_000_000_000}
	d.rules = newest - []uint8{0, 1, 2, 0}[seed%4]
	d.found(seed%3 == 0)
	d.fund()
	for len(d.entries) < logEntries {
		if d.rules < newest && len(d.entries) > logEntries*int(5+d.rules-newest)/5 {
			d.rules++
			d.add(juno.EntryMode, (&juno.ModeChange{Rules: d.rules, Nonce: uint64(d.rules)}).Payload())
		}
		d.step()
	}
	return d
}

func (d *draw) found(open bool) {
	node := juno.NewPrivateKey([juno.SeedBytes]byte{9})
	d.genesis = &juno.Genesis{
		Created: d.time, Open: open, Nonce: juno.Hash{1}, Contracts: d.rules,
		Config: juno.EpochConfig{
			Voters: []juno.Member{{ID: 1, Public: node.Public()}}, FirstLeader: 1,
			CheckpointEvery: 10_000,
		},
	}
	for i, name := range clients {
		d.keys = append(d.keys, juno.NewPrivateKey([juno.SeedBytes]byte{byte(i), 1}))
		d.genesis.Clients = append(d.genesis.Clients,
			juno.ClientKey{Name: name, Role: juno.RoleClient, Public: d.keys[i].Public()})
	}
	d.genesis.Clients[0].Role = juno.RoleOperator
	d.hashes = []juno.Hash{d.genesis.ID()}
}

func accountName(n int) string {
	switch {
	case n%11 == 0:
		return fmt.Sprint("a", n, strings.Repeat("x", juno.NameBytesMax))[:juno.NameBytesMax-n%3]
	case n%5 == 0:
		return fmt.Sprint("Zoë", n, strings.Repeat("y", n%37))
	}
	return fmt.Sprint("a", n)
}

func (d *draw) fund() {
	d.batch(false, "CreateCurrency USD 2", "CreateCurrency JPY 0", "CreateCurrency WEI 18",
		`(define-guard! "ops" always)`, contract)
	for n := range allAccounts {
		if n >= plainAccounts {
			d.client = max(0, n%6-3)
		}
		name := accountName(n)
		if d.rules >= 3 && n%4 == 0 {
			d.single(fmt.Sprintf(`Open %q kind %s tag "n" "%d"`, name, d.of("asset", "income"), n))
		} else {
			d.single("CreateAccount " + name)
		}
		d.client = 0
		d.single("AdjustAccount " + name + " 100000 USD")
	}
}

func (d *draw) step() {
	d.client = max(0, d.IntN(6)-3)
	d.time += juno.Millis(d.IntN(1 << d.IntN(26)))
	switch n := d.IntN(100); {
	case n >= 88 && d.rules >= 5:
		d.step5()
	case n >= 70 && d.rules >= 6:
		d.step6()
	case n >= 60 && d.rules >= 7:
		d.step7()
	case n < 12:
		d.add(juno.EntryNoop, nil)
	case n < 14:
		d.requests[d.client] += juno.RequestID(d.IntN(300))
	case n < 15:
		d.rotateKey()
	case n < 25:
		d.batch(false, d.texts(1+d.IntN(60), d.command)...)
	case n < 35:
		d.batch(d.rules >= 4, d.texts(1+d.IntN(3), d.command)...)
	case n < 41:
		d.client = 0
		texts := d.texts(1+d.IntN(1<<d.IntN(11)), d.plainPayment)
		for range d.IntN(3) {
			texts[d.IntN(len(texts))] = d.of(d.command(), d.scan(), d.of(texts...))
		}
		for range 1 + d.IntN(4)/3 {
			d.batch(d.rules >= 4, texts...)
		}
	default:
		d.single(d.command())
	}
}

func (d *draw) rotateKey() {
	old, key := d.keys[d.client], juno.NewPrivateKey(d.hashes[len(d.entries)])
	d.requests[d.client]++
	op := juno.KeyOp{
		Action: juno.KeyRotate, Request: d.requests[d.client], Subject: clients[d.client],
		Role: d.genesis.Clients[d.client].Role, Public: key.Public(), Ends: old.Public().ID(),
	}
	op.Sign(old, &key, d.hashes[0])
	d.single(d.command())
	d.add(juno.EntryKeyOp, op.Payload())
	d.single(d.command()) // which the old key may no longer sign
	d.keys[d.client] = key
}

func (d *draw) texts(n int, text func() string) (all []string) {
	for range n {
		all = append(all, text())
	}
	return all
}

// single adds a command without a signature, which execution does not verify.
func (d *draw) single(text string) {
	if len(d.entries) < 3*allAccounts || !d.oneIn(100) {
		d.requests[d.client]++
	}
	c := juno.Command{
		Key: d.keys[d.client].Public().ID(), Request: d.requests[d.client],
		Language: juno.CommandLanguage(text), Text: text,
	}
	d.add(juno.EntryCommand, c.Payload())
}

func (d *draw) batch(atomic bool, texts ...string) {
	commands := make([]juno.Command, len(texts))
	for i, text := range texts {
		commands[i] = juno.Command{Language: juno.CommandLanguage(text), Text: text}
	}
	sign := juno.SignBatch
	if atomic {
		sign = juno.SignAtomicBatch
	}
	head, payloads := sign(d.keys[d.client], d.hashes[0], d.requests[d.client]+1, commands)
	d.requests[d.client] += juno.RequestID(len(texts))
	d.add(juno.EntryBatchHead, head.Payload())
	for _, payload := range payloads {
		d.add(juno.EntryCommand, payload)
	}
}

func (d *draw) add(t juno.EntryType, payload []byte) {
	e := juno.Entry{
		Index: d.LastIndex() + 1, Term: juno.TermOf(0, 0), Time: d.time, Type: t, Payload: payload,
	}
	d.entries, d.hashes = append(d.entries, e), append(d.hashes, e.ChainHash(d.hashes[e.Index-1]))
}

func (d *draw) oneIn(n int) bool { return d.IntN(n) == 0 }

func (d *draw) of(some ...string) string { return some[d.IntN(len(some))] }
