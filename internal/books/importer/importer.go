package importer

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/books/bookfile/bankfile"
	"juno/internal/command/journal"
	"juno/internal/query"
)

// Ledger is a ledger as one client sees it, embedded or remote.
type Ledger interface {
	// Query must see every command that was acknowledged before it. Calls are concurrent only
	// after it has reported nearby.Hint.Distant.
	Query(ctx context.Context, q juno.Query) (juno.Rows, error)
	// SubmitEach returns an outcome for each text, or an error if it sent none.
	SubmitEach(ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress) (
		[]juno.Outcome, error)
}

// Options are the flags of an import, which a rules file can hold too.
type Options struct {
	File   bookfile.Options
	As     string // the client that signs
	Create bool   // create missing currencies and accounts
	DryRun bool
	// Prices is "all" to set every price of a journal, "none" for none, and empty for the new ones.
	Prices string

	// Match is "all" to link also the pairs that only amounts and dates suggest, "none" to link
	// none, and empty to link as match.go describes.
	Match        string
	matchDays    *int
	Recategorize bool
	Repost       bool // post again the rows whose entries were reversed by hand
	// postOpening lets the opening balance follow from the balance that the user has given.
	postOpening bool
	// Decisions, if not nil, take the place of the verdicts on their rows.
	Decisions *Decisions

	// purpose says whether the file is imported, listed in a plan file, or reconciled.
	purpose  purpose
	reposted map[usedAt]bool // the reversed entries whose rows a decision posts again
	// decideVerdicts may have to start over, and these fields carry what an earlier round has
	// found. renewed has the reversed entries whose rows are posted again with another account
	// (renewed.go). pages has the imported pages of the file's interim report (report_pages.go).
	renewed map[usedAt]bool
	pages   *earlierPages
	// retried has a balance once for each round that has rejected the plan for its opening entry
	// (opening.go).
	retried []flowKey
	// outside has the entries that no row may be (shared_day.go), and arrived has the transfers
	// that an opening balance includes (earlier_transfers.go).
	outside map[usedAt]bool
	arrived map[flowKey]juno.Amount
	// uncompared has the balances that the file is read without (findLateBalances).
	uncompared map[flowKey]string
	// givesBalance says that the user has given the bank's balance, and namesBankAccount that the
	// user has given the bank's number for the account.
	givesBalance, namesBankAccount bool
	newReading                     bool // the option new-reading is set

	// Name is the name of the file. Place is the arguments that name the ledger on a command line,
	// for the commands that messages suggest.
	Name, Place string
}

// purpose says what the verdicts on a file are for.
type purpose int

const (
	importing purpose = iota
	planning
	reconciling
)

// The values of Options.Match.
const (
	matchAll  = "all"
	matchNone = "none"
)

// How many days a row and its entry can be apart.
const (
	matchDaysDefault = 5
	matchDaysMax     = 366
)

// days returns the value of --match-days.
func (o *Options) days() int {
	if o.matchDays == nil {
		return matchDaysDefault
	}
	return *o.matchDays
}

// Set sets the option that a flag or a line of a rules file names.
func (o *Options) Set(name, value string) (err error) {
	switch name {
	case "as":
		o.As = value
	case "prices":
		if value != pricesAll && value != pricesNone {
			return fmt.Errorf("want %s or %s", pricesAll, pricesNone)
		}
		o.Prices = value
	case "create":
		o.Create, err = bookfile.Switch(value)
	case "dry-run":
		o.DryRun, err = bookfile.Switch(value)
	case "post-opening":
		o.postOpening, err = bookfile.Switch(value)
	case "recategorize":
		o.Recategorize, err = bookfile.Switch(value)
	case "new-reading":
		o.newReading, _ = bookfile.Switch(value)
		err = o.File.Set(name, value)
	case "repost":
		o.Repost, err = bookfile.Switch(value)
	case "match-days":
		days, failed := strconv.Atoi(value)
		if failed != nil || days < 0 || days > matchDaysMax {
			return fmt.Errorf("want a number of days from 0 to %d", matchDaysMax)
		}
		o.matchDays = &days
	case "match":
		if value != matchAll && value != matchNone {
			return o.File.Set(name, value) // a rule, which has an arrow
		}
		o.Match = value
	default:
		// Every other option is about how the file is read.
		o.givesBalance = o.givesBalance || name == "balance"
		o.namesBankAccount = o.namesBankAccount || name == "bank-account"
		err = o.File.Set(name, value)
	}
	return err
}

