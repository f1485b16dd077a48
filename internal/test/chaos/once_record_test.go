//go:build linux

package chaos

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"sync"

	"juno"
	"juno/cluster"
	"juno/internal/node"
)

// errorsShown keeps the report of a broken round readable.
const errorsShown = 10

// event is something that a round counts.
type event string

const (
	gatewayKilled   event = "gateway killed"
	nodeKilled      event = "node killed"
	leaderKilled    event = "leader killed"
	quorumLost      event = "quorum lost"
	keyReplayed     event = "key replayed"
	keyRaced        event = "key raced"
	refusalReplayed event = "refusal replayed"
	clientPaid      event = "Go client paid"
	committed       event = "commit"
	commitFound     event = "commit found by reference"
	rolledBack      event = "rollback"
	partlyUndone    event = "rollback to savepoint"
	dropped         event = "connection dropped"
	refusedInBlock  event = "transaction refused"
	readBack        event = "read after write"
	conflict        event = "40001"
	invoicePaid     event = "SERIALIZABLE commit"
	invoiceUnpaid   event = "invoice given up"
	gaveUp          event = "timeout"
)

// lostWrite is, by protocol, a write whose connection broke while its caller was still waiting.
var lostWrite = [protocols]event{
	"keyed write lost", "HTTP write lost", "INSERT lost", "COMMIT lost",
}

// required are the events without which a round has not tested what it claims to.
var required = append([]event{
	gatewayKilled, leaderKilled, quorumLost, keyReplayed, keyRaced, refusalReplayed, clientPaid,
	committed, rolledBack, partlyUndone, dropped, refusedInBlock, readBack, conflict, invoicePaid,
}, lostWrite[:]...)

type events map[event]int

func (c events) String() string {
	var all []string
	for _, e := range slices.Sorted(maps.Keys(c)) {
		all = append(all, fmt.Sprintf("%s %d", e, c[e]))
	}
	return strings.Join(all, ", ")
}

// answer is what an application learns from a write.
type answer int

const (
	failed  answer = iota // refused, or an error that promises that nothing was written
	applied               // acknowledged
	unknown
)

// order is a transfer with an amount that no other order has. It may be sent several times.
type order struct {
	what, source, target string
	amount               int

	// The fields below are under record.mu.
	least, most int          // times that the ledger may have it
	once        bool         // it may be there at most once, whatever the answers were
	entries     []juno.Index // that acknowledgements have named
	with        *order       // is in the same transaction; nil: none
}

func (o *order) text() string {
	return fmt.Sprintf("transfer(%s->%s, %d USD)", o.source, o.target, o.amount)
}

// record is what the workers were told.
type record struct {
	mu     sync.Mutex
	orders []*order // by amount, from 1
	events events
	errs   []error
}

func newRecord() *record { return &record{events: make(events)} }

func (r *record) order(what, source, target string) *order {
	r.mu.Lock()
	defer r.mu.Unlock()
	o := &order{what: what, source: source, target: target, amount: len(r.orders) + 1}
	r.orders = append(r.orders, o)
	return o
}

// told notes the final answer to one call, and its entry if the answer names it.
func (r *record) told(o *order, a answer, entry juno.Index) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if a != failed {
		o.most++
	}
	if a == applied {
		if o.least++; entry != 0 {
			o.entries = append(o.entries, entry)
		}
	}
}

func (r *record) acknowledged(o *order) int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return o.least
}

func (r *record) count(e event) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.events[e]++
}

func (r *record) fail(format string, args ...any) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.errs = append(r.errs, fmt.Errorf(format, args...))
}

// missing names the required events that have not happened, unless the round has failed anyway.
func (r *record) missing() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	none := slices.DeleteFunc(slices.Clone(required), func(e event) bool { return r.events[e] > 0 })
	if len(none) > 0 && r.errs == nil {
		return fmt.Errorf("the round is vacuous: it had no %q", none)
	}
	return nil
}

// audit verifies the directory of a stopped node, and compares it with the record.
func (r *record) audit(ctx context.Context, n *instance) (err error) {
	out, err := exec.CommandContext(ctx, n.binary, "verify", n.path).CombinedOutput()
	if err != nil {
		return fmt.Errorf("juno verify: %w\n%s", err, out)
	}
	ledger, err := node.Open(n.path, node.Options{Transport: cluster.NewSwitch().Connect})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, ledger.Close()) }()
	transfers, errTransfers := selectAll(ctx, ledger,
		"SELECT source, target, amount, log_index FROM transfers")
	balances, err := selectAll(ctx, ledger, "SELECT name, balance FROM accounts WHERE balance <> 0")
	if err = errors.Join(err, errTransfers); err != nil {
		return err
	}
	var errs []error
	paid, want := make(map[*order][]juno.Index), make(map[string]int)
	for _, row := range transfers {
		source, target := row[0].Text, row[1].Text
		amount, _ := strconv.Atoi(row[2].Text)
		o := r.orders[min(max(amount, 1), len(r.orders))-1]
		if o.amount != amount || o.source != source || o.target != target {
			errs = append(errs, fmt.Errorf("nobody has ordered %v", row))
		}
		paid[o] = append(paid[o], juno.Index(row[3].Integer))
		want[source] -= amount
		want[target] += amount
	}
	for _, o := range r.orders {
		if err := o.check(paid); err != nil {
			errs = append(errs, fmt.Errorf("%s, %s, is in entries %v: %w", o.text(), o.what,
				paid[o], err))
		}
	}
	got := make(map[string]int)
	for _, row := range balances {
		got[row[0].Text], _ = strconv.Atoi(row[1].Text)
	}
	maps.DeleteFunc(want, func(_ string, balance int) bool { return balance == 0 })
	if !maps.Equal(got, want) {
		errs = append(errs, fmt.Errorf("the balances are %v, the transfers sum to %v", got, want))
	}
	return errors.Join(errs[:min(len(errs), errorsShown)]...)
}

// check compares the entries that paid an order with what its callers were told.
func (o *order) check(paid map[*order][]juno.Index) error {
	entries := slices.Clone(paid[o])
	switch n := len(entries); {
	case o.once && n > 1:
		return errors.New("paid more than once")
	case n < o.least || n > o.most:
		return fmt.Errorf("%d calls were acknowledged, and %d unknown", o.least, o.most-o.least)
	case o.with != nil && !slices.Equal(entries, paid[o.with]):
		return fmt.Errorf("the rest of its transaction is in %v", paid[o.with])
	}
	for _, told := range o.entries {
		i := slices.Index(entries, told)
		if i < 0 {
			return fmt.Errorf("entry %d was acknowledged falsely, or to two calls", told)
		}
		entries = slices.Delete(entries, i, i+1)
	}
	return nil
}

func selectAll(ctx context.Context, ledger *node.Ledger, text string) ([][]juno.Value, error) {
	rows, err := ledger.Query(ctx, juno.Query{Text: text})
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	var all [][]juno.Value
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		all = append(all, slices.Clone(row))
	}
	return all, rows.Err()
}
