// Package importer posts the entries of a file to a ledger. docs/IMPORT.md is its manual.
//
// [Check] reads the ledger at one index and decides which entries are missing and whether the
// ledger would accept all of them. It writes nothing. [Plan.Apply] then creates what is needed and
// submits the missing entries in order.
//
// Every entry has a reference, so that submitting it twice is harmless. That is the whole of crash
// recovery: the importer keeps no state, and a second run finds what the first one posted.
//
// An import is one atomic batch, or several if it is past the limit of one. If another client
// changes a balance, a status or the closed period after the check, the ledger may refuse a batch;
// the import stops there and can be run again. Below juno.RulesAtomic each entry applies by itself.
package importer

import (
	"context"
	"fmt"

	"juno"
	"juno/internal/bookfile"
)

// Ledger is a ledger as one client sees it, embedded or remote.
type Ledger interface {
	// Query must see every command that was acknowledged before it.
	Query(ctx context.Context, q juno.Query) (juno.Rows, error)
	// Submit returns an outcome for each text, or an error if it sent none.
	Submit(ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress) (
		[]juno.Outcome, error)
}

// Options are the flags of an import, which a rules file can hold too.
type Options struct {
	File   bookfile.Options
	As     string // the client that signs
	Create bool   // missing currencies and accounts
	DryRun bool
}

// Set sets the option that a flag or a line of a rules file names.
func (o *Options) Set(name, value string) (err error) {
	switch name {
	case "as":
		o.As = value
	case "create":
		o.Create, err = bookfile.Switch(value)
	case "dry-run":
		o.DryRun, err = bookfile.Switch(value)
	default:
		err = o.File.Set(name, value)
	}
	return err
}

// Plan is an import that passed the check.
type Plan struct {
	Entries int // of the file
	Known   int // entries that the ledger has
	// Changed counts the known entries whose memo, tags or other account differ in the ledger.
	Changed int
	// Wallets says that a payment list lowers the stored balance of each source, as a transfer
	// does. Otherwise it credits the source, as a payment from an asset does.
	Wallets bool
	// Currencies and Accounts are the commands that create the missing ones.
	Currencies, Accounts []string
	// First holds the commands of the first missing entries.
	First []string
	// Notes say what the counts do not, such as which skipped rows the ledger holds.
	Notes []string
	// Categories count the missing rows of a statement by rule.
	Categories []Category

	ledger Ledger
	file   *bookfile.File
	client string
	create bool
	atomic bool   // the ledger has atomic batches
	known  []bool // by entry
	// renamed has the references of those missing entries whose place among equal rows, or among
	// those of an id, is another in the ledger than in the file.
	renamed map[int]string
	// withID says, by entry, that it is posted with its payment id. It is empty if none can be.
	withID []bool
}

// firstEntries is the length of Plan.First.
const firstEntries = 5

// Check plans the import of a file as a client. A fault of the file is a [*bookfile.Error].
// progress, which may be nil, counts rows.
func Check(
	ctx context.Context, ledger Ledger, file *bookfile.File, client string, create bool,
	progress juno.Progress,
) (*Plan, error) {
	c := &checker{
		Plan:     &Plan{ledger: ledger, file: file, client: client, create: create},
		matching: newMatching(),
		books:    &books{ctx: ctx, ledger: ledger, client: client},
		accounts: map[string]*account{}, flows: map[flowKey]*flow{},
	}
	if progress == nil {
		progress = func(int, int) {}
	}
	c.renamed = map[int]string{}
	c.categories = categories{map[int]int{}, map[int]string{}}
	if err := c.books.load(); err != nil {
		return nil, err
	}
	c.atomic = c.books.rules >= juno.RulesAtomic
	if err := c.chooseDirection(); err != nil {
		return nil, err
	}
	if err := c.planOpenings(); err != nil {
		return nil, err
	}
	if err := c.readEntries(progress); err != nil {
		return nil, err
	}
	if err := c.planAccounts(); err != nil {
		return nil, err
	}
	c.reportCategories()
	c.noteKindless()
	return c.Plan, c.tryFlows()
}

// refusal describes a result that is not OK.
func refusal(code juno.Code, message string) string { return fmt.Sprintf("%s %s", code, message) }
