package metamorphic

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
)

// object is the body of a typed write, or a part of it.
type object = map[string]any

// typedWrite is a write on its own HTTP route, with its effect on the model.
type typedWrite struct {
	path  string
	body  object
	apply func(*model) bool
}

// funds is a balance as the gateway shows it.
type funds struct {
	Account, Currency, Balance, Available string
	Version                               int
}

func (f funds) String() string {
	return fmt.Sprintf("%s|%s|%d|%d|%d", f.Account, f.Currency, hundredths(f.Balance),
		hundredths(f.Available), f.Version)
}

// typedOutcome is the response to a typed write, or a line of the feed.
type typedOutcome struct {
	Code     string
	Index    uint64
	Replayed bool
	Balances []funds
	Warnings []string
}

// conditional sends writes with conditions between two balances.
type conditional struct {
	*world
	keys [2]balanceKey
	// versions are not in the model, because the versions after a script depend on its grouping.
	// They are read once, and counted from there.
	versions map[balanceKey]int
}

// checkConditions sends a payment, a hold, a capture and a refund with conditions. Each is refused
// if one condition misses the model's value by the least amount, and applies if all meet it
// exactly. Then all are sent again, when their conditions no longer hold.
func (w *world) checkConditions() {
	pair := w.refundablePair()
	writes := typedWrites(pair, 1+w.rand.IntN(total(pair)))
	c := conditional{w, [2]balanceKey{pair[0].balanceKey, pair[1].balanceKey}, map[balanceKey]int{}}
	for _, key := range c.keys {
		c.versions[key] = c.readFunds(key).Version
	}
	firsts := make([]typedOutcome, len(writes))
	for i, write := range writes {
		firsts[i] = c.send(write)
	}
	if !w.isCluster() { // in a cluster, a restart would take longer than all these writes
		oneOf(w.rand, restart, loseState)(w, w.nodes[0])
		w.observe(w.nodes[0], 1, []string{"SELECT count(*) FROM accounts_history"})
	}
	for i, write := range writes {
		again := must(c.post(write))
		if !again.Replayed || again.Index != firsts[i].Index {
			conditions.failf("%v\nhas the outcome %+v, and then %+v", write.body, firsts[i], again)
		}
		c.compareFunds("a retry", firsts[i].Balances, again)
	}
	if !w.shortened {
		first, line := oneOf(w.rand, firsts...), typedOutcome{}
		path := fmt.Sprintf("/v1/entries/%d?balances=1", first.Index)
		check(json.Unmarshal(w.request(operator, http.MethodGet, path, nil), &line))
		c.compareFunds("the feed", first.Balances, line)
		delivered := w.deliverBalances(firsts[0].Index)
		for _, first := range firsts {
			c.compareFunds("juno feed --balances", first.Balances, delivered[first.Index])
		}
	}
	for _, key := range c.keys {
		if got, want := c.readFunds(key), c.fundsIn(w.model, key); got.String() != want.String() {
			conditions.failf("/v1/balances has %s, want %s", got, want)
		}
	}
	w.checkModel()
}

// deliverBalances returns the lines that juno feed --balances sends to a webhook, by log index.
func (w *world) deliverBalances(from uint64) map[uint64]typedOutcome {
	lines := map[uint64]typedOutcome{}
	hook := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		for d := json.NewDecoder(r.Body); ; {
			var line typedOutcome
			if d.Decode(&line) != nil {
				return
			}
			lines[line.Index] = line
		}
	}))
	defer hook.Close()
	token := w.newPath("token")
	check(os.WriteFile(token, []byte(callerSecret), 0o600))
	w.juno("feed", w.gateway(operator).URL(), "--token", token, "--to", hook.URL, "--balances",
		"--cursor", w.newPath("cursor"), "--from", fmt.Sprint(from), "--once")
	return lines
}

// refundablePair returns a debit and a credit that the operator can pay twice, and pay back.
func (w *world) refundablePair() []posting {
	d := w.sideDraw(w.rules)
	d.client = operator
	for {
		pair, m := d.pair(d.currency()), *w.model
		// Rules version 8 refuses positive bounds on the stored balance of an asset.
		if pair[0].account == till || pair[1].account == till {
			continue
		}
		paysOnce := m.try(d.payment("", pair))
		paysTwice := paysOnce && m.try(d.payment("", pair))
		if paysTwice && m.try(d.payment("", swapped(pair))) {
			return pair
		}
	}
}

