package metamorphic

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/datadir"
	"juno/internal/node"
)

// output is what a read has produced. Its methods are the checks in the table reads.
type output struct {
	w               *world
	source, written string // the arguments DIR and NEW
	text            []byte // the standard output
}

func shows(parts ...string) func(output) { return func(o output) { o.contains(parts...) } }

func (o output) contains(parts ...string) {
	for _, part := range parts {
		if !bytes.Contains(o.text, []byte(part)) {
			outputs.failf("%q is not in\n%s", part, o.text)
		}
	}
}

func (o output) isSilent() {
	if len(o.text) > 0 {
		outputs.failf("without input it prints\n%s", o.text)
	}
}

func (o output) explainsOpen() {
	if o.w.rules < juno.RulesJournal {
		o.contains("refused")
		return
	}
	o.contains("applied", "acct/x")
}

func (o output) ledger() string { return must(datadir.Open(o.source)).Genesis.ID().String() }

func (o output) head() juno.Head {
	reader := must(node.OpenReader(o.source, node.Options{}))
	defer reader.Close()
	return reader.Head()
}

func (o output) namesLedger() { o.contains(o.ledger()) }

func (o output) showsHead() { o.contains(o.ledger(), o.head().Hash.String()) }

// listsEntries requires a line for each entry from the first listed one to the head. The log of an
// imported state may be empty.
func (o output) listsEntries() {
	last := 0
	for line := range strings.Lines(string(o.text)) {
		index := must(strconv.Atoi(strings.Fields(line)[0]))
		if last > 0 && index != last+1 {
			outputs.failf("entry %d follows entry %d", index, last)
		}
		last = index
	}
	if head := o.head().Index; juno.Index(last) < head && (last > 0 || !o.w.shortened) {
		outputs.failf("the list ends with entry %d, and the ledger with %d", last, head)
	}
}

func (o output) listsSnapshots() {
	for _, path := range must(fs.Glob(os.DirFS(o.source), "snapshots/*.manifest")) {
		o.contains(strings.TrimSuffix(filepath.Base(path), ".manifest"))
	}
}

func (o output) listsKeys() {
	dir := must(datadir.Open(o.source))
	for _, name := range must(dir.ClientNames()) {
		o.contains(name, must(dir.ClientPublic(name)).ID().String())
	}
}

func (o output) verifies() { o.w.juno("verify", o.written, "--ledger", o.ledger()) }

func (o output) verifiesAgainstSource() {
	o.w.juno("verify", o.written, "--ledger", o.ledger(), "--against", o.source)
}

func (o output) provesEntry() {
	check(os.WriteFile(o.written, o.text, 0o600))
	o.w.juno("verify", o.written, "--ledger", o.ledger(), "--any-result")
	if got, want := must(juno.ParseReceipt(o.text)).Entry.Index, juno.Index(3); got != want {
		outputs.failf("the receipt is of entry %d, want %d", got, want)
	}
}

func (o output) provesBalances() {
	check(os.WriteFile(o.written, o.text, 0o600))
	o.verifies()
	var rows []string
	for _, row := range must(juno.ParseQueryReceipt(o.text)).Rows {
		rows = append(rows, row[0].Plain()+"|"+row[1].Plain()+"|"+row[2].Plain())
	}
	o.compareBalances(rows)
}

func (o output) hasBalances() {
	o.compareBalances(must(o.w.shellProcess([]string{balancesQuery}, o.written))[0])
}

func (o output) listsBalances() {
	records := must(csv.NewReader(bytes.NewReader(must(os.ReadFile(o.written)))).ReadAll())
	var rows []string
	for _, record := range records[1:] {
		name, currency, balance := record[0], record[1], record[2]
		if balance != "" && hundredths(balance) != 0 && !strings.HasPrefix(name, "sys:") {
			rows = append(rows, fmt.Sprintf("%s|%s|%d", name, currency, hundredths(balance)))
		}
	}
	o.compareBalances(rows)
}

// addsBalances checks a comparison with the first entry, at which no account has a balance.
func (o output) addsBalances() {
	var rows []string
	for _, record := range must(csv.NewReader(bytes.NewReader(o.text)).ReadAll())[1:] {
		rows = append(rows, strings.TrimPrefix(strings.Join(record, "|"), "+|"))
	}
	o.compareBalances(rows)
}

// importsAgain imports a journal into a new ledger. The issuance account gets another name, because
// no entry can post to it.
func (o output) importsAgain() {
	const renamed = "issuance"
	journal := fmt.Appendf(nil, "alias sys:issuance = %s\n%s", renamed,
		must(os.ReadFile(o.written)))
	check(os.WriteFile(o.written, journal, 0o600))
	books := o.w.newPath("imported")
	o.w.juno("init", books)
	o.w.juno("import", books, o.written, "--create")
	rows := must(o.w.shellProcess([]string{balancesQuery}, books))[0]
	o.compareBalances(
		slices.DeleteFunc(rows, func(row string) bool { return strings.HasPrefix(row, renamed) }))
}

func (o output) compareBalances(rows []string) {
	outputs.compare("the model", observation{balancesQuery: o.w.model.observe()[balancesQuery]},
		"the output", observation{balancesQuery: normalize(rows)})
}
