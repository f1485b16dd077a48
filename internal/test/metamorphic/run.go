package metamorphic

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/internal/sys/launch"
)

// inWorld calls f with a world that has no ledger yet, and removes the world's files afterwards.
func inWorld(ctx context.Context, c config, f func(*world)) *failure {
	ctx, cancel := context.WithTimeout(ctx, 3*launch.Timeout) // only a run that hangs gets there
	defer cancel()
	w := &world{config: c, ctx: ctx, model: newModel()}
	failed := catch(func() {
		w.temp = must(os.MkdirTemp("", "juno-"))
		check(w.disconnect())
		f(w)
	})
	err := w.close()
	if failed == nil && err != nil {
		failed = &failure{works, err.Error()}
	}
	if failed != nil {
		failed.detail += "\nconfiguration: " + c.String()
	}
	return failed
}

// run executes a script, and compares every verdict with the model.
func (w *world) run(s script) {
	for _, st := range s {
		w.rand = rand.New(rand.NewPCG(st.seed, 0))
		if failed := catch(func() { w.step(st) }); failed != nil {
			failed.failf("%s\nin the step: %s", failed.detail, st)
		}
	}
	w.passTime()
}

func (w *world) step(st step) {
	if st.event != nil {
		if w.events {
			w.happen(st.event)
			w.checkRefusals(st.rules)
		}
		return
	}
	w.passTime()
	if st.undo && w.events && w.rules >= juno.RulesAtomic {
		w.checkUndo(st.rules)
	}
	verdicts := st.predict(w.model)
	w.noteLosable(st, verdicts)
	kill := st.kill && w.events
	// Only the clock of an embedded ledger in this process can stand still before a deadline.
	pause := w.model.hasImminent() && w.events && !w.isCluster() && !kill && !st.held
	if pause {
		w.paused.Store(time.Now().UnixMilli())
	}
	switch {
	case st.upgrade:
		w.upgrade()
	case st.statement != nil:
		w.importStatement(st)
	case st.setup && w.nodes == nil:
		must(runProgram(w, st.client, textsOf(st.commands)))
	case st.setup:
		check(w.submit(st.client, textsOf(st.commands), juno.Batch))
	case st.held:
		w.sendHeld(st, verdicts)
	case kill:
		w.sendAndKill(st, verdicts)
		w.checkRefusals(st.rules)
		w.checkModel()
	default:
		w.send(w.front, st, verdicts)
	}
	if !pause {
		w.passTime()
	}
	if w.events && w.rand.IntN(3) == 0 {
		w.checkModel()
	}
}

// passTime waits until the ledger has ended the pending entry whose deadline is imminent, if any.
func (w *world) passTime() {
	if !w.model.hasImminent() {
		return
	}
	w.paused.Store(0)
	w.model.passTime()
	w.lost = nil
	imminent := fmt.Sprintf("SELECT 1 FROM pending_entries WHERE state = 'pending' "+
		"AND expires_at < '%s'", w.now()+juno.Millis(time.Minute.Milliseconds()))
	await("a deadline", func() bool { return len(w.ask(imminent)) == 0 })
}

// awaitRealDeadline waits until an imminent deadline has passed for other processes, whose clocks
// do not stand still.
func (w *world) awaitRealDeadline() {
	if w.model.hasImminent() {
		deadline := w.now().Time().Add(time.Second)
		await("the deadline", func() bool { return time.Now().After(deadline) })
	}
}

// ask returns the rows of a query on the newest state. A world without nodes is a directory that
// only its shell opens.
func (w *world) ask(text string) []string {
	if w.nodes == nil {
		return must(runProgram(w, operator, []string{text}))[0]
	}
	w.catchUp()
	rows, _, err := w.query(w.running()[0], juno.Query{Text: text})
	return must(rows, err)
}

// checkModel compares every running node with the model.
func (w *world) checkModel() {
	w.catchUp()
	want := w.model.observe()
	for _, n := range w.running() {
		got := observation{}
		for text := range want {
			rows, _, err := w.query(n, juno.Query{Text: text})
			got[text] = must(rows, err)
		}
		sameResults.compare("the model", want, n.path, got)
		w.checkGuest(n)
	}
}

// send sends the commands of a step in the configured grouping. If one is refused, an atomic
// grouping must apply none; they are then sent alone, so that every grouping has the same outcome.
func (w *world) send(f *front, st step, verdicts []bool) {
	commands := slices.Clone(st.commands)
	for i, c := range commands {
		commands[i].text = w.withSecrets(c.text)
	}
	if statements := w.together(f, commands); statements != nil {
		applies := !slices.Contains(verdicts, false)
		w.expect(f, st.client, statements, applies)
		if applies {
			return
		}
	}
	for i, c := range commands {
		w.expect(f, st.client, []string{w.statement(f, c)}, verdicts[i])
	}
}

func (w *world) statement(f *front, c command) string {
	if f.sql && c.row != "" && !w.hasOldRules() {
		return insertTransfers + c.row
	}
	return f.call + c.text
}

