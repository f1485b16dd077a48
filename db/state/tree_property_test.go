package state

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

// treeModel says which commands the controls of trees refuse. It keeps no sums, and walks no
// ancestors: for each account with a control, it adds up all accounts and all pending entries. It
// has whole dollars, and every account has "floor none".
type treeModel struct {
	accounts map[string]modelAccount
	pending  map[string]modelPayment
}

type modelAccount struct {
	asset    bool
	status   string
	balance  int // credits less debits
	min, max *int
}

type modelPayment struct {
	from, to  string
	amount    int
	scheduled bool
}

// treeNames has parents without accounts, and names that only begin alike.
var treeNames = strings.Fields("a a:b a:b:c a:b:c:d a:b:e a:bb a:x:y ab z z:1 z:2")

func under(root, name string) bool { return strings.HasPrefix(name+":", root+":") }

func (m treeModel) clone() treeModel {
	return treeModel{maps.Clone(m.accounts), maps.Clone(m.pending)}
}

// lets reports whether an account exists, and no status keeps it from paying or receiving.
func (m treeModel) lets(name string, pays bool) bool {
	for root, a := range m.accounts {
		if under(root, name) && a.status != "open" && (pays || a.status != "blocked") {
			return false
		}
	}
	_, exists := m.accounts[name]
	return exists
}

// span returns the lowest and the highest total of a tree that its pending entries allow, as
// credits less debits.
func (m treeModel) span(root string, in func(root, name string) bool) (low, high int) {
	for name, a := range m.accounts {
		if in(root, name) {
			low, high = low+a.balance, high+a.balance
		}
	}
	for _, p := range m.pending {
		if in(root, p.from) {
			low -= p.amount
		}
		if in(root, p.to) {
			high += p.amount
		}
	}
	return low, high
}

// stored returns the bounds of an account as credits less debits.
func (a modelAccount) stored() (lowest, highest *int) {
	negated := func(n *int) *int {
		if n == nil {
			return nil
		}
		return new(-*n)
	}
	if a.asset {
		return negated(a.max), negated(a.min)
	}
	return a.min, a.max
}

// within reports whether no total has moved beyond a bound since an earlier model. A forced payment
// may go below the bounds of its payer's trees, and a pending one may stay within a tree.
func (m treeModel) within(before treeModel, p modelPayment, forced, pending bool) bool {
	for root, a := range m.accounts {
		lowest, highest := a.stored()
		low, high := m.span(root, under)
		wasLow, wasHigh := before.span(root, under)
		own, _ := m.span(root, func(a, b string) bool { return a == b })
		lifted := forced && under(root, p.from)
		switch {
		case root == p.from && !lifted && lowest != nil && *lowest < 0 && own < *lowest:
			return false
		case pending && under(root, p.from) && under(root, p.to):
		case lowest != nil && !lifted && low < *lowest && low < wasLow,
			highest != nil && high > *highest && high > wasHigh:
			return false
		}
	}
	return true
}

func (m treeModel) move(p modelPayment) {
	for name, change := range map[string]int{p.from: -p.amount, p.to: p.amount} {
		if a, exists := m.accounts[name]; exists {
			a.balance += change
			m.accounts[name] = a
		}
	}
}

// pay makes a payment, and reports whether it is allowed. An empty name stands for the issuer.
func (m treeModel) pay(p modelPayment, forced bool) bool {
	before := m.clone()
	m.move(p)
	return (p.from == "" || m.lets(p.from, !forced)) && m.lets(p.to, false) &&
		m.within(before, p, forced, false)
}

// treeDraw draws commands, and applies them to a model.
type treeDraw struct {
	*rand.Rand
	treeModel
	references int
	// posted has the payments that can be reversed, by reference.
	posted map[string]modelPayment
}

func drawOne[T any](d *treeDraw, all ...T) T { return all[d.IntN(len(all))] }

