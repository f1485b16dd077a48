package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"unicode"

	"juno/internal/books/bookfile"
	"juno/internal/books/importer"
	"juno/internal/cli"
	"juno/internal/serve/backend"
	"juno/shell"
)

var importVerb = cli.Verb{
	Name:    "import",
	Summary: "post the entries of a table, a bank statement or a journal",
	Help: `  juno import books statement.csv --account assets:bank --create --dry-run
  juno import books statement.csv --rules bank.rules
  juno import --connect cluster journal.xlsx --create --currency USD
  juno import books statement.csv --rules bank.rules --plan plan.csv
  juno import books statement.csv --rules bank.rules --decisions plan.csv
  juno import books --undo 3f9a1c07

FILE is a table (CSV, TSV, xlsx), a bank's statement (OFX, QFX, camt, MT940, MT942, QIF), or
a journal of Ledger or hledger; - is standard input. A table is a journal (one row per posting), a
payment list (source and target), or a statement of one --account. The format, the columns and the
forms of dates and numbers are detected. If the file leaves questions open, they are asked at a
terminal. Otherwise the error lists them all, with a preview and the command that answers them.
An import of a statement stores how it read its file, so the account's later files need no flags.
Several files, or a zip archive of them, are one import; a row that two of them have counts once.

The whole file is checked against the ledger first; if any entry fails, nothing is written. It is
then applied as one atomic batch, or in several atomic parts if it is too large for one batch. Each
entry has a reference, so an import adds only the entries that are missing. It is therefore safe to
repeat an import, also after a crash, or to import an overlapping download. A statement's rows are
matched with the open items of the books. The oldest statement of an account also posts its opening
balance. Nothing is written if the bank's balance would differ from the cleared balance, or if a row
may be a duplicate; decide such a row with --plan and --decisions. The table imports lists the ids
that --undo takes. docs/reference/IMPORT.md describes columns, rules files, matching and limits, and
docs/books/RECONCILIATION.md open items and balances.
docs/develop/MIGRATION.md explains how to move an application's ledger to Juno.
`,
	Args:  "[DIR] [FILE]...",
	Setup: setupImportFile,
}

// importOptions lists the name and the help of the flags that take a value and can also be set in a
// rules file.
var importOptions = [][2]string{
	{"as", "sign as this `client`"},
	{"account", "the `account` that a bank statement belongs to"},
	{"counter-account", "the other `account` of a statement's rows (default suspense)"},
	{"fee-account", "the `account` of fees (default expenses:fees)"},
	{"conversion-account", "the `account` that balances an exchange of currencies"},
	{"currency", "the currency's `code`, where the file has none or only a symbol"},
	{"unit", "the `unit` of a table's amounts: minor, as for cents, or a factor such as 1000"},
	{"date-order", "the `order` in dates: dmy, mdy or ymd"},
	{"decimal", "the decimal `mark`: . or ,"},
	{"columns", "the `roles` of the columns: date,amount,-,-,memo or NAME=ROLE,…"},
	{"minus", "the `meaning` of a minus in a debit or credit column: reverses, ignored or out"},
	{"unmarked", "the `direction` of a statement's amounts without a sign or CR: in or out"},
	{"directions", "the `meanings` of the values of a direction column: VALUE=in,VALUE=out,…"},
	{"balance-rows", "the `action` for unconfirmed rows like a balance or a total: post or skip"},
	{"balance-label", "take the rows with a cell that matches this `pattern` for balances"},
	{"payment-label", "post rows whose text matches this `pattern`, even if they equal a balance"},
	{"skip", "leave out the rows with a cell that matches this `pattern`"},
	{"skip-undated", "leave out the rows without a date that match this `pattern`"},
	{"post-status", "post the rows with this `status`"},
	{"skip-status", "leave out the rows with this `status`"},
	{"balance", "the bank's `balance`, if the file has none; a debt is negative"},
	{"on", "the `date` of --balance (default: after the last row)"},
	{"positive-balance", "the `meaning` of a positive balance of a card or a loan: owed or credit"},
	{"prices", "set `all` prices of a journal, or none (default: new prices in open periods)"},
	{"payments", "the `rule` of a payment list: books (credit the source) or wallets (debit it)"},
	{"encoding", "the text's `encoding`, such as windows-1252, if it is not UTF-8"},
	{"sheet", "the `name` of the workbook's sheet"},
	{"bank-account", "the bank's `name` for the account to read, if the file has several"},
	{"match", "link `all` possible matches with the books, or none (default: only certain ones)"},
	{"match-days", "how many `days` a row and its entry can be apart (default 5)"},
}

