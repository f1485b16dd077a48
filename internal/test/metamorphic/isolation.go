package metamorphic

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	txn "juno/internal/write/transaction"
)

// interleavings is how many pairs of transactions a run interleaves.
const interleavings = 6

// probe is a query about a name. None shows a position, so it is the same before and after COMMIT.
type probe struct {
	text string
	// oneKey says that two commands that change its result have written the same key.
	oneKey bool
}

var (
	accountProbes = []probe{
		{"SELECT balance, available, pending_credits FROM accounts WHERE name = '%s' " +
			"AND currency = 'USD'", true},
		{"SELECT status, floor, ceiling, tags FROM accounts WHERE name = '%s'", false},
		{"SELECT reference, state, amount FROM pending_postings WHERE account = '%s'", false},
	}
	referenceProbes = []probe{
		{"SELECT state, amount, captured FROM pending_entries WHERE reference = '%s'", true},
		{"SELECT tags, refunded FROM journal WHERE reference = '%s'", false},
		{"SELECT source, amount FROM transfers WHERE reference = '%s'", false},
		{"SELECT e.tags, p.amount FROM pending_entries e JOIN pending_postings p " +
			"USING (reference) WHERE e.reference = '%s'", false},
	}
	rowProbes = []probe{{"SELECT note FROM orders.items WHERE key = '%s'", true}}

	word      = regexp.MustCompile(`\w[\w:]*(` + secret + `)?`)
	drawnText = regexp.MustCompile(`^t\d`)
	readsLog  = regexp.MustCompile(`FROM (journal|transfers) `)
	orderKey  = regexp.MustCompile(`^(bank|ann)\d$`)
)

// probes returns the queries about the names in a command.
func (d *draw) probes(c command) (all []probe) {
	names := word.FindAllString(c.text, -1)
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		var kinds []probe
		switch _, isAccount := d.m.accounts[name]; {
		case isAccount:
			kinds = accountProbes
		case drawnText.MatchString(name):
			kinds = referenceProbes
		case orderKey.MatchString(name) && d.client != limited:
			kinds = rowProbes
		}
		for _, p := range kinds {
			all = append(all, probe{fmt.Sprintf(p.text, name), p.oneKey})
		}
	}
	return all
}

// applying draws a command that applies, if possible one that mentions a name.
func (w *world) applying(d *draw, name string) command {
	trial := w.session(d.client, new(txn.Coordinator))
	trial.begin(txn.ReadCommitted)
	for attempt := 0; ; attempt++ {
		c, applies := d.forTransaction()
		if applies && (attempt > 20 || strings.Contains(c.text, name)) &&
			errorOf(trial.call(c)).State == "" {
			return c
		}
	}
}

// reading is a transaction that has read a probe, and made one write.
type reading struct {
	*session
	probe
	level  txn.Isolation
	server *txn.Coordinator
	seen   []string
	write  command
	// locks says that it has FOR UPDATE, and writesProbe that its write changes the probe's result.
	locks, writesProbe bool
}

// interleave commits a command of another server while a transaction is open: before its COMMIT,
// or between the check of that COMMIT and its command.
func (w *world) interleave(d *draw) {
	rival := oneOf(d.Rand, operator, operator, clients[1], limited)
	d.client = rival
	other := w.applying(d, "")
	d.client = oneOf(d.Rand, rival, rival, operator, limited)
	probes := slices.DeleteFunc(d.probes(other), func(p probe) bool {
		return w.shortened && readsLog.MatchString(p.text) // which a node may refuse
	})
	if len(probes) == 0 {
		return
	}
	t := w.beginReading(d, w.likelyChanged(d, rival, other, probes))
	outside := w.session(t.client, new(txn.Coordinator))
	waited, changed := false, false
	disturb := func() {
		// On the same server the command waits for a lock, and otherwise it applies.
		if t.locks && t.oneKey && len(t.seen) > 0 {
			waited = errorOf(w.session(rival, t.server).call(other)).State == "55P03"
		}
		if waited || !t.locks || !t.oneKey || len(t.seen) == 0 {
			check(w.session(rival, new(txn.Coordinator)).call(other))
		}
		d.m.try(other)
		changed = !slices.Equal(t.seen, must(outside.rows(t.text)))
	}
	t.beforeSubmit = disturb
	if d.oneIn(3) {
		t.beforeSubmit = nil
		disturb()
	}
	_, err := t.Commit(w.ctx)
	if problem := t.checkCommit(errorOf(err), changed, waited || rival == limited); problem != "" {
		isolated.failf("%s\n%s at %s, FOR UPDATE %t> %s\n%s\n%s> %s\nCOMMIT: %v", problem, t.client,
			t.level, t.locks, t.text, t.write.text, rival, other.text, err)
	}
	if err == nil {
		d.m.try(t.write)
	}
}

// likelyChanged returns one of some probes, mostly one whose result a command would change.
func (w *world) likelyChanged(d *draw, client string, c command, probes []probe) probe {
	server := new(txn.Coordinator)
	before, after := w.session(client, server), w.session(client, server)
	after.begin(txn.ReadCommitted)
	check(after.call(c))
	for {
		p := oneOf(d.Rand, probes...)
		if d.oneIn(8) || !slices.Equal(must(before.rows(p.text)), must(after.rows(p.text))) {
			return p
		}
	}
}

func (w *world) beginReading(d *draw, p probe) *reading {
	t := &reading{probe: p, server: new(txn.Coordinator)}
	t.session = w.session(d.client, t.server)
	t.level = oneOf(d.Rand, txn.ReadCommitted, txn.RepeatableRead, txn.Serializable)
	t.locks = t.level == txn.ReadCommitted
	t.begin(t.level)
	text := p.text
	if t.locks {
		text += " FOR UPDATE"
	}
	t.seen = must(t.rows(text))
	if t.locks && len(t.seen) > 0 {
		second := w.session(d.client, t.server)
		_, err := second.rows(text + " NOWAIT")
		if errorOf(err).State != "55P03" || len(must(second.rows(text+" SKIP LOCKED"))) > 0 {
			isolated.failf("two sessions have locked %s", text)
		}
	}
	t.write = w.applying(d, strings.Split(p.text, "'")[1])
	check(t.call(t.write))
	t.writesProbe = t.level == txn.RepeatableRead && !slices.Equal(t.seen, must(t.rows(p.text)))
	return t
}

// checkCommit returns what is wrong with the outcome of COMMIT, or "". changed is true if the other
// command has changed the result of the probe, and waited if it has waited for the lock.
func (t *reading) checkCommit(e txn.Error, changed, waited bool) string {
	checksReads := t.level != txn.RepeatableRead
	switch {
	case changed && t.locks && t.oneKey && len(t.seen) > 0 && !waited:
		return "a write has not waited for a lock"
	case e.State == "" && changed && checksReads:
		return "it has committed although its read has changed"
	case e.State == "" && changed && t.writesProbe && t.oneKey:
		return "it has committed a lost update"
	case e.State == "40001" && e.Refusal == nil && !changed && checksReads &&
		!strings.Contains(t.write.text, "Observe"):
		return "it has a conflict although its read is the same"
	}
	return ""
}