// statement returns a statement, and whether the model allows it.
func (d *treeDraw) statement() (text string, allowed bool) {
	names := d.Perm(len(treeNames))
	p := modelPayment{from: treeNames[names[0]], to: treeNames[names[1]], amount: 1 + d.IntN(9)}
	d.references++
	ref := fmt.Sprint("r", d.references)
	postings := fmt.Sprintf("debit %q %d USD, credit %q %[2]d USD", p.from, p.amount, p.to)
	switch n := d.IntN(20); {
	case n < 4:
		return d.configure(p.from)
	case n < 7:
		d.posted[ref] = p
		return fmt.Sprintf("Post ref %q %s", ref, postings), d.pay(p, false)
	case n < 8:
		return "Post force " + postings, d.pay(p, true)
	case n < 10:
		return fmt.Sprintf("Do %q", fmt.Sprintf(drawOne(d, "transfer(%s->%s, %d USD)",
			`(transfer! %q %q "USD" %d)`), p.from, p.to, p.amount)), d.pay(p, false)
	case n < 11:
		p.from = ""
		return fmt.Sprintf(`Do "AdjustAccount %s %d USD"`, p.to, p.amount), d.pay(p, false)
	case n < 12 && len(d.posted) > 0:
		ref = drawOne(d, slices.Sorted(maps.Keys(d.posted))...)
		p = d.posted[ref]
		p.from, p.to = p.to, p.from
		delete(d.posted, ref)
		return fmt.Sprintf("Reverse %q", ref), d.pay(p, false)
	case n < 16 || len(d.pending) == 0:
		before, how := d.clone(), drawOne(d, "", "for 60 seconds then capture")
		p.scheduled = how != ""
		d.pending[ref] = p
		return fmt.Sprintf("Post ref %q pending %s %s", ref, how, postings),
			d.lets(p.from, true) && d.lets(p.to, false) && d.within(before, p, false, true)
	}
	return d.settle(drawOne(d, slices.Sorted(maps.Keys(d.pending))...))
}

// settle returns a statement about a pending entry.
func (d *treeDraw) settle(ref string) (text string, allowed bool) {
	before, p := d.clone(), d.pending[ref]
	open := d.lets(p.from, true) && d.lets(p.to, false)
	delete(d.pending, ref)
	switch d.IntN(3) {
	case 0:
		return fmt.Sprintf("Void %q", ref), true
	case 1:
		p.amount += 1 + d.IntN(5)
		d.pending[ref] = p
		return fmt.Sprintf("Adjust %q amount %d USD", ref, p.amount),
			open && d.within(before, p, false, true)
	}
	p.amount = 1 + d.IntN(p.amount)
	d.move(p)
	return fmt.Sprintf("Capture %q amount %d USD", ref, p.amount), open
}

// configure returns a statement that opens an account, or changes its controls.
func (d *treeDraw) configure(name string) (text string, allowed bool) {
	a, exists := d.accounts[name]
	defer func() { d.accounts[name] = a }()
	text, allowed = fmt.Sprintf("SetAccount %q", name), true
	if !exists {
		a = modelAccount{asset: d.IntN(2) == 0, status: "open"}
		kind := map[bool]string{true: "asset", false: "liability"}[a.asset]
		text = fmt.Sprintf("Open %q kind %s floor none", name, kind)
		for root, above := range d.accounts {
			allowed = allowed && !(under(root, name) && above.status == "closed")
		}
	} else if a.status != "open" || d.IntN(4) == 0 {
		if a.status == "open" {
			a.status = drawOne(d, "frozen", "blocked", "closed")
		} else {
			a.status = "open"
		}
		for member, b := range d.accounts {
			low, high := d.span(member, func(a, b string) bool { return a == b })
			empty := b.balance == 0 && low == 0 && high == 0
			allowed = allowed && (a.status != "closed" || !under(name, member) || empty)
		}
		return text + " status " + a.status, allowed
	}
	a.min, a.max, text = nil, nil, text+" min none max none"
	if d.IntN(2) == 0 {
		a.min = new(d.IntN(15) - 12)
		text += fmt.Sprintf(" min %d USD", *a.min)
	}
	if d.IntN(2) == 0 {
		a.max = new(d.IntN(15) + 2)
		text += fmt.Sprintf(" max %d USD", *a.max)
	}
	return text, allowed
}