// importSwitches lists the name and the help of the boolean flags of juno import that are passed to
// the importer, except for --negate and --new-reading, which juno reconcile has too.
var importSwitches = [][2]string{
	{"create", "create missing currencies and accounts"},
	{"dry-run", "check the file, print how it is parsed, and write nothing"},
	{"round-costs", "round an amount that a journal leaves out beside a cost"},
	{"skip-virtual", "leave out a journal's virtual postings in parentheses"},
	{"post-opening", "post the opening balance that follows from --balance"},
	{"recategorize", "move known rows to the accounts that the rules give now"},
	{"repost", "post rows again whose entries were reversed by hand"},
}

// importCall holds the flags of one run of juno import or juno reconcile.
type importCall struct {
	connect, rules  string
	plan, decisions string
	// given has the name and the value of each importer option on the command line.
	given [][2]string
	files []string
	// readings are the stored readings of the account, newest first, once a file has been read.
	readings []bookfile.Reading
}

// keep returns the function that validates the value of a flag, and records it in i.given.
func (i *importCall) keep(name string) func(string) error {
	return func(value string) error {
		if name == "match" && value != "all" && value != "none" {
			return errors.New("want all or none; patterns belong in --rules")
		}
		if value == bookfile.Unknown && slices.Contains(openOptions, name) {
			return errors.New("replace this flag with your answer; without the flag, the import " +
				"asks its question again")
		}
		i.given = append(i.given, [2]string{name, value})
		return new(importer.Options).Set(name, value)
	}
}

// declare declares the flags that say how a file is read and matched.
func (i *importCall) declare(set *flag.FlagSet) {
	set.StringVar(&i.connect, "connect", "", "use the cluster of this client `directory`")
	set.StringVar(&i.rules, "rules", "", "read options and patterns from this `file`; flags "+
		"take precedence")
	set.StringVar(&i.decisions, "decisions", "", "apply the verdicts in this edited plan `file`")
	for _, f := range importOptions {
		set.Func(f[0], f[1], i.keep(f[0]))
	}
	set.BoolFunc("negate", "reverse the sign of every amount", i.keep("negate"))
	set.BoolFunc("new-reading", "read the file without the options that the account's earlier "+
		"imports have stored", i.keep("new-reading"))
}

func setupImportFile(set *flag.FlagSet) cli.Action {
	var i importCall
	i.declare(set)
	for _, f := range importSwitches {
		set.BoolFunc(f[0], f[1], i.keep(f[0]))
	}
	set.StringVar(&i.plan, "plan", "", "write the verdict on each row to this CSV `file`, and "+
		"change nothing")
	undo := set.String("undo", "", "reverse the import with this `id`, instead of reading a FILE")
	return func(ctx context.Context, c cli.Console, words []string) error {
		word := "FILE"
		if *undo != "" {
			word = ""
		}
		path, file, err := i.placeFiles(words, word)
		switch {
		case err != nil:
			return err
		case *undo != "" && i.plan+i.decisions != "":
			return cli.Usagef("--undo takes neither --plan nor --decisions")
		case *undo != "":
			return i.undo(ctx, c, path, *undo)
		}
		return i.runAsking(ctx, c, path, file)
	}
}

// runAsking runs the import. If its file leaves questions open, it asks them at a terminal, and
// otherwise fails with all of them.
func (i *importCall) runAsking(ctx context.Context, c cli.Console, path, name string) error {
	attended := name != "-" && shell.IsTerminal(c.In) && shell.IsTerminal(c.Err)
	if name == "-" {
		data, drop, err := bookfile.Keep(c.In)
		if err != nil {
			return err
		}
		defer drop()
		c.In = data
	}
	switch err := i.run(ctx, c, path, name); {
	case questionIn(err) == nil || !i.canReread():
		return err
	case !attended:
		return i.listQuestions(ctx, c, path, name, err)
	default:
		if err := i.ask(ctx, c, path, name, err); err != nil {
			return err
		}
	}
	return i.run(ctx, c, path, name)
}

