package metamorphic

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/internal/write/typed"
)

// step is one of: commands of a client, an import, the upgrade, or an event.
type step struct {
	client   string
	commands []command
	// setup says that later steps need this one, so that minimizing keeps it.
	setup bool
	// kill has a real process execute the commands, and kills it when they are acknowledged.
	kill bool
	// held makes the ledger hold deadlines during the commands. The deadline of the first command's
	// pending entry passes before the second command is sent.
	held bool
	// undo has the ledger refuse an atomic batch before the commands.
	undo bool

	// byHand books the first new row of a statement beforehand, and a cheque that never clears.
	byHand bool
	// asserts says that the imports of the script may assert cleared balances.
	asserts bool
	// statement has the new rows of a bank statement, and correct reverses the last by hand.
	statement []datedAmount
	correct   bool

	upgrade bool
	event   *event
	// rules is the newest rules version whose commands the script may use here.
	rules uint8
	// seed decides the details of the step, so that they stay when other steps are removed.
	seed uint64
}

// script is what a run does.
type script []step

// vocabulary limits a script to the commands of a rules version: first until the upgrade, and last
// after it.
type vocabulary struct{ first, last uint8 }

// drawScript returns the setup, and about n further steps.
func drawScript(r *rand.Rand, v vocabulary, n int) (s script) {
	d := &draw{Rand: r, m: newModel()}
	add := func(steps ...step) {
		for _, st := range steps {
			st.seed, st.rules = d.Uint64(), d.rules
			st.predict(d.m)
			s = append(s, st)
		}
	}
	learn := func(rules uint8) {
		for d.rules < rules {
			d.rules++
			add(setup(d.rules)...)
		}
	}
	learn(v.first)
	upgradeAt := d.IntN(n / 2)
	for i := range n {
		if i == upgradeAt && v.first < v.last {
			add(step{upgrade: true, setup: true})
			learn(v.last)
		}
		// Events are likelier while a deadline is near, since that is a short time.
		if d.oneIn(10) || d.m.hasImminent() && !d.oneIn(4) {
			add(step{event: &events[weighted(d, events, func(e event) int { return e.weight })]})
		}
		d.m.passTime()
		if d.rules >= typed.RulesMin && d.oneIn(30) {
			add(d.importStep())
		}
		if d.rules >= juno.RulesHold && d.oneIn(40) {
			add(d.heldStep())
			d.m.passTime()
		}
		add(d.commandStep(s))
	}
	return s
}

// weighted returns the index of a random element.
func weighted[T any](d *draw, all []T, weight func(T) int) int {
	sums, sum := make([]int, len(all)), 0
	for i, element := range all {
		sum += weight(element)
		sums[i] = sum
	}
	i, _ := slices.BinarySearch(sums, 1+d.IntN(sum))
	return i
}

// commandStep draws a retry of an earlier command, or new commands of one client.
func (d *draw) commandStep(earlier script) step {
	if st := oneOf(d.Rand, earlier...); len(st.commands) > 0 && d.oneIn(6) {
		c, m := oneOf(d.Rand, st.commands...), *d.m
		c.alone, c.row = true, ""
		m.try(c)
		if c.repeatable && !m.undecided {
			return step{client: st.client, commands: []command{c}}
		}
	}
	d.client = oneOf(d.Rand, operator, operator, clients[1], clients[1], limited)
	st := step{client: d.client, kill: d.oneIn(60), undo: d.oneIn(24)}
	before, rows := *d.m, d.rules >= juno.RulesJournal && d.oneIn(10)
	defer func() { *d.m = before }()
	for n := oneOf(d.Rand, 1, 2, 3, 5); len(st.commands) < n; {
		c, m := d.command(rows), *d.m
		if c.text == "" || c.alone && len(st.commands) > 0 {
			continue
		}
		m.try(c)
		if m.undecided {
			continue
		}
		*d.m, st.commands = m, append(st.commands, c)
		if c.alone {
			break
		}
	}
	return st
}

// command draws any command that the client can send, or one that can be a row of an INSERT.
func (d *draw) command(row bool) command {
	if row {
		return d.postRow()
	}
	return generators[weighted(d, generators, func(g generator) int {
		if g.rules > d.rules || g.operatorOnly && d.client != operator {
			return 0
		}
		return g.weight
	})].draw(d)
}

// chequeAmount differs from the amount of every row of a statement.
const chequeAmount = 7

func (d *draw) importStep() step {
	st := step{correct: d.oneIn(2), asserts: d.rules >= juno.RulesHold}
	for i := range 1 + d.IntN(3) {
		n := len(d.m.imported) + i
		date := time.Date(2025, 1, 1+n, 0, 0, 0, 0, time.UTC).Format(time.DateOnly)
		st.statement = append(st.statement,
			datedAmount{date, oneOf(d.Rand, 1, -1) * (100*(n+1) + d.IntN(100))})
	}
	st.byHand = st.asserts && (len(st.statement) > 1 || !st.correct)
	return st
}

// predict applies a step to a model, and returns whether each of its commands applies.
func (st *step) predict(m *model) (verdicts []bool) {
	if st.event != nil {
		return nil
	}
	m.passTime()
	for _, c := range st.commands {
		verdicts = append(verdicts, m.try(c))
	}
	if st.byHand {
		m.move([]posting{
			{balanceKey{checking, "USD"}, chequeAmount},
			{balanceKey{suspense, "USD"}, -chequeAmount},
		}, "")
	}
	for i, row := range st.statement {
		m.imported = append(slices.Clip(m.imported), row)
		if !st.correct || i < len(st.statement)-1 {
			m.move([]posting{
				{balanceKey{checking, "USD"}, -row.amount},
				{balanceKey{suspense, "USD"}, row.amount},
			}, "")
		}
	}
	return verdicts
}

// decided reports whether the model knows the verdict of every command.
func (s script) decided() bool {
	m := newModel()
	for _, st := range s {
		st.predict(m)
	}
	return !m.undecided
}

// String returns the step as lines of a failure's report.
func (st step) String() string {
	switch {
	case st.upgrade:
		return "upgrade"
	case st.event != nil:
		return "event: " + st.event.name
	case st.statement != nil:
		return fmt.Sprintf("import %v; reverse the last row: %t", st.statement, st.correct)
	}
	text := st.client + "> " + strings.Join(textsOf(st.commands), "\n  and ")
	if st.undo {
		text += "\n  after a refused atomic batch"
	}
	if st.held {
		text += "\n  while deadlines are held"
	}
	if st.kill {
		text += "\nevent: kill"
	}
	return text
}

// String returns the steps, without the commands of the setup.
func (s script) String() string {
	var b strings.Builder
	for _, st := range s {
		if !st.setup || st.upgrade {
			fmt.Fprintln(&b, st)
		}
	}
	return b.String()
}

func textsOf(commands []command) (texts []string) {
	for _, c := range commands {
		texts = append(texts, c.text)
	}
	return texts
}
