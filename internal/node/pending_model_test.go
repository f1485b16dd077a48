package node

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/cluster"
	"juno/internal/recovery/takeover"
	"juno/internal/test/testenv"
)

// holdModel is pending entries in whole dollars, written from the manual. It shares no code with
// the ledger, and computes the pending sums from the open entries.
type holdModel struct {
	now     juno.Millis
	balance map[string]int
	status  map[string]string // "" is open
	entries map[string]modelHold
	sales   map[string]modelHold // captures that can be refunded
}

type modelHold struct {
	from, to, holder, state string
	amount, captured        int
	expires                 juno.Millis
	scheduled               bool
}

var (
	modelAccounts = []string{"a", "b", "c"}
	modelFloors   = map[string]int{"a": 0, "b": -20, "c": 10}
	modelCeilings = map[string]int{"a": 1000, "b": 70, "c": 90}
)

func (m *holdModel) clone() *holdModel {
	return &holdModel{
		m.now, maps.Clone(m.balance), maps.Clone(m.status), maps.Clone(m.entries),
		maps.Clone(m.sales),
	}
}

func (m *holdModel) pending(account string) (debits, credits int) {
	for _, h := range m.entries {
		if h.state == "pending" && h.from == account {
			debits += h.amount
		} else if h.state == "pending" && h.to == account {
			credits += h.amount
		}
	}
	return debits, credits
}

func (m *holdModel) statusAllows(from, to string) bool {
	return m.status[from] == "" && (m.status[to] == "" || m.status[to] == "blocked")
}

// allows reports whether n can be paid or reserved. The account "" is the issuer.
func (m *holdModel) allows(from, to string, n int) bool {
	debits, _ := m.pending(from)
	_, credits := m.pending(to)
	return m.statusAllows(from, to) &&
		(from == "" || m.balance[from]-debits-n >= modelFloors[from]) &&
		(to == "" || m.balance[to]+credits+n <= modelCeilings[to])
}

func (m *holdModel) move(from, to string, n int) {
	m.balance[from], m.balance[to] = m.balance[from]-n, m.balance[to]+n
}

func (m *holdModel) pay(from, to string, n int) bool {
	ok := m.allows(from, to, n)
	m.move(from, to, n) // the caller discards the model after a refusal
	return ok
}

// settle changes an open entry, if the client is its holder.
func (m *holdModel) settle(reference, client string, change func(*modelHold) bool) bool {
	h := m.entries[reference]
	ok := h.state == "pending" && h.holder == client && change(&h)
	m.entries[reference] = h
	return ok
}

// pass lets time pass.
func (m *holdModel) pass(d juno.Millis) {
	m.now += d
	for reference, h := range m.entries { // order: a capture depends on no other
		if h.state != "pending" || h.expires > m.now {
			continue
		}
		h.state = "expired"
		if h.scheduled && m.statusAllows(h.from, h.to) {
			m.move(h.from, h.to, h.amount)
			m.sales[reference] = h
			h.state, h.captured, h.amount = "captured", h.captured+h.amount, 0
		}
		m.entries[reference] = h
	}
}

// modelCommand is a text, and what it does to the model; false stands for a refusal.
type modelCommand struct {
	text  string
	apply func(*holdModel) bool
}

// modelDraw draws the commands of one client.
type modelDraw struct {
	*rand.Rand
	m      *holdModel
	client string
	fresh  func() string
}

func oneOf[T any](r *rand.Rand, all []T) T { return all[r.IntN(len(all))] }

func (d modelDraw) parties() (from, to string, n int) {
	order := d.Perm(len(modelAccounts))
	return modelAccounts[order[0]], modelAccounts[order[1]], 1 + d.IntN(45)
}

// known draws one of the newest references.
func (d modelDraw) known(of map[string]modelHold) string {
	all := append([]string{"none"}, slices.Sorted(maps.Keys(of))...)
	return oneOf(d.Rand, all[max(0, len(all)-4):])
}

func (d modelDraw) payment() modelCommand {
	from, to, n := d.parties()
	format := oneOf(d.Rand, []string{
		`Post debit "%s" %[3]d USD, credit "%[2]s" %[3]d USD`, "transfer(%s->%s, %d USD)",
		`(transfer! "%s" "%s" "USD" %d)`, `(deposit! "%[2]s" (withdraw! "%[1]s" "USD" %[3]d))`,
		`Post run (transfer! "%s" "%s" "USD" %d)`, "AdjustAccount %[2]s %[3]d USD",
		"AdjustAccount %[1]s -%[3]d USD",
	})
	text := fmt.Sprintf(format, from, to, n)
	if strings.HasPrefix(text, "AdjustAccount") && strings.Contains(text, "-") {
		to = ""
	} else if strings.HasPrefix(text, "AdjustAccount") {
		from = ""
	}
	return modelCommand{text, func(m *holdModel) bool { return m.pay(from, to, n) }}
}