// Plan is an import that passed the check.
type Plan struct {
	Entries int // the entries of the file
	Known   int // entries that the ledger has
	// Matched counts the known entries that this import matches with entries of the books.
	Matched int
	// Skipped counts the known entries that a decision leaves out instead.
	Skipped int
	// Moved counts the known rows that get other accounts.
	Moved int
	// Balances say that the books agree with the balances of a statement.
	Balances []string
	// Changed counts the known entries whose memo, tags or other account differ in the ledger.
	Changed int
	// Wallets says that a payment list debits each source, which lowers a customer's wallet.
	// Otherwise it credits the source, as a payment from an asset does. See chooseDirection.
	Wallets bool
	// Currencies and Accounts are the commands that create the missing ones.
	Currencies, Accounts []string
	// Prices are the commands that set the prices of a journal.
	Prices []string
	// First holds the commands of the first missing entries.
	First []string
	// Notes say what the counts do not, such as which skipped rows the ledger holds.
	Notes []string
	// Categories count the missing rows of a statement by rule.
	Categories []Category
	// Turnovers sum all rows of a statement, or the missing entries of any other file.
	Turnovers Turnovers

	ledger  Ledger
	file    *bookfile.File
	client  string
	options Options
	known   []bool // by entry
	// renamed has new references for the missing entries whose number in their series differs
	// between the ledger and the file.
	renamed map[int]string
	// withID says, by entry, that it is posted with its payment id. It is empty if none can be.
	withID []bool
	// toSuspense has the missing rows that go to suspense against their rules.
	toSuspense map[int]bool
	// keepsFloors says that new accounts get the default floor, because the client cannot lift it.
	keepsFloors bool
	// spool has the commands of the missing entries. If it is nil, they are built from the file.
	spool *commandSpool

	id, account string // the import's id, and the account of a statement
	parts       int    // the number of atomic batches applied so far
	// withdrawals take opening entries back, also in other accounts. They, moves, links and tags
	// are the commands that follow the entries.
	withdrawals, moves, links, tags []string
	// statements describe the days and balances of the file, for the record of the first batch.
	// restates says that they must be recorded even if the import has no other command.
	statements []journal.BankStatement
	restates   bool
	// guards are the versions of the statement's balances at the check. The first batch is refused
	// if one has changed. turn is the turn that this batch takes.
	guards []journal.Expectation
	turn   int
	// tookTurn says that this import's last batch has taken its turn, and was not a replay, which
	// could mean that another process had sent it.
	tookTurn bool
}

// firstEntries is the length of Plan.First.
const firstEntries = 5

// Check plans the import of a file on behalf of a client. A fault in a cell of the file is a
// [*bookfile.Error]. progress, which may be nil, counts rows.
func Check(
	ctx context.Context, ledger Ledger, file *bookfile.File, client string, o Options,
	progress juno.Progress,
) (*Plan, error) {
	if progress == nil {
		progress = noProgress
	}
	c, err := decideVerdicts(ctx, ledger, file, client, o, progress)
	if err != nil {
		return nil, err
	}
	if !o.DryRun {
		c.spool = new(commandSpool)
	}
	err = inTurn(c.checkReadings, c.refuseOtherDateOrder, c.refuseSuspects,
		c.refuseCarriedBalance, func() error { return c.checkEntries(progress) },
		c.checkRefunds, c.compareBalances,
		c.planWithdrawals, c.planStatements, c.planLinks, c.planMoves, c.planItemized,
		c.recheckRepeated, c.planOtherOpenings, c.planAccounts, c.planTurn, c.checkAssignments,
		c.planPrices, c.checkThirdParty)
	if err != nil {
		c.dropSpool()
		return nil, err
	}
	c.noteTransfers()
	c.reportCategories()
	c.noteNewAccounts()
	if err = c.tryFlows(); err != nil {
		c.dropSpool()
	}
	return c.Plan, err
}