// typedWrites pays a pair of postings, holds and captures it, and refunds a part of the payment.
func typedWrites(pair []posting, refunded int) []typedWrite {
	amount, currency := decimal(total(pair)), pair[0].currency
	postings := []object{
		{"account": pair[0].account, "debit": amount, "currency": currency},
		{"account": pair[1].account, "credit": amount, "currency": currency},
	}
	paid, held := entryName{operator, "paid"}, entryName{operator, "held"}
	place := func(m *model) bool {
		m.holds[held] = hold{postings: pair, state: "pending", holder: operator}
		return true
	}
	capture := func(m *model) bool {
		return m.capture(held, entryName{operator, "captured"}, portion{}, false)
	}
	refund := object{
		"reference": "refunded", "entry": "paid", "amount": decimal(refunded), "currency": currency,
	}
	pay := journalEntry(paid, "", pair, "").apply
	return []typedWrite{
		{"/v1/journal", object{"reference": "paid", "postings": postings}, pay},
		{"/v1/pending", object{"reference": "held", "postings": postings}, place},
		{"/v1/pending/captures", object{"reference": "captured", "entry": "held"}, capture},
		{"/v1/journal/refunds", refund, refunding(paid, resized(pair, refunded))},
	}
}

// refunding returns the effect of the operator's refund of a part of an entry.
func refunding(of entryName, part []posting) func(*model) bool {
	return func(m *model) bool {
		_, ok := m.reverse(operator, of, portion{postings: part})
		return ok
	}
}

// send sends a write with a condition that fails, and then with conditions that hold. Those stay in
// the write's body.
func (c conditional) send(write typedWrite) typedOutcome {
	after, key := *c.model, oneOf(c.rand, c.keys[:]...)
	after.try(command{apply: write.apply})
	left := c.fundsIn(&after, key)
	holding := object{
		"account": key.account, "currency": key.currency, "version": c.versions[key],
		"balance_min": left.Balance, "balance_max": left.Balance, "available_min": left.Available,
	}
	missed := object{
		"version":       c.versions[key] + 1,
		"balance_min":   decimal(hundredths(left.Balance) + 1),
		"balance_max":   decimal(hundredths(left.Balance) - 1),
		"available_min": decimal(hundredths(left.Available) + 1),
	}
	// Rules version 8 refuses balance_max for a parent, which the account of a client may be.
	if slices.Contains(clients, key.account) {
		delete(holding, "balance_max")
		delete(missed, "balance_max")
	}
	field, failing := oneOf(c.rand, slices.Sorted(maps.Keys(missed))...), maps.Clone(holding)
	failing[field] = missed[field]
	code := "E-REQUIRE"
	if field == "version" {
		code = "E-CONFLICT"
	}
	write.body["expect"] = []object{failing}
	if got, err := c.post(write); err == nil || got.Code != code || got.Balances != nil {
		conditions.failf("%v\nhas the outcome %+v, want %s", write.body, got, code)
	}
	write.body["expect"] = []object{holding}
	got, err := c.post(write)
	if err != nil || got.Replayed {
		conditions.failf("%v\nhas the outcome %+v, want it applied", write.body, got)
	}
	var want []funds
	for _, key := range c.keys {
		if after.balances[key] != c.model.balances[key] {
			c.versions[key]++
		}
		want = append(want, c.fundsIn(&after, key))
	}
	*c.model = after
	c.compareFunds(write.path, want, got)
	return got
}

func (c conditional) post(write typedWrite) (o typedOutcome, _ error) {
	text, err := c.write(operator, write.path+"?balances=1", write.body)
	check(json.Unmarshal(text, &o))
	return o, err
}

func (c conditional) fundsIn(m *model, key balanceKey) funds {
	reserved, _ := sides(m.pending(), key)
	balance := m.balances[key]
	return funds{
		key.account, key.currency, decimal(balance), decimal(balance - reserved), c.versions[key],
	}
}

func (c conditional) readFunds(key balanceKey) funds {
	var page struct{ Balances []funds }
	path := "/v1/balances?account=" + key.account
	check(json.Unmarshal(c.request(operator, http.MethodGet, path, nil), &page))
	for _, f := range page.Balances {
		if f.Account == key.account && f.Currency == key.currency {
			return f
		}
	}
	return c.fundsIn(newModel(), key)
}

// compareFunds requires the balances that an entry has left. They may be missing, with a warning,
// if the log may have dropped that entry.
func (c conditional) compareFunds(name string, want []funds, got typedOutcome) {
	if c.shortened && (want == nil || got.Balances == nil && got.Warnings != nil) {
		return
	}
	rows := func(all []funds) observation {
		var texts []string
		for _, f := range all {
			texts = append(texts, f.String())
		}
		return observation{"balances=1": normalize(texts)}
	}
	conditions.compare("the model", rows(want), fmt.Sprint(name, got.Warnings), rows(got.Balances))
}