func (d modelDraw) place() modelCommand {
	h, reference := modelHold{state: "pending"}, d.fresh()
	h.from, h.to, h.amount = d.parties()
	h.holder = oneOf(d.Rand, []string{"alice", "bob"})
	seconds := 1 + d.IntN(40)
	h.scheduled = d.IntN(2) == 0
	text := fmt.Sprintf(`Post ref %q pending for %d seconds holder %q`, reference, seconds,
		h.holder)
	if h.scheduled {
		text += " then capture"
	}
	text += fmt.Sprintf(` debit %q %d USD, credit %q %[2]d USD`, h.from, h.amount, h.to)
	return modelCommand{text, func(m *holdModel) bool {
		ok := m.allows(h.from, h.to, h.amount)
		h.expires = m.now + juno.Millis(1000*seconds)
		m.entries[reference] = h
		return ok
	}}
}

func (d modelDraw) capture() modelCommand {
	of, reference := d.known(d.m.entries), d.fresh()
	n, keep := d.IntN(25), d.IntN(2) == 0
	text := fmt.Sprintf(`Capture %q of "alice" ref %q`, of, reference)
	if n > 0 {
		text += fmt.Sprintf(" amount %d USD", n) + map[bool]string{true: " keep"}[keep]
	}
	return modelCommand{text, func(m *holdModel) bool {
		return m.settle(of, d.client, func(h *modelHold) bool {
			part := n
			if n == 0 {
				part = h.amount
			}
			m.move(h.from, h.to, part) // whatever the funds and the limits are
			if d.client == "alice" {
				m.sales[reference] = modelHold{from: h.from, to: h.to, amount: part}
			}
			h.amount, h.captured = h.amount-part, h.captured+part
			if !keep || h.amount == 0 {
				h.state = "captured"
			}
			return h.amount >= 0 && m.statusAllows(h.from, h.to)
		})
	}}
}

func (d modelDraw) adjust() modelCommand {
	of, n := d.known(d.m.entries), 1+d.IntN(45)
	text := fmt.Sprintf(`Adjust %q of "alice" amount %d USD`, of, n)
	return modelCommand{text, func(m *holdModel) bool {
		h, client := m.entries[of], d.client
		if n > h.amount {
			if client != "alice" || !m.allows(h.from, h.to, n-h.amount) {
				return false
			}
			client = h.holder // the payer needs no holder for this
		}
		return m.settle(of, client, func(h *modelHold) bool { h.amount = n; return true })
	}}
}

func (d modelDraw) void() modelCommand {
	of := d.known(d.m.entries)
	return modelCommand{fmt.Sprintf(`Void %q of "alice"`, of), func(m *holdModel) bool {
		client := d.client
		if client == "alice" { // an operator
			client = m.entries[of].holder
		}
		return m.settle(of, client, func(h *modelHold) bool { h.state = "voided"; return true })
	}}
}

func (d modelDraw) refund() modelCommand {
	of, n := d.known(d.m.sales), 1+d.IntN(15)
	return modelCommand{fmt.Sprintf(`Reverse %q amount %d USD`, of, n), func(m *holdModel) bool {
		sale := m.sales[of]
		sale.amount -= n
		m.sales[of] = sale
		return sale.amount >= 0 && m.pay(sale.to, sale.from, n)
	}}
}

func (d modelDraw) setStatus() modelCommand {
	account, _, _ := d.parties()
	status := oneOf(d.Rand, strings.Fields("open open open open blocked frozen closed"))
	text := fmt.Sprintf(`SetAccount %q status %s`, account, status)
	return modelCommand{text, func(m *holdModel) bool {
		debits, credits := m.pending(account)
		m.status[account] = strings.TrimPrefix(status, "open")
		return status != "closed" || m.balance[account] == 0 && debits+credits == 0
	}}
}

func (d modelDraw) command() modelCommand {
	kinds := []func() modelCommand{d.capture, d.capture, d.adjust, d.void}
	if d.client == "alice" {
		kinds = append(kinds, d.place, d.place, d.place, d.payment, d.payment, d.refund,
			d.setStatus)
	}
	return oneOf(d.Rand, kinds)()
}

// tables returns what modelTables must show.
func (m *holdModel) tables() (rows string) {
	for _, account := range modelAccounts {
		debits, credits := m.pending(account)
		balance := m.balance[account]
		rows += fmt.Sprintln(account, balance, debits, credits, balance-debits)
		if balance-debits < modelFloors[account] || balance+credits > modelCeilings[account] {
			rows += "passes a limit\n"
		}
	}
	for _, reference := range slices.Sorted(maps.Keys(m.entries)) {
		h := m.entries[reference]
		pending, released := h.amount, 0
		if h.state != "pending" {
			pending, released = 0, h.amount
		}
		rows += fmt.Sprintln(reference, h.state, pending, h.captured, released)
	}
	return rows
}

var modelTables = []string{
	`SELECT name, CAST(balance AS INTEGER), CAST(pending_debits AS INTEGER),
		CAST(pending_credits AS INTEGER), CAST(available AS INTEGER)
		FROM accounts WHERE name IN ('a', 'b', 'c') ORDER BY name`,
	`SELECT reference, state, CAST(amount AS INTEGER), CAST(captured AS INTEGER),
		CAST(released AS INTEGER) FROM pending_entries ORDER BY reference`,
}

