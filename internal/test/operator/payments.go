package operator

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"juno"
	"juno/internal/node"
	"juno/internal/serve/backend"
)

func payment(reference string) string {
	return fmt.Sprintf(`Post ref %q debit "cash" 1 USD, credit "shop" 1 USD`, reference)
}

func (l *life) submit(texts ...string) error {
	var b backend.Backend
	if l.topology == Embedded {
		b = backend.NewLocal(l.nodes[0].Ledger)
	} else {
		k, err := backend.Connect(l.Context(), backend.Options{Err: io.Discard}, l.home, "bank")
		l.check(err)
		defer k.Close()
		b = k
	}
	signer, err := b.Signer("bank")
	l.check(err)
	ctx, cancel := context.WithTimeout(l.Context(), time.Minute)
	defer cancel()
	outcomes, err := signer.SubmitEach(ctx, texts, oneOf(l.Rand, juno.Single, juno.Batch), nil)
	for _, o := range outcomes {
		if o.Err != nil || o.Result.Status != juno.StatusOK {
			return fmt.Errorf("not applied: %+v: %w", o, cmp.Or(o.Err, err))
		}
	}
	return err
}

func (l *life) pay() {
	l.Helper()
	var texts []string
	for range oneOf(l.Rand, 1, 1, 3) {
		l.paid = append(l.paid, l.newName("p"))
		texts = append(texts, payment(l.paid[len(l.paid)-1]))
	}
	l.check(l.submit(texts...))
}

// fill passes a checkpoint.
func (l *life) fill() {
	const other = `Post debit "cash" 1 USD, credit "z" 1 USD`
	l.check(l.submit(slices.Repeat([]string{other}, checkpointEvery)...))
	l.settle()
}

// age goes on until every node has dropped more entries.
func (l *life) age() {
	const roundsMax = 20
	dropped := juno.Index(0)
	for _, n := range l.nodes {
		dropped = max(dropped, n.Dropped())
	}
	keeps := func(n *instance) bool { return n.Dropped() <= dropped }
	for round := 0; slices.ContainsFunc(l.nodes, keeps); round++ {
		if round == roundsMax {
			l.Fatal("a log does not shrink")
		}
		l.fill()
		l.fill()
		l.archive()
		<-time.After(time.Duration(round) * time.Second) // a peer's transfer holds entries back
	}
}

func (l *life) column(in *node.Ledger, query string) (all []string) {
	l.Helper()
	rows, err := in.Query(l.Context(), juno.Query{Text: query})
	l.check(err)
	defer rows.Close()
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		all = append(all, row[0].Text)
	}
	l.check(rows.Err())
	return all
}

// payments returns the references of the model's payments in a ledger, in order.
func (l *life) payments(in *node.Ledger) []string {
	l.Helper()
	return l.column(in, `SELECT reference FROM entry_references WHERE reference LIKE 'p%'
		ORDER BY log_index`)
}

// wantPayments requires each payment once, in order, and no other.
func (l *life) wantPayments(in *node.Ledger, want []string) {
	l.Helper()
	got := l.payments(in)
	balance := l.column(in, `SELECT CAST(coalesce(sum(balance), 0) AS TEXT) FROM accounts
		WHERE name = 'shop'`)
	if !slices.Equal(got, want) || balance[0] != fmt.Sprint(len(want)) {
		l.Fatalf("%s has %v and the balance %s, want %v", in.Directory().Path, got, balance, want)
	}
}

func (l *life) wantCopy(path string, want []string) {
	l.Helper()
	reader, err := node.OpenReader(path, node.Options{})
	l.check(err)
	defer reader.Close()
	l.wantPayments(reader, want)
}