// options returns the importer's options. The flags are applied after the rules file, so that they
// override it.
func (i *importCall) options() (o importer.Options, err error) {
	if i.rules != "" {
		err = bookfile.ReadRules(i.rules, o.Set)
	}
	for _, f := range i.given {
		if f == [2]string{"currency", bookfile.Unknown} {
			f[1] = standInCurrency
		}
		err = errors.Join(err, o.Set(f[0], f[1]))
	}
	o.DryRun = o.DryRun || i.plan != ""
	if err == nil && i.decisions != "" {
		o.Decisions, err = readDecisions(i.decisions)
	}
	return o, err
}

// importSession is the input of juno import or juno reconcile, and the ledger that it is for.
type importSession struct {
	file   *bookfile.File
	o      importer.Options
	ledger importer.Ledger
	client string // signs the commands

	closeLedger func() error
}

func (s *importSession) close() error {
	if s.file != nil {
		_ = s.file.Close() // only temporary files are left
	}
	return s.closeLedger()
}

// begin parses the input files and opens the ledger, for writing unless the options or readOnly say
// otherwise. path is the ledger's directory, and name is the name of the input, or "-" for standard
// input.
func (i *importCall) begin(
	ctx context.Context, c cli.Console, path, name string, readOnly bool,
) (_ *importSession, err error) {
	s := &importSession{closeLedger: func() error { return nil }}
	o := &s.o
	if *o, err = i.options(); err != nil {
		return nil, err
	}
	// o.Place is the ledger's argument in the commands that messages suggest.
	o.Name, o.Place, o.DryRun = filepath.Base(name), i.placeOf(path), o.DryRun || readOnly
	// The ledger is opened only when it is needed, so that it is not locked while the program that
	// writes standard input still reads it.
	var failure error
	open := sync.OnceValue(func() error {
		var closeLedger func() error
		if s.ledger, s.client, closeLedger, failure = i.open(ctx, c, path, o); failure == nil {
			s.closeLedger = closeLedger
		}
		return failure
	})
	o.File.Scales = sync.OnceValues(func() (map[string]int, error) {
		if err := open(); err != nil {
			return nil, err
		}
		scales, err := importer.Scales(ctx, s.ledger)
		if i.lacksCurrency() {
			scales[standInCurrency] = 2 // for --unit minor
		}
		return scales, err
	})
	read := false
	o.File.Readings = func(account string) (_ []bookfile.Reading, err error) {
		if err = open(); err == nil && !read {
			i.readings, err = importer.Readings(ctx, s.ledger, s.client, account, o.Place)
		}
		read = true
		return i.readings, err
	}
	phase := startPhase(c, "reading "+name)
	if name == "-" {
		s.file, err = bookfile.Read(ctx, c.In, o.File)
	} else {
		s.file, err = bookfile.OpenAll(ctx, i.files, o.File)
	}
	phase.stop()
	if err != nil {
		err = cmp.Or(failure, fmt.Errorf("%s: %w; nothing was written", name, err))
	} else if err = open(); err == nil {
		return s, nil
	}
	return nil, errors.Join(err, s.close())
}

// placeOf returns the arguments that name the ledger on a command line.
func (i *importCall) placeOf(path string) string {
	if i.connect != "" {
		return "--connect " + shellWord(path)
	}
	return shellWord(path)
}

// undo implements --undo. It reverses the entries that the import with this id has posted, and
// removes the links that it has made between a statement's rows and existing entries.
func (i *importCall) undo(ctx context.Context, c cli.Console, path, id string) (err error) {
	o, err := i.options()
	if err != nil {
		return err
	}
	ledger, client, closeLedger, err := i.open(ctx, c, path, &o)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, closeLedger()) }()
	u, err := importer.Undo(ctx, ledger, client, id, o)
	if err != nil {
		return fmt.Errorf("undo %s: %w", id, err)
	}
	for _, note := range u.Notes {
		fmt.Fprintf(c.Out, "note: %s\n", printable(note))
	}
	format := "undone %s (%s): %d reversed, %d unlinked\n"
	if o.DryRun {
		format = "dry run: %s (%s): %d to reverse, %d to unlink; nothing was written\n"
	}
	fmt.Fprintf(c.Out, format, id, printable(u.File), u.Reversed, u.Unlinked)
	return nil
}