// modelRun is a ledger beside its model.
type modelRun struct {
	t          *testing.T
	l          *Ledger
	rand       *rand.Rand
	path       string
	clock      testClock
	m          *holdModel
	references int
}

// send sends some commands alone or as an atomic batch.
func (r *modelRun) send() {
	t := r.t
	d := modelDraw{r.rand, r.m, oneOf(r.rand, []string{"alice", "alice", "bob"}), nil}
	d.fresh = func() string { r.references++; return fmt.Sprintf("r%03d", r.references) }
	after, applies, mode := r.m.clone(), true, juno.Single
	var texts []string
	for range oneOf(r.rand, []int{1, 1, 1, 3}) {
		c := d.command()
		if texts = append(texts, c.text); len(texts) > 1 {
			mode = juno.Atomic
		}
		applies = applies && c.apply(after)
	}
	outcomes := submitTexts(t, r.l, d.client, mode, texts...)
	if outcomes[0].Result.Status == juno.StatusOK != applies {
		t.Fatalf("%s sends %q: %+v; the model applies it: %t", d.client, texts, outcomes, applies)
	}
	if applies {
		r.m = after
	}
}

// reopen restarts the ledger, or restores it from an export, while time passes.
func (r *modelRun) reopen() {
	t := r.t
	export := ""
	if r.rand.IntN(2) == 0 {
		export = filepath.Join(t.TempDir(), "export")
		if _, err := r.l.Export(t.Context(), export, false); err != nil {
			t.Fatal(err)
		}
	}
	if err := r.l.Close(); err != nil {
		t.Fatal(err)
	}
	if export != "" {
		to := filepath.Join(t.TempDir(), "restored")
		if _, err := Import(t.Context(), export, to, ImportOptions{Keys: r.path}); err != nil {
			t.Fatal(err)
		}
		l, err := OpenFor(takeover.Promote, to, Options{Clock: r.clock.now})
		if err != nil || l.Close() != nil {
			t.Fatal("resume the import:", err)
		}
		r.path = to
	}
	r.m.pass(5000)
	r.clock.set(r.m.now)
	r.l = openAt(t, r.path, r.clock.now)
}

func (r *modelRun) wait() {
	t := r.t
	r.m.pass(juno.Millis(1000 * (1 + r.rand.IntN(20))))
	r.clock.set(r.m.now)
	err := r.l.Watch(t.Context(), func(s *cluster.Status) bool {
		return !r.l.dueBy(r.m.now) && s.Applied == s.Last
	})
	if err != nil {
		t.Fatal(err)
	}
}

// TestPendingEntriesAgainstAModel mixes pending entries with every other way to move money, with
// time, restarts and restores. The model passes no limit, captures without looking at funds, and
// ends an entry once, so a ledger that agrees with it does too.
func TestPendingEntriesAgainstAModel(t *testing.T) {
	testenv.Slow(t)
	for seed := range testenv.Size[uint64](t, 2, 8) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			r := newModelRun(t, seed)
			for step := 1; step <= 300; step++ {
				r.send()
				if step%80 == 0 {
					r.reopen()
				} else if step%20 == 0 {
					r.wait()
				}
				got := query(t, r.l, modelTables[0]) + query(t, r.l, modelTables[1])
				if want := r.m.tables(); got != want {
					t.Fatalf("step %d:\n%s\nwant\n%s", step, got, want)
				}
			}
			for _, state := range []string{"captured", "voided", "expired"} {
				if !strings.Contains(r.m.tables(), state) {
					t.Errorf("no entry was %s", state)
				}
			}
			findings, err := r.l.Verify(t.Context(), 0, 0, nil)
			failed := func(f juno.Finding) bool { return !f.OK }
			if err != nil || slices.ContainsFunc(findings, failed) {
				t.Errorf("%+v, %v", findings, err)
			}
		})
	}
}

func newModelRun(t *testing.T, seed uint64) *modelRun {
	r := &modelRun{
		t: t, rand: rand.New(rand.NewPCG(seed, 0)), path: newLedger(t, false, "alice", "bob"),
		m: &holdModel{
			now: 1000 * day, balance: map[string]int{"a": 60, "b": 20, "c": 50},
			status: map[string]string{}, entries: map[string]modelHold{},
			sales: map[string]modelHold{},
		},
	}
	r.clock.set(r.m.now)
	r.l = openAt(t, r.path, r.clock.now)
	must(t, r.l, "alice", "CreateCurrency USD 2")
	for _, a := range modelAccounts {
		must(t, r.l, "alice",
			fmt.Sprintf(`Open %q floor %d USD ceiling %d USD`, a, modelFloors[a], modelCeilings[a]),
			fmt.Sprintf("AdjustAccount %s %d USD", a, r.m.balance[a]))
	}
	return r
}