// endScheduled makes the scheduled payments, in the order in which the ledger ends them.
func (d *treeDraw) endScheduled(t *testing.T, l *ledger) {
	l.waited += 60_000
	for ended := l.step(); len(ended) > 0; ended = l.step() {
		ref := ended[0].Target.Reference
		p := d.pending[ref]
		delete(d.pending, ref)
		paid := d.lets(p.from, true) && d.lets(p.to, false)
		if got := ended[0].Verb.String() == "Capture"; got != paid || !p.scheduled {
			t.Fatalf("%s was captured: %t, want %t", ref, got, paid)
		}
		if paid {
			d.move(p)
		}
	}
}

// TestTreesAgreeWithAModel: no sequence of commands moves money in a frozen tree, or takes a total
// beyond its bounds, and no other command is refused.
func TestTreesAgreeWithAModel(t *testing.T) {
	codes := make(map[juno.Code]int)
	for seed := range uint64(testenv.Size(t, 6, 200)) {
		l := books(t, juno.RulesControls)
		d := &treeDraw{Rand: rand.New(rand.NewPCG(seed, 8)), posted: map[string]modelPayment{}}
		d.treeModel = treeModel{map[string]modelAccount{}, map[string]modelPayment{}}
		for step := range 200 {
			before, posted, allowed := d.clone(), maps.Clone(d.posted), true
			texts := make([]string, drawOne(d, 1, 1, 1, 2, 3))
			for i := range texts {
				ok := false
				if step < 8 {
					texts[i], ok = d.configure(drawOne(d, treeNames...))
				} else {
					texts[i], ok = d.statement()
				}
				allowed = allowed && ok
			}
			text := "Group { " + strings.Join(texts, "; ") + " }"
			result := l.send("ops", text)
			if codes[result.Code]++; (result.Status == juno.StatusOK) != allowed {
				t.Fatalf("seed %d: %s\n got %+v, the model allows it: %t", seed, text, result,
					allowed)
			}
			if !allowed {
				d.treeModel, d.posted = before, posted
			}
			if step%25 == 24 {
				d.endScheduled(t, l)
			}
			for name, a := range d.accounts {
				if got, want := l.balance(name, "USD"), fmt.Sprint(a.balance); got != want &&
					(got != "none" || a.balance != 0) {
					t.Fatalf("seed %d: %s: %s holds %s, want %s", seed, text, name, got, want)
				}
			}
		}
	}
	for _, code := range []juno.Code{"", juno.CodeStatus, juno.CodeFunds, juno.CodeCeiling} {
		if codes[code] < 20 {
			t.Errorf("only %d results have the code %q", codes[code], code)
		}
	}
}

// A tree that is too large to sum can still be frozen, and its bounds can be changed.
func TestLargeTree(t *testing.T) {
	l := books(t, juno.RulesControls)
	l.send("ops", `Group { Open "big" kind liability max 5 USD; Open "big:0" }`)
	l.send("ops", `Open "bank" floor none`)
	account := l.view[string(AppendAccountKey(nil, "big:0"))]
	for i := range 20_000 {
		l.view[string(AppendAccountKey(nil, fmt.Sprint("big:", i)))] = account
	}
	for _, c := range [][2]string{
		{`SetAccount "big" max 5 EUR`, "E-GAS"},
		{`SetAccount "big" max 7 USD`, ""},
		{`Post debit "bank" 8 USD, credit "big:19999" 8 USD`, "E-CEILING"},
		{`SetAccount "big" status frozen`, ""},
	} {
		command := l.sign("ops", c[0])
		if got := l.apply(juno.EntryCommand, command.Payload()); string(got.Code) != c[1] {
			t.Errorf("%s: got %+v, want %q", c[0], got, c[1])
		}
	}
}