// printable replaces control characters by spaces, so that a text from a file or a ledger stays on
// one line and cannot control the terminal.
func printable(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsGraphic(r) {
			return r
		}
		return ' '
	}, text)
}

// run imports a file in three steps. It reads the file, checks all its entries against the ledger,
// which gives a plan, and applies that plan. A dry run and --plan stop after the check.
func (i *importCall) run(ctx context.Context, c cli.Console, path, name string) (err error) {
	// The number of rows is known only after the file is read, so the limit is set twice.
	defer limitImportHeap(0)()
	s, err := i.begin(ctx, c, path, name, false)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.close()) }()
	file, o, ledger, client := s.file, s.o, s.ledger, s.client
	defer limitImportHeap(file.Rows())()
	if i.plan != "" {
		return i.writePlan(ctx, c, ledger, file, client, o)
	}
	phase := startPhase(c, "checking rows")
	plan, err := importer.Check(ctx, ledger, file, client, o, phase.report)
	if phase.stop(); o.DryRun {
		for _, fact := range file.Interpretation() {
			fmt.Fprintf(c.Out, "%-11s %s\n", fact[0]+":", fact[1])
		}
	}
	// A stored option can also be the cause of a refusal.
	if flags, id := file.Inherited(); flags != "" {
		fmt.Fprintf(c.Err, "read with %s, as import %s has stored\n", printable(flags), id)
	}
	if err != nil {
		return fmt.Errorf("%s: %w; nothing was written", name, err)
	}
	printTurnovers(c.Err, file, plan)
	printPlan(c.Out, file, plan, o.DryRun)
	if o.DryRun {
		return nil
	}
	phase = startPhase(c, "posting entries")
	result, err := plan.Apply(ctx, phase.report)
	phase.stop()
	for _, note := range result.Notes {
		fmt.Fprintf(c.Out, "note: %s\n", note)
	}
	if err != nil {
		return fmt.Errorf("%s: %s: %w", name, plan.Written(result), err)
	}
	if result.InParts {
		fmt.Fprintln(c.Out, "note: the file is past the limit of one atomic batch, and was "+
			"applied in atomic parts")
	}
	for _, id := range result.IDs {
		fmt.Fprintf(c.Out, "import id: %s\n", id)
	}
	// plan.Known includes the rows that a decision skips, which are counted as skipped here.
	// result.Replayed counts the entries that reached the ledger after the check.
	fmt.Fprintf(c.Out, "%s: %d added, %d known, %d skipped; created %s and %s\n", name,
		result.Added, plan.Known-plan.Skipped+result.Replayed, file.Skipped+plan.Skipped,
		counted(len(plan.Accounts), "account", "accounts"),
		counted(len(plan.Currencies), "currency", "currencies"))
	return nil
}

// These constants tune the garbage collector for an import. It runs rarely while the heap is small,
// and more often near importHeapBytes, which leaves the rest of 512 MB for the files that the
// ledger maps. The limit grows by importRowBytes for each row, because the indexes of a long file
// would otherwise keep the collector running all the time.
const (
	importGarbagePercent = 300
	importHeapBytes      = 320 << 20
	importRowBytes       = 64
)

// limitImportHeap applies these settings for a file with the given number of rows, until restore is
// called. It does nothing if GOGC or GOMEMLIMIT is set.
func limitImportHeap(rows int) (restore func()) {
	if os.Getenv("GOGC") != "" || os.Getenv("GOMEMLIMIT") != "" {
		return func() {}
	}
	percent := debug.SetGCPercent(importGarbagePercent)
	limit := debug.SetMemoryLimit(importHeapBytes + importRowBytes*int64(rows))
	return func() {
		debug.SetGCPercent(percent)
		debug.SetMemoryLimit(limit)
	}
}

