package metamorphic

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"juno"
)

// read is a call of a subcommand that must not write. In its arguments DIR is the directory, NEW an
// unused path and STATEMENT a bank statement with its flags.
type read struct {
	args []string
	// mayFail says that it needs keys, history or accounts that the directory can lack.
	mayFail bool
}

var reads = []read{
	{strings.Fields("status DIR"), false},
	{strings.Fields("genesis DIR"), false},
	{strings.Fields("log DIR"), false},
	{strings.Fields("verify DIR"), false},
	{strings.Fields("backup DIR NEW"), false},
	{strings.Fields("snapshot list DIR"), false},
	{strings.Fields("snapshot export DIR NEW"), false},
	{strings.Fields("export DIR --table accounts NEW"), false},
	{strings.Fields("key show DIR"), false},
	{strings.Fields("hopper repl DIR"), false},
	{strings.Fields("export DIR --format ledger NEW"), true},
	{strings.Fields("dataset DIR --to NEW"), true},
	{strings.Fields("receipt DIR 3"), true},
	{strings.Fields("audit DIR --from 2024-01-01 --to 2024-12-31 -o NEW"), true},
	{strings.Fields("import DIR STATEMENT --dry-run"), true},
	{strings.Fields("reconcile DIR STATEMENT"), true},
	{[]string{"receipt", "DIR", "--query", balancesQuery}, true},
	{[]string{"shell", "DIR", "--as", operator, "-c", `EXPLAIN CALL Open "x"`}, true},
	{[]string{"shell", "DIR", "--as", operator, "-c", rolledBack}, true},
}

const rolledBack = `BEGIN; CALL Open "x"; ROLLBACK;`

func readStopped(w *world, n *node) {
	w.certify()
	w.whileStopped(n, func() { w.read(n.path, false) })
}

// read queries a directory that no node has open, and runs another subcommand that only reads. An
// imminent deadline passes first: the queries must show its effect, except on a marked copy.
func (w *world) read(path string, marked bool) {
	m := *w.model
	if m.hasImminent() {
		deadline := w.now().Time().Add(time.Second)
		await("the deadline", func() bool { return time.Now().After(deadline) })
	}
	if !marked {
		m.passTime()
	}
	log := logDigests(path)
	want, got := m.observe(), observation{}
	queries := slices.Sorted(maps.Keys(want))
	for i, rows := range must(w.shellProcess(queries, path)) {
		got[queries[i]] = rows
	}
	readOnly.compare("the log before", log, "the log after a query", logDigests(path))
	sameResults.compare("the model", want, "the shell", got)
	complete := !w.isCluster() && !w.shortened && w.rules >= juno.RulesJournal &&
		m.accounts[checking].owner != ""
	r := oneOf(w.rand, reads...)
	if w.rules < juno.RulesJournal && slices.Contains(r.args, rolledBack) {
		return // those rules have no transactions, so the statement is a write
	}
	_, err := w.execute(w.program, w.arguments(r, path)...)
	if complete || !r.mayFail {
		check(err)
	}
	readOnly.compare("the log before", log, fmt.Sprint("the log after ", r.args), logDigests(path))
}

func (w *world) arguments(r read, dir string) (all []string) {
	for _, arg := range r.args {
		switch arg {
		case "DIR":
			all = append(all, dir)
		case "NEW":
			all = append(all, w.newPath("output"))
		case "STATEMENT":
			sum := 1
			for _, row := range w.model.imported { // reversals are dated after the statement
				sum += row.amount
			}
			balance := decimal(sum)
			all = append(all, w.writeStatement(
				"date,description,amount,balance\n2025-12-31,interest,0.01,"+balance+"\n")...)
		default:
			all = append(all, arg)
		}
	}
	return all
}

func logDigests(dir string) observation {
	var files []string
	for _, file := range must(os.ReadDir(filepath.Join(dir, "log"))) {
		content := must(os.ReadFile(filepath.Join(dir, "log", file.Name())))
		files = append(files, fmt.Sprintf("%s %x", file.Name(), sha256.Sum256(content)))
	}
	return observation{dir: files}
}
