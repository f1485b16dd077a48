package forge

import (
	"context"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/contracts"
	"juno/datadir"
	"juno/internal/archive"
	"juno/internal/archive/objects"
	"juno/internal/books/dataset"
	"juno/internal/node"
	"juno/internal/sys/vfs"
)

// realBooks is a running ledger, to which random commands are sent as users send them.
type realBooks struct {
	*node.Ledger
	t       *testing.T
	rng     *rand.Rand
	id      juno.ClusterID
	clients map[string]*node.Client
	sent    []juno.Index
	applied map[string]int // by the first word of the template
	refused int
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func newRealBooks(t *testing.T, seed uint64) *realBooks {
	t.Helper()
	path := filepath.Join(t.TempDir(), "books")
	dir, err := datadir.Create(path, datadir.Options{Clients: []string{"bank", "alice", "bob"}})
	must(t, err)
	b := &realBooks{
		t: t, rng: rand.New(rand.NewPCG(seed, 0xb00c)), id: dir.Genesis.ID(),
		applied: map[string]int{},
	}
	b.open(path)
	t.Cleanup(func() { _ = b.Close() })
	b.send("alice", "CreateAccount alice")
	b.send("bob", "CreateAccount bob")
	b.send("bank", "CreateCurrency USD 2", "CreateCurrency EUR 2", "CreateAccount carol",
		"AdjustAccount alice 9000 USD", "AdjustAccount bob 9000 USD", "AdjustAccount alice 900 EUR",
		"AdjustAccount bob 900 EUR", "AdjustAccount alice 50%1", "AdjustAccount bob 50%1",
		`Open "cash" kind asset floor none`, `Open "sales" kind income`)
	if b.refused > 0 {
		t.Fatal("the opening commands were refused")
	}
	return b
}

func (b *realBooks) open(path string) {
	var err error
	b.Ledger, err = node.Open(path, node.Options{})
	must(b.t, err)
	b.clients = map[string]*node.Client{}
	for _, name := range []string{"bank", "alice", "bob"} {
		b.clients[name], err = b.Client(name)
		must(b.t, err)
	}
}

// send submits commands, singly or as a batch, and returns how many were applied.
func (b *realBooks) send(client string, texts ...string) (applied int) {
	b.t.Helper()
	mode := juno.Single
	if len(texts) > 1 && b.rng.IntN(2) == 0 {
		mode = juno.Batch
	}
	all, err := b.clients[client].SubmitEach(b.t.Context(), texts, mode, nil)
	must(b.t, err)
	for i, o := range all {
		if o.Err != nil {
			b.t.Fatalf("%.200s: %v", texts[i], o.Err)
		}
		if b.sent = append(b.sent, o.Index); o.Result.Status == juno.StatusOK {
			applied++
		} else {
			b.refused++
		}
	}
	return applied
}

// ledgerScripts and contractScripts are templates of commands that are sent in order, up to a
// random point. $A is the sender, $B another client, $N an amount and $I an id that may repeat.
var (
	ledgerScripts = [][]string{
		{`transfer($A->$B, $N USD)`, `memo $I##CODEtransfer($A->$B, $N%7)`},
		{`transfer($A->$B, 999999 USD)`, `transfer($B->$A, 1 USD)`, `transfer($A->nobody, 1 USD)`},
		{`CreateAccount $I`, `ObserveAccount $A`, `ObserveAccounts`},
		{`(do (transfer! "$A" "$B" "USD" $N) (transfer! "$A" "carol" "EUR" 1))`},
		{`Post ref "$I" debit "$A" $N USD, credit "$B" $N USD`},
		{`Group { Post debit "$A" 1 USD, credit "$B" 1 USD; Open "g$I" kind asset }`},
		{
			`bank:Post ref "$I" date 2020-01-1$N tag "k" "$N" debit "cash" $N USD, ` +
				`credit "sales" $N USD`,
			`bank:Reverse "$I"`, `bank:Reverse "$I"`,
		},
		{
			`bank:SetAccount "carol" status frozen`,
			`bank:SetAccount "carol" status open tag "t" "$N"`,
		},
		{`bank:AdjustAccount $A $N USD`, `bank:AdjustAccount $A -$N USD`},
	}
	contractScripts = [][]string{
		{
			`(hold.place! "$I" "$A" "$B" @2999-01-01 (withdraw! "$A" "USD" $N))`,
			`$B:(hold.capture! "$I" 1 (as-owner "$B"))`,
		},
		{
			`(escrow.open! "$I" "$A" "$B" "carol" @2999-01-01 (withdraw! "$A" "USD" $N))`,
			`(escrow.release! "$I" (as-owner "$A"))`,
		},
		{
			`(vesting.grant! "$I" "$A" "$B" @2020-01-01 0 100 (withdraw! "$A" "USD" $N))`,
			`(vesting.release! "$I")`,
		},
		{`(recurring.agree! "$I" "$A" "$B" "USD" $N @2999-01-01 3 (as-owner "$A"))`},
		{
			`(limits.open! "$I" "$A" "$A" 5 5 (withdraw! "$A" "USD" $N))`,
			`(limits.spend! "$I" "$B" 1 (as-owner "$A"))`,
		},
		{
			`(approval.open! "$I" (list "$A") (list "$B") 1 "$A" @2999-01-01 ` +
				`(withdraw! "$A" "USD" $N))`,
			`(approval.propose! "$I" "$I" "$B" 1 "" @2998-01-01 (as-owner "$A"))`,
			`$B:(approval.approve! "$I" (as-owner "$B"))`,
		},
		{`(auction.open! "$I" "$A" "USD" 0 1 @2999-01-01 (withdraw! "$A" "EUR" $N))`},
		{`(delivery.offer! "$I" "$A" none "EUR" 1 @2999-01-01 (withdraw! "$A" "USD" $N))`},
		{`(factoring.accept! "$I" "$B" "$A" "USD" $N @2999-01-01 (as-owner "$A"))`},
		{`(netting.open! "$I" "$A" "$A2" "USD" 50 (as-owner "$A") (as-owner "$A2"))`},
		{
			`(savings.open-fund! "$I" "$A" 0.0365 (withdraw! "$A" "USD" $N))`,
			`$B:(savings.save! "$I" "$I" "$B" (withdraw! "$B" "USD" $N))`,
			`$B:(savings.close! "$I" (as-owner "$B"))`,
		},
		{
			`(fees.plan! "$I" "$B" (list (tuple "carol" 0.1)))`,
			`(fees.pay! "$I" (withdraw! "$A" "USD" $N))`,
		},
		{
			`(reversal.pay! "$I" "$A" "$B" "order" (withdraw! "$A" "USD" $N))`,
			`$B:(reversal.reverse! "$I" "back" (as-owner "$B") (withdraw! "$B" "USD" 1))`,
		},
	}
)

// deploy deploys the bundled contracts.
func (b *realBooks) deploy() {
	b.send("alice", "CreateAccount alice2")
	b.send("bob", "CreateAccount bob2")
	for _, name := range contracts.Names() {
		text, err := contracts.Text(name)
		must(b.t, err)
		if b.send("bank", text[strings.Index(text, "\n(module")+1:]) != 1 {
			b.t.Fatalf("%s was refused", name)
		}
	}
}

// play sends the beginning of a script.
func (b *realBooks) play(script []string) {
	names := []string{"alice", "bob"}
	first := b.rng.IntN(2)
	fill := strings.NewReplacer("$A", names[first], "$B", names[1-first],
		"$N", fmt.Sprint(1+b.rng.IntN(9)), "$I", fmt.Sprint("id", b.rng.IntN(40)))
	for _, template := range script[:min(len(script), 1+b.rng.IntN(2*len(script)))] {
		client, text := names[first], fill.Replace(template)
		if name, rest, _ := strings.Cut(text, ":"); b.clients[name] != nil {
			client, text = name, rest
		}
		word, _, _ := strings.Cut(strings.TrimPrefix(text, "("), ".")
		b.applied[word] += b.send(client, text)
	}
}

// step does one random thing: commands, a batch, a key change, a snapshot or a restart.
func (b *realBooks) step() {
	ctx := b.t.Context()
	var err error
	switch n := b.rng.IntN(30); n {
	case 0:
		_, err = b.clients[[]string{"bank", "alice", "bob"}[b.rng.IntN(3)]].Rotate(ctx)
	case 1:
		name := fmt.Sprint("client", b.Head().Index)
		_, err = b.clients["bank"].Register(ctx, name, juno.RoleClient)
		must(b.t, err)
		var c *node.Client
		if c, err = b.Client(name); err == nil {
			_, err = b.clients["bank"].Revoke(ctx, c.KeyID())
		}
	case 2:
		_, err = b.Snapshot(ctx, nil)
	case 3:
		must(b.t, b.Close())
		b.open(b.Directory().Path)
	case 4, 5:
		texts := make([]string, 2+b.rng.IntN(150))
		for i := range texts {
			texts[i] = "transfer(alice->bob, 0.01 USD)"
		}
		b.send("alice", texts...)
	default:
		b.play(ledgerScripts[b.rng.IntN(len(ledgerScripts))])
	}
	must(b.t, err)
}

// Receipt implements dataset.Ledger.
func (b *realBooks) Receipt(ctx context.Context, index juno.Index) ([]byte, error) {
	r, err := b.Ledger.Receipt(ctx, index)
	if err != nil {
		return nil, err
	}
	return juno.FormatReceipt(r)
}

func storeOn(t *testing.T, disk vfs.FS) objects.Store {
	s, err := objects.Open("store", disk)
	must(t, err)
	return s
}

func (b *realBooks) archiveTo(to objects.Store) {
	_, err := archive.Update(b.t.Context(), &archive.Options{Ledger: b, ID: b.id, To: to})
	must(b.t, err)
}

func (b *realBooks) datasetTo(to objects.Store, entries uint64) *dataset.Manifest {
	key, err := b.Directory().NodeKey()
	must(b.t, err)
	m, err := dataset.Update(b.t.Context(), dataset.Options{
		Ledger: b, ID: b.id, To: to, Key: &key, EntriesPerFile: entries,
	})
	must(b.t, err)
	return m
}