// together returns the statements that apply commands atomically, or nil if they go alone.
func (w *world) together(f *front, commands []command) []string {
	var statements, rows []string
	for _, c := range commands {
		statements, rows = append(statements, w.statement(f, c)), append(rows, c.row)
	}
	switch {
	case commands[0].alone || w.grouping == alone || w.rules < juno.RulesJournal:
		return nil
	case w.grouping == inGroup:
		return []string{f.call + groupText(commands)}
	// Under old rules, only the Go clients send several command texts together.
	case w.hasOldRules() && (f != &goFront || w.rules < juno.RulesAtomic):
		return nil
	case w.grouping == transaction:
		queries := w.transactionQueries()
		begin := "BEGIN ISOLATION LEVEL " +
			oneOf(w.rand, "READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE")
		return slices.Concat([]string{begin}, statements, queries, []string{"COMMIT"}, queries)
	case !f.sql:
		return statements
	case !slices.Contains(rows, ""):
		return []string{insertTransfers + strings.Join(rows, ", ")}
	}
	return nil
}

// expect sends statements, and compares their verdict with the model's. Any queries among them come
// twice: inside a transaction, and again after its commit.
func (w *world) expect(f *front, client string, statements []string, applies bool) {
	results, err := f.run(w, client, statements)
	sent := strings.Join(statements, "\n")
	if err != nil && !errors.Is(err, errRefused) {
		works.failf("%s\n%v", sent, err)
	}
	if applies != (err == nil) {
		sameResults.failf("%s\nthe model applies it: %t; the ledger: %v", sent, applies, err)
	}
	if !applies {
		return
	}
	queries := slices.DeleteFunc(statements, func(s string) bool { return !isQuery(s) })
	for i, text := range queries[:len(queries)/2] {
		ownWrites.compare("after COMMIT", observation{text: results[len(queries)/2+i]},
			"the transaction", observation{text: results[i]})
	}
}

// writeStatement returns the arguments that read a bank statement with a text.
func (w *world) writeStatement(text string) []string {
	path := filepath.Join(w.temp, "statement.csv")
	check(os.WriteFile(path, []byte(text), 0o600))
	return []string{path, "--account", checking, "--as", operator}
}

// importStatement imports a download that overlaps all earlier ones. The file has reversed signs
// and names no currency. The first import gets --negate and --currency, and the later ones take
// both options from the stored reading.
func (w *world) importStatement(st step) {
	if first := st.statement[0]; st.byHand {
		w.bookByHand("row of "+first.date, first)
		w.bookByHand("cheque "+first.date, datedAmount{first.date, -chequeAmount})
	}
	text, balance := "date,description,amount\n", 0
	for _, row := range w.model.imported {
		balance += row.amount
		text += fmt.Sprintf("%s,row of %[1]s,%s\n", row.date, decimal(-row.amount))
	}
	args := append([]string{"import", w.target()}, w.writeStatement(text)...)
	// A world without nodes runs the last release, which stores no reading.
	if len(w.model.imported) == len(st.statement) || w.nodes == nil {
		args = append(args, "--currency", "USD", "--negate")
	}
	if st.byHand {
		plan := w.newPath("plan")
		w.juno(append(args, "--plan", plan)...)
		args = append(args, "--decisions", plan)
	}
	w.juno(args...)
	date := st.statement[len(st.statement)-1].date
	if st.byHand {
		for _, amount := range []int{balance - chequeAmount, balance} {
			text := fmt.Sprintf("Assert %q %s on %s cleared", checking, money(amount, "USD"), date)
			w.send(w.front, step{client: operator, commands: []command{{text: text}}},
				[]bool{amount == balance})
		}
	}
	if !st.correct {
		return
	}
	found := w.ask(fmt.Sprintf("SELECT reference FROM journal WHERE memo = 'row of %s'", date))
	if len(found) != 1 {
		sameResults.failf("the row of %s has the entries %q, want one", date, found)
	}
	reverse := fmt.Sprintf("%sReverse %q", w.front.call, found[0])
	if st.asserts { // a shortened log keeps the date of a reversal only with its reference
		reverse += fmt.Sprintf(` ref "reversal of %s"`, date)
	}
	w.expect(w.front, operator, []string{reverse}, true)
}

// bookByHand posts a payment of the checking account.
func (w *world) bookByHand(reference string, p datedAmount) {
	debit, credit := checking, suspense
	if p.amount < 0 {
		debit, credit, p.amount = credit, debit, -p.amount
	}
	text := fmt.Sprintf("Post ref %q date %s debit %q %s, credit %q %[4]s", reference, p.date,
		debit, money(p.amount, "USD"), credit)
	w.expect(w.front, operator, []string{w.front.call + text}, true)
}

func (w *world) upgrade() {
	if w.rules < juno.RulesVersion() {
		w.checkOldRules()
		w.administer("upgrade", w.target())
		w.rules = juno.RulesVersion()
	}
}

// administer runs a subcommand that needs a running cluster, or a stopped embedded ledger.
func (w *world) administer(args ...string) {
	if w.isCluster() || w.nodes == nil {
		w.juno(args...)
		return
	}
	w.whileStopped(w.nodes[0], func() { w.juno(args...) })
}
