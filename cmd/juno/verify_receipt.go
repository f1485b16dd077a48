package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"juno"
	"juno/internal/cli"
	"juno/internal/keys/enrol"
	"juno/verify"
)

// receiptReport is what both kinds of receipts prove.
type receiptReport interface {
	Witness(*verify.Witnesses) error
	Known(juno.Pos) error
	InheritedBy(*juno.Genesis, juno.ClusterID) error
}

func (v *verifyCall) verifyReceipt(
	c cli.Console, path string, pinned juno.ClusterID, known []juno.Pos,
	witnesses *verify.Witnesses,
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
	// With a successor, --ledger names either of the two ledgers.
	var pinnedSuccessor juno.ClusterID
	if successor != nil && successor.ID() == pinned {
		pinned, pinnedSuccessor = pinnedSuccessor, pinned
	}
	proven, err := proveReceipt(text, pinned)
	for i := 0; err == nil && i < len(known); i++ {
		err = proven.Known(known[i])
	}
	if err == nil && witnesses != nil {
		err = proven.Witness(witnesses)
	}
	if err == nil && successor != nil {
		err = proven.InheritedBy(successor, pinnedSuccessor)
	}
	if errors.Is(err, verify.ErrPin) && successor == nil {
		err = fmt.Errorf("%w%s", err, predecessorAdvice)
	}
	if err != nil {
		return refuse(c, path, err, v.format)
	}
	return printReceiptReport(c, proven, v.format)
}

func proveReceipt(text []byte, pinned juno.ClusterID) (receiptReport, error) {
	if juno.IsQueryReceipt(text) {
		r, err := juno.ParseQueryReceipt(text)
		if err != nil {
			return nil, err
		}
		return verify.QueryReceipt(r, pinned)
	}
	r, err := juno.ParseReceipt(text)
	if err != nil {
		return nil, err
	}
	return verify.Receipt(r, pinned)
}

func printReceiptReport(c cli.Console, proven receiptReport, format string) (err error) {
	entry, ofEntry := proven.(*verify.Report)
	switch {
	case format == "json" && ofEntry:
		err = printJSON(c.Out, entry.Record())
	case format == "json":
		err = printJSON(c.Out, proven)
	case ofEntry:
		_, err = fmt.Fprintln(c.Out, entry)
	default:
		_, err = fmt.Fprint(c.Out, proven)
	}
	if err != nil || !ofEntry || entry.Verified() {
		return err
	}
	fmt.Fprintln(c.Err, unprovenResultAdvice)
	return cli.ExitVerify
}

const predecessorAdvice = "; for a receipt from before a recovery, add --genesis with the " +
	"recovered ledger's genesis"

const unprovenResultAdvice = `To prove the result, get a new receipt from the ledger (of a ` +
	`cluster: juno receipt --connect).
To verify the entry alone, remove the result: jq 'del(.result) | .answers = []'`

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