// inTurn runs steps in order until one fails. It has nothing to do with the turns of imports.
func inTurn(steps ...func() error) error {
	for _, step := range steps {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

// decideVerdicts gives each row of a file its verdict. It starts over whenever a round finds
// something that changes which rows are known.
func decideVerdicts(
	ctx context.Context, ledger Ledger, file *bookfile.File, client string, o Options,
	progress juno.Progress,
) (*checker, error) {
	file.Prepend(nil) // an earlier round or plan may have added opening entries
	c, err := newChecker(ctx, ledger, file, client, o)
	if err != nil {
		return nil, err
	}
	if o.purpose != reconciling {
		err = inTurn(c.chooseDirection, c.planOpenings)
	}
	if err == nil {
		err = inTurn(c.readRegisters, c.checkBankAccount, func() error {
			return c.classifyRows(progress)
		})
		// If the ledger has one of the file's ids for other money, the ids may merely number the
		// rows. If they count up as row numbers do, the rows are identified by their content
		// instead, and the search starts over.
		if c.reusesIDs && file.TakeIDsForRowNumbers() {
			return decideVerdicts(ctx, ledger, file, client, o, progress)
		}
		c.ambiguity = cmp.Or(c.ambiguity, c.dateQuestion())
	}
	// The finding about the file itself is the likely cause of any other fault.
	if err != nil {
		return nil, cmp.Or(c.ambiguity, err)
	}
	if len(o.renewed) == 0 && o.pages == nil {
		o.renewed, err = c.findRenewed()
		if err == nil {
			o.pages, err = c.findEarlierPages()
		}
		if err == nil && (len(o.renewed) > 0 || o.pages != nil) {
			return decideVerdicts(ctx, ledger, file, client, o, progress)
		}
	}
	if err == nil && o.Decisions != nil {
		var reposts map[usedAt]bool
		reposts, err = c.applyDecisions()
		if err == nil && len(reposts) > 0 {
			maps.Copy(reposts, o.reposted)
			o.reposted = reposts
			return decideVerdicts(ctx, ledger, file, client, o, progress)
		}
	}
	if err != nil {
		return nil, err
	}
	// Forget the results of these rounds, so that a new plan checks the decisions and the books
	// again.
	c.options.reposted, c.options.renewed, c.options.pages = nil, nil, nil
	c.options.retried, c.options.outside, c.options.arrived = nil, nil, nil
	c.options.uncompared = nil
	if err := c.applyVerdicts(); err != nil {
		return nil, cmp.Or(c.ambiguity, err)
	}
	if again, err := c.learnFromBalances(&o); err != nil {
		return nil, err
	} else if again {
		return decideVerdicts(ctx, ledger, file, client, o, progress)
	}
	return c, c.refuseAmbiguity()
}

// learnFromBalances records in o what the balances show about the assumptions of this round, and
// reports whether another round is needed.
func (c *checker) learnFromBalances(o *Options) (again bool, err error) {
	for _, g := range c.registerList {
		// The excess also has the entries of the first day, which an opening balance can share.
		if g.balance != nil &&
			c.file.OpenWithOldestRow(g.book.BookedOn(addDays(g.from, -1)), g.excess) {
			o.retried, o.outside, o.arrived = nil, nil, nil
			return true, nil
		}
	}
	if len(o.uncompared) == 0 {
		if o.uncompared = c.findLateBalances(); len(o.uncompared) > 0 {
			return true, nil
		}
	}
	if len(o.outside) == 0 {
		if o.outside, err = c.findOutside(); err != nil || len(o.outside) > 0 {
			o.retried = nil
			return true, err
		}
	}
	if len(o.arrived) == 0 {
		if o.arrived = c.findArrived(); len(o.arrived) > 0 {
			return true, nil
		}
	}
	unfit := c.unfitOpenings()
	o.retried = slices.Concat(o.retried, unfit)
	return len(unfit) > 0, nil
}

// blankChecker returns a checker that has planned nothing.
func blankChecker(b *books, file *bookfile.File, o Options) *checker {
	return &checker{
		Plan: &Plan{
			ledger: b.ledger, file: file, client: b.client, options: o,
			renamed: map[int]string{}, toSuspense: map[int]bool{},
		},
		matching: newMatching(),
		books:    b,
		accounts: map[string]*account{}, flows: map[flowKey]*flow{},
		categories: categories{map[int]int{}, map[int]string{}},
		registers:  map[flowKey]*register{}, suspended: map[string]suspended{},
	}
}

// newChecker reads what every check needs from the ledger, and makes the checks of the file as a
// whole.
func newChecker(
	ctx context.Context, ledger Ledger, file *bookfile.File, client string, o Options,
) (*checker, error) {
	c := blankChecker(&books{ctx: ctx, ledger: ledger, client: client}, file, o)
	// A plan, decisions and a reconciliation also need verdicts on the known rows.
	c.evidenceOf, c.reviews = map[int]*evidence{}, o.purpose != importing || o.Decisions != nil
	c.outside = o.outside
	if o.pages != nil {
		// The entries of the earlier pages must not be matched with the file's rows.
		maps.Copy(c.chained, o.pages.imports)
		c.Notes = append(c.Notes, bankfile.FurtherPayments(o.pages.equalLines))
	}
	if o.Recategorize || c.reviews {
		c.entryOf, c.corrections = map[int]usedAt{}, corrections{}
	}
	if err := c.books.load(o.purpose); err != nil {
		return nil, err
	}
	if err := c.nameRun(); err != nil {
		return nil, cmp.Or(file.Ambiguity, err)
	}
	c.prefetchFile()
	return c, inTurn(c.keepClasses, c.checkUnit, c.surveyPayments, c.findAmbiguity)
}

// refusal describes a result that is not OK.
func refusal(code juno.Code, message string) string {
	return fmt.Sprintf("%s %s", code, query.WithCaution(code, message))
}
