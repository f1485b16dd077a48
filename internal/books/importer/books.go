package importer

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"strconv"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
	"juno/internal/query/nearby"
	"juno/internal/write/typed"
)

// listBytesMax bounds a list of names, or a command, in a query: a request has at most 64 KiB.
const listBytesMax = 40 << 10

// anyScale is the scale of a currency that takes every amount.
const anyScale = -1

const (
	scalesSQL     = "SELECT name, ifnull(scale, -1) FROM currencies"
	referencesSQL = "SELECT 1 FROM entry_references LIMIT 1"
	// derivedSQL finds a reference that begins with "import:" and is no record of an import. In
	// ASCII, ';' follows ':'.
	derivedSQL = "SELECT 1 FROM entry_references WHERE reference >= 'import:' AND " +
		"reference < 'import;' AND NOT starts_with(reference, '" + imports.Prefix + "') LIMIT 1"
	trialSQL = "SELECT what, item FROM trial WHERE command = ? AND signers = ? " +
		"AND what IN ('code', 'message')"
)

// books reads a ledger at one index. Commands that commit meanwhile, such as the last ones of a
// killed import, therefore cannot be counted twice.
type books struct {
	ctx     context.Context
	ledger  Ledger
	client  string
	at      juno.Index
	queries *nearby.Prefetcher[juno.Rows]
	first   map[string]int64 // see firstIn
	// dropped is the last entry that the nodes of a cluster have dropped from their logs, or 0; see
	// findDropped.
	dropped juno.Index

	limit      scope.Scope    // the client's scope; only trials can tell about accounts outside it
	rules      int            // the ledger's rules version
	closed     journal.Date   // the day through which the books are closed, or 0
	scales     map[string]int // by currency
	standIn    string         // an unused account name that the client may open in trials
	references bool           // the ledger has references
	derived    bool           // some references may be derived from content
	// complete says that the client can read every payment: it has no scope, and the log is whole.
	// unpaid says that, in addition, there is no payment. surveyPayments sets both, only for a file
	// with payment ids.
	complete, unpaid bool
	lost             lostDays
	reversals        *imports.Reversals // loaded when first needed
	runs             []*run             // the earlier imports
	batches          []batch            // their atomic batches, in log order
}

func (b *books) query(text string, args []string) juno.Query {
	values := make([]juno.Value, len(args))
	for i, arg := range args {
		values[i] = juno.TextValue(arg)
	}
	return juno.Query{Text: b.retained(text), Args: juno.Args(values...), At: b.at}
}

// each calls visit with every row of a query. The first query fixes b.at, unless that is set.
func (b *books) each(query string, visit func([]juno.Value) error, args ...string) error {
	rows, err := b.prefetcher().Get(b.query(query, args))
	if err != nil {
		return fmt.Errorf("read the ledger: %w", err)
	}
	defer rows.Close()
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		if err := visit(row); err != nil {
			return err
		}
	}
	if err := rows.Err(); err != nil {
		return fmt.Errorf("read the ledger: %w", err)
	}
	b.at = rows.Head().Index
	return nil
}

// exists reports whether a query has a row.
func (b *books) exists(query string, args ...string) (found bool, err error) {
	err = b.each(query, func([]juno.Value) error {
		found = true
		return nil
	}, args...)
	return found, err
}

// inList is the condition on a column that eachIn gives its values.
const inList = " IN (SELECT value FROM json_each(?))"

// eachIn runs a query that ends in inList for all values, in as many parts as the size of a request
// needs. before are the arguments that precede the list.
func eachIn[T any](
	b *books, query string, values []T, visit func([]juno.Value) error, before ...string,
) error {
	return eachList(values, func(_ []T, list string) error {
		return b.each(query, visit, append(before, list)...)
	})
}

// eachList calls visit with the parts of values that fit into a request, and their JSON arrays.
func eachList[T any](values []T, visit func(part []T, list string) error) error {
	for len(values) > 0 {
		list, n := []byte{'['}, 0
		for ; n < len(values) && len(list) < listBytesMax; n++ {
			item, err := json.Marshal(values[n])
			if err != nil {
				return err
			}
			list = append(append(list, item...), ',')
		}
		list[len(list)-1] = ']'
		if err := visit(values[:n], string(list)); err != nil {
			return err
		}
		values = values[n:]
	}
	return nil
}

// Scales returns the decimal places of a ledger's currencies, for [bookfile.Options].
func Scales(ctx context.Context, ledger Ledger) (map[string]int, error) {
	b := &books{ctx: ctx, ledger: ledger}
	err := b.loadScales()
	return b.scales, err
}

func (b *books) loadScales() error {
	b.scales = map[string]int{}
	return b.each(scalesSQL, func(row []juno.Value) error {
		b.scales[row[0].Text] = int(row[1].Integer)
		return nil
	})
}

// load reads what every check needs to know of the ledger. Unless b.at is set, its first query
// fixes the index at which all later queries read.
func (b *books) load(p purpose) error {
	err := b.each("SELECT name, value FROM settings", func(row []juno.Value) (err error) {
		switch value := row[1].Plain(); row[0].Text {
		case "rules_version":
			b.rules, err = strconv.Atoi(value)
		case "closed_through":
			b.closed, _ = journal.ParseDate(value) // none if the books were never closed
		case "scope/" + b.client:
			b.limit, _ = scope.Decode(value) // unlimited if it is none
		case "halted":
			if value == "true" {
				err = juno.ErrHalted
			}
		}
		return err
	})
	if err != nil {
		return err
	}
	// A reconciliation only reads, so all that it needs is a state that keeps the records of
	// imports.
	if err := typed.CheckRules(b.rules); err != nil &&
		(p != reconciling || b.rules < juno.RulesAtomic) {
		return err
	}
	b.prefetchBooks()
	if err := inTurn(b.findDropped, b.nameStandIn, b.loadRuns, b.loadScales); err != nil {
		return err
	}
	if b.derived, err = b.exists(derivedSQL); err != nil {
		return err
	}
	b.references, err = b.exists(referencesSQL)
	return err
}

// nameStandIn sets b.standIn, the name of an account that exists only in trials, as their counter
// account. For a client with a scope it tries the prefixes of the scope, until the client may open
// an account below one.
func (b *books) nameStandIn() error {
	name := "import-" + rand.Text()
	b.standIn = name
	for _, prefix := range b.limit.Prefixes() {
		b.standIn = prefix + ":" + name
		if code, _, err := b.try("Open " + journal.Quote(b.standIn)); code == "" {
			return err
		}
	}
	return nil
}

// try returns the result that a command would have; code is empty if it would succeed. The ledger
// keeps nothing of it.
func (b *books) try(command string) (code juno.Code, message string, err error) {
	err = b.each(trialSQL, func(row []juno.Value) error {
		if row[0].Text == "code" {
			code = juno.Code(row[1].Text)
		} else if message == "" {
			message = row[1].Text
		}
		return nil
	}, command, b.client)
	return code, message, err
}

// amountOf reads a cell of an amount column; it is false for NULL.
func amountOf(v juno.Value) (juno.Amount, bool) {
	a, err := juno.ParseAmount(v.Plain())
	return a, v.Kind != juno.Null && err == nil
}