// open returns the ledger, the name of the client that signs, and a function that closes the
// ledger.
func (i *importCall) open(
	ctx context.Context, c cli.Console, path string, o *importer.Options,
) (_ importer.Ledger, client string, _ func() error, err error) {
	if i.connect != "" {
		k, err := connect(ctx, c, path, o.As)
		if err != nil {
			return nil, "", nil, err
		}
		if err = k.AwaitQuorum(ctx); err == nil {
			err = k.Signs(o.As)
		}
		if err != nil {
			k.Close()
			return nil, "", nil, err
		}
		return k, k.As, func() error { k.Close(); return nil }, nil
	}
	if !o.DryRun {
		w, err := backend.OpenWriter(backendOptions(c), path, o.As)
		if err != nil {
			return nil, "", nil, err
		}
		return w, w.Name(), w.Close, nil
	}
	w, client, err := backend.OpenDryRun(backendOptions(c), path, o.As)
	if err != nil {
		return nil, "", nil, err
	}
	return w, client, w.Close, nil
}

// printTurnovers prints how much money comes in and goes out. It counts all rows of a bank
// statement, but only the new postings of any other file.
func printTurnovers(w io.Writer, file *bookfile.File, plan *importer.Plan) {
	unit := "new posting"
	if file.Shape == bookfile.Statement {
		unit = "row"
	}
	for _, t := range plan.Turnovers {
		fmt.Fprintf(w, "money in: %s (%s); out: %s (%s)\n",
			bookfile.Money(t.In.Amount, t.Currency), counted(t.In.Count, unit, unit+"s"),
			bookfile.Money(t.Out.Amount, t.Currency), counted(t.Out.Count, unit, unit+"s"))
	}
}

// printPlan prints the notes and the counts of a plan. In a dry run, it also prints the first
// commands of each kind, and a summary.
func printPlan(w io.Writer, file *bookfile.File, plan *importer.Plan, dryRun bool) {
	if ignored := file.Ignored(); ignored != "" && !dryRun {
		fmt.Fprintf(w, "note: ignored columns: %s\n", ignored)
	}
	for _, note := range slices.Concat(file.Notes, plan.Notes) {
		fmt.Fprintf(w, "note: %s\n", note)
	}
	// plan.Changed counts the known entries that differ in the ledger, and plan.Moved the known
	// rows that --recategorize moves to other accounts.
	if plan.Changed > 0 && plan.Moved == 0 {
		fmt.Fprintf(w, "note: the ledger has %s with another memo, tag or other account, and "+
			"keeps its version\n", counted(plan.Changed, "entry", "entries"))
	}
	if file.Transfers {
		fmt.Fprintf(w, "note: %s\n", map[bool]string{
			true:  "the accounts are wallets: a payment debits its source, as a transfer does",
			false: "a payment credits its source and debits its target",
		}[plan.Wallets])
	}
	if n := len(plan.Prices); n > 0 {
		fmt.Fprintf(w, "%s from the journal\n", counted(n, "new price", "new prices"))
	}
	for _, c := range plan.Categories {
		fmt.Fprintf(w, "%s: %s\n", counted(c.Rows, "row", "rows"), c.Rule)
	}
	if plan.Matched > 0 {
		fmt.Fprintf(w, "%s: matched in the books\n", counted(plan.Matched, "row", "rows"))
	}
	if plan.Moved > 0 {
		fmt.Fprintf(w, "%s: recategorized\n", counted(plan.Moved, "row", "rows"))
	}
	for _, text := range plan.Balances {
		fmt.Fprintf(w, "balance: %s\n", text)
	}
	if !dryRun {
		return
	}
	const shownMax = 20
	for _, commands := range [][]string{plan.Currencies, plan.Accounts, plan.Prices, plan.First} {
		for _, command := range commands[:min(len(commands), shownMax)] {
			fmt.Fprintf(w, "  %s\n", command)
		}
	}
	fmt.Fprintf(w, "dry run: %d to add, %d known, %d skipped; %s and %s to create; nothing was "+
		"written\n", plan.Entries-plan.Known, plan.Known-plan.Skipped, file.Skipped+plan.Skipped,
		counted(len(plan.Accounts), "account", "accounts"),
		counted(len(plan.Currencies), "currency", "currencies"))
}

func counted(n int, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return fmt.Sprintf("%d %s", n, many)
}
