package metamorphic

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"juno/internal/admin/diagnosis"
)

// read is a call of a subcommand that must not write. In its arguments DIR is the directory, NEW an
// unused path and STATEMENT a bank statement with its flags.
type read struct {
	args []string
	// mayFail says that it needs keys, history or accounts that the directory can lack.
	mayFail bool
	check   func(output)
}

var reads = []read{
	{strings.Fields("status DIR"), false, output.showsHead},
	{strings.Fields("genesis DIR"), false, output.namesLedger},
	{strings.Fields("log DIR"), false, output.listsEntries},
	{strings.Fields("verify DIR --unpinned"), false, output.namesLedger},
	{strings.Fields("backup DIR NEW"), false, output.hasBalances},
	{strings.Fields("snapshot list DIR"), false, output.listsSnapshots},
	{strings.Fields("snapshot export DIR NEW"), false, output.verifies},
	{strings.Fields("export DIR --table accounts NEW"), false, output.listsBalances},
	{strings.Fields("key show DIR"), false, output.listsKeys},
	{strings.Fields("hopper repl DIR"), false, output.isSilent},
	{strings.Fields("export DIR --format ledger NEW"), true, output.importsAgain},
	{strings.Fields("dataset DIR --to NEW"), true, output.verifiesAgainstSource},
	{strings.Fields("receipt DIR 3"), true, output.provesEntry},
	{strings.Fields("audit DIR --from 2024-01-01 --to 2024-12-31 -o NEW"), true, output.verifies},
	{strings.Fields("import DIR STATEMENT --dry-run"), true, shows("interest", "0.01 USD")},
	{strings.Fields("reconcile DIR STATEMENT"), true, shows("interest", "0.01 USD")},
	{
		[]string{"diff", "DIR", "--since", "1", "--format", "csv", "--query", balancesQuery},
		true, output.addsBalances,
	},
	{[]string{"receipt", "DIR", "--query", balancesQuery}, true, output.provesBalances},
	{[]string{"shell", "DIR", "--as", operator, "-c", explained}, true, output.explainsOpen},
	{[]string{"shell", "DIR", "--as", operator, "-c", analyzed}, true, shows("actual rows=1 ")},
	{[]string{"shell", "DIR", "--as", operator, "-c", rolledBack}, true, shows("ROLLBACK")},
}

const (
	explained  = `EXPLAIN CALL Open "x"`
	analyzed   = `EXPLAIN ANALYZE SELECT count(*) FROM accounts`
	rolledBack = `BEGIN; CALL Open "x"; ROLLBACK;`
)

func readStopped(w *world, n *instance) {
	w.certify()
	w.whileStopped(n, func() { w.read(n.path, false) })
}

// read queries a directory that no node has open, and runs another subcommand that only reads. An
// imminent deadline passes first: the queries must show its effect, except on a marked copy.
func (w *world) read(path string, marked bool) {
	m := *w.model
	w.awaitRealDeadline()
	if !marked {
		m.passTime()
	}
	log := logDigests(path)
	want, got := m.observe(), observation{}
	queries := slices.Sorted(maps.Keys(want))
	args := []string{path}
	if w.isCluster() && !marked { // A stopped node cannot confirm a read.
		args = append(args, "--read", "local")
	}
	for i, rows := range must(w.shellProcess(queries, args...)) {
		got[queries[i]] = rows
	}
	readOnly.compare("the log before", log, "the log after a query", logDigests(path))
	sameResults.compare("the model", want, "the shell", got)
	w.runRead(oneOf(w.rand, reads...), path)
}

// checkReads runs subcommands on a stopped embedded ledger.
func (w *world) checkReads(all []read) {
	w.whileStopped(w.nodes[0], func() {
		for _, r := range all {
			w.runRead(r, w.home)
		}
	})
}

// runRead runs a subcommand on a directory that no node has open, and checks its output.
func (w *world) runRead(r read, path string) {
	complete := !w.isCluster() && !w.shortened && !w.hasOldRules() &&
		w.model.accounts[checking].owner != ""
	if w.hasOldRules() && slices.Contains(r.args, rolledBack) {
		return // the transaction is refused
	}
	log, written := logDigests(path), w.newPath("output")
	text, err := w.execute(w.program, w.arguments(r, path, written)...)
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && r.args[0] == "status" &&
		w.hasOldRules() && exit.ExitCode() == int(diagnosis.ExitOldRules) {
		err = nil // The status asks for the upgrade, and nothing else is wrong.
	}
	if complete || !r.mayFail {
		check(err)
	}
	readOnly.compare("the log before", log, fmt.Sprint("the log after ", r.args), logDigests(path))
	if err != nil {
		return
	}
	if failed := catch(func() { r.check(output{w, path, written, text}) }); failed != nil {
		outputs.failf("juno %q: %s", r.args, failed.detail)
	}
}

func (w *world) arguments(r read, dir, written string) (all []string) {
	for _, arg := range r.args {
		switch arg {
		case "DIR":
			all = append(all, dir)
		case "NEW":
			all = append(all, written)
		case "STATEMENT":
			sum := 1
			for _, row := range w.model.imported { // reversals are dated after the statement
				sum += row.amount
			}
			balance := decimal(sum)
			all = append(all, w.writeStatement(
				"date,description,amount,balance\n2025-12-31,interest,0.01,"+balance+"\n")...)
			// The imports have reversed signs, so Juno would ask about the signs of a new layout.
			all = append(all, "--currency", "USD", "--unmarked", "in")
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
