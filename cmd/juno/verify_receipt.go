package main

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"juno"
	"juno/internal/admin/enrol"
	"juno/internal/cli"
	"juno/verify"
)

// receiptReport has the further checks that the reports of an entry's receipt and of a query
// receipt have in common.
type receiptReport interface {
	Witness(*verify.Witnesses) error
	Known(juno.Pos) error
	InheritedBy(*juno.Genesis, juno.ClusterID) error
}

// provenReceipt is a receipt whose own checks have passed.
type provenReceipt struct {
	receiptReport
	at    juno.Pos
	query *juno.QueryReceipt // nil in the receipt of an entry
}

// verifyReceipt verifies the receipt in a file, then applies the conditions of the flags one after
// the other, and prints the report. It stops at the first that fails.
func (v *verifyCall) verifyReceipt(
	ctx context.Context, c cli.Console, path string, want requirements,
) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	text, err := io.ReadAll(io.LimitReader(f, juno.ReceiptBytesMax+1))
	if err != nil {
		return err
	}
	var successor *juno.Genesis
	if v.genesis != "" {
		published, err := enrol.ReadLedger(v.genesis)
		if err != nil {
			return fmt.Errorf("--genesis: %w", err)
		}
		successor = published.Genesis
	}
	// With --genesis, the receipt must be in the history that this successor has inherited.
	// --ledger may then name either of the two ledgers. If it names the successor, the receipt
	// itself is verified without a pin.
	pinned, pinnedSuccessor := want.pinned, juno.ClusterID{}
	if successor != nil && successor.ID() == pinned {
		pinned, pinnedSuccessor = pinnedSuccessor, pinned
	}
	proven, err := proveReceipt(text, cmp.Or(pinned, verify.Unpinned))
	if err == nil && want.witnesses != nil {
		err = proven.Witness(want.witnesses)
	}
	if err == nil && successor != nil {
		err = proven.InheritedBy(successor, pinnedSuccessor)
	}
	if errors.Is(err, verify.ErrPin) && successor == nil {
		err = fmt.Errorf("%w%s", err, predecessorAdvice)
	}
	if err == nil {
		err = want.against.checkLineage(proven)
	}
	if err == nil {
		err = want.checkKnown(want.against.shares(proven.at), proven.Known)
	}
	var compared string
	if err == nil && want.against != nil {
		compared, err = want.against.compareReceipt(ctx, c, proven)
	}
	if ctx.Err() != nil {
		return ctx.Err()
	} else if err != nil {
		return refuse(c, path, err, v.format)
	}
	return v.printReceiptReport(c, proven.receiptReport, compared)
}

// proveReceipt parses and verifies the receipt of a query or of an entry.
func proveReceipt(text []byte, pinned juno.ClusterID) (*provenReceipt, error) {
	if juno.IsQueryReceipt(text) {
		r, err := juno.ParseQueryReceipt(text)
		if err != nil {
			return nil, err
		}
		report, err := verify.QueryReceipt(r, pinned)
		if err != nil {
			return nil, err
		}
		return &provenReceipt{report, report.Head.Pos, r}, nil
	}
	r, err := juno.ParseReceipt(text)
	if err != nil {
		return nil, err
	}
	report, err := verify.ReceiptAnyResult(r, pinned)
	if err != nil {
		return nil, err
	}
	return &provenReceipt{report, report.Pos, nil}, nil
}

// printReceiptReport prints a report. Its text ends with the lines in compared. It returns
// cli.ExitVerify for the receipt of an entry that includes a result which is not proven, and,
// without --any-result, for one that does not prove that its command was applied.
func (v *verifyCall) printReceiptReport(
	c cli.Console, proven receiptReport, compared string,
) (err error) {
	entry, ofEntry := proven.(*verify.Report)
	advice := unprovenResultAdvice
	if ofEntry && entry.Verified() && !v.anyResult && entry.RequireApplied() != nil {
		advice = anyResultAdvice
		if entry.Result == nil {
			advice = newReceiptAdvice + anyResultAdvice
		}
	}
	switch {
	case v.format == "json" && ofEntry:
		err = printJSON(c.Out, entry.Record())
	case v.format == "json":
		err = printJSON(c.Out, proven)
	case ofEntry:
		_, err = fmt.Fprintln(c.Out, entry.String()+compared)
	default:
		_, err = fmt.Fprint(c.Out, proven, compared)
	}
	if err != nil || !ofEntry || entry.Verified() {
		return err
	}
	fmt.Fprintln(c.Err, advice)
	return cli.ExitVerify
}

const predecessorAdvice = "; for a receipt from before a recovery, add --genesis with the " +
	"recovered ledger's genesis"

const (
	newReceiptAdvice = "To prove the result, get a new receipt from the ledger (of a cluster: " +
		"juno receipt --connect).\n"
	anyResultAdvice      = "To verify the entry whatever its result, add --any-result."
	unprovenResultAdvice = newReceiptAdvice + "To verify the entry alone, add --any-result, and " +
		"remove the result: jq 'del(.result) | .answers = []'"
)

// isReceipt reports whether a file begins like a JSON object, in any encoding that
// juno.ParseReceipt reads.
func isReceipt(file io.Reader) bool {
	const skipped = " \t\r\n\x00\xef\xbb\xbf\xfe\xff" // white space and byte order marks
	r := bufio.NewReader(io.LimitReader(file, juno.ReceiptBytesMax))
	for {
		if c, err := r.ReadByte(); err != nil || strings.IndexByte(skipped, c) < 0 {
			return err == nil && c == '{'
		}
	}
}
