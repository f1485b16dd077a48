package reading

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"unicode/utf8"

	"juno"
	"juno/internal/access/budget"
	"juno/internal/access/scope"
	"juno/internal/query"
)

// The errors of statements and ledgers that cannot give a receipt. Each is a *juno.QueryError.
var (
	// ErrOneNode means that the signature of this node is not enough.
	ErrOneNode = unprovable("a copy or one node of a cluster cannot prove a query",
		"ask the cluster: use --connect with a client directory")
	// ErrNoKey means that a directory lacks the key of a voter.
	ErrNoKey = unprovable("the directory has no key of a voter to sign the result with",
		"use the directory of the ledger's node, a restore with --keys, or --connect for a cluster")
	// ErrEmpty means that there is no position to read at.
	ErrEmpty = unprovable("the ledger has no entries yet, so there is nothing to prove", "")
	// ErrPending means that a result depends on writes that are not committed.
	ErrPending = unprovable("a result that includes uncommitted writes cannot be proven",
		"commit the transaction, and run the query again")

	errClock = unprovable("a result at a time of the caller's choice cannot be proven",
		"leave out the setting: now() is then the time of the entry")
	errLocal = unprovable("a result that differs from node to node cannot be proven",
		"leave out random() and the tables and functions that describe one node, such as nodes")
)

func unprovable(message, hint string) error {
	return &juno.QueryError{Message: message, Hint: hint, Offset: -1, Code: "0A000"}
}

// Draft is a query receipt that is being made. A query receipt is a file that proves the result
// of one query offline, by the signed readings of voters.
type Draft struct {
	Receipt *juno.QueryReceipt
	// Query is the query to run. Its text has the canonical prefix of the settings, which a
	// verifier rebuilds from the receipt.
	Query   juno.Query
	request query.Request
}

// NewDraft begins the receipt of a query. limit has the accounts that the reader may see. If it
// is limited, it narrows the scope among the query's settings.
func NewDraft(q juno.Query, limit scope.Scope) (*Draft, error) {
	r, err := query.Decode(q)
	if err != nil {
		return nil, err
	}
	if r.Writes != nil {
		return nil, ErrPending
	}
	if err := r.Narrow(limit); err != nil {
		return nil, err
	}
	s := r.Settings()
	if s.HasClock() {
		return nil, errClock
	}
	if !utf8.ValidString(r.Text) {
		return nil, &juno.QueryError{Message: "the query is not UTF-8", Offset: -1}
	}
	s.Warnings = "" // it changes no row, and verifiers refuse a setting that they do not know
	r.Set(s)
	receipt := &juno.QueryReceipt{SQL: r.Statement(), Settings: s.Map(), Args: slices.Clone(r.Args)}
	run := juno.Query{Text: r.Text, Args: r.Args, At: r.At, Whole: true, Shared: true}
	return &Draft{Receipt: receipt, Query: run, request: r}, nil
}

// Explain converts an error from running d.Query into an error about the caller's query.
func (d *Draft) Explain(err error) error {
	if errors.Is(err, juno.ErrLocal) {
		return errLocal
	}
	return d.request.Locate(err)
}

// These estimates of a receipt's memory follow measurements of the live heap.
const (
	// valueBytes is a kept cell without its text, with its part of the slice of rows.
	valueBytes = 96
	// documentCopies is the memory for each byte of the receipt's JSON, whose buffer grows by
	// doubling.
	documentCopies = 3
)

// Collect reads the result of d.Query into the receipt, and closes the rows. It fails if the result
// is too large or lacks entries, because a receipt proves only a whole result. It reserves memory
// for the rows, and for the document that will be made of them; see budget.ReserveResponse.
func (d *Draft) Collect(ctx context.Context, rows juno.Rows) error {
	defer rows.Close()
	r := d.Receipt
	if r.Columns = slices.Clone(rows.Columns()); len(r.Columns) == 0 {
		return unprovable("a result without columns cannot be proven", "")
	}
	rowsMax := juno.QueryReceiptCellsMax / len(r.Columns)
	if d.request.RowsMax > 0 {
		rowsMax = min(rowsMax, d.request.RowsMax)
	}
	// size counts the bytes of the texts, and document estimates them in JSON.
	size, document := 0, 0
	for _, c := range r.Columns {
		size, document = size+len(c.Name), document+JSONTextBytes(c.Name)
	}
	for {
		// The estimate of the document may be too high, so it refuses only a receipt that is far
		// too large. FormatQueryReceipt checks the exact length.
		if size > juno.ReceiptBytesMax || document > 2*juno.ReceiptBytesMax {
			return tooLarge(fmt.Sprintf("%d MiB", juno.ReceiptBytesMax>>20))
		}
		memory := valueBytes*len(r.Rows)*len(r.Columns) + size + documentCopies*document
		if err := budget.ReserveResponse(ctx, memory); err != nil {
			return err
		}
		row, ok := rows.Next()
		if !ok {
			break
		}
		kept := make([]juno.Value, len(row))
		for i := range row {
			kept[i] = Signed(row[i])
			size += len(row[i].Text) + 2*len(row[i].Blob)
		}
		document += JSONBytes(row)
		if r.Rows = append(r.Rows, kept); len(r.Rows) > rowsMax {
			return tooLarge(fmt.Sprintf("%d rows", rowsMax))
		}
	}
	if last := query.Wrap(rows).Lacks(); last > 0 && rows.Err() == nil {
		return query.NoEntries(last,
			"leave out the columns that name one of them, such as updated_index")
	}
	r.At, r.Index, r.Warnings = d.Query.At, rows.Head().Index, query.Wrap(rows).Warnings()
	return d.Explain(rows.Err())
}

func tooLarge(limit string) error {
	return &juno.QueryError{
		Message: "the result has more than " + limit + ", and a receipt proves only a whole result",
		Hint:    "narrow the query with WHERE or LIMIT", Offset: -1, Code: "54000",
	}
}

// Of returns the reading that a node signs for a receipt. The fields for the node, its term,
// its key and its signature are left empty.
func Of(r *juno.QueryReceipt) (juno.Reading, error) {
	s, err := query.FromMap(r.Settings)
	if err != nil {
		return juno.Reading{}, err
	}
	sum := NewRowsHash(r.Columns)
	for _, row := range r.Rows {
		sum.Add(row)
	}
	return juno.Reading{
		Asked: Asked(s.Prefix()+r.SQL, 0, r.At, r.Args), At: r.Head().Pos, Answer: sum.Sum(),
	}, nil
}
