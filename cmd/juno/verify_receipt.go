package main

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"strings"

	"juno"
	"juno/internal/cli"
	"juno/verify"
)

func verifyReceipt(
	c cli.Console, path string, pinned juno.ClusterID, witnesses *verify.Witnesses, format string,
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
	if juno.IsQueryReceipt(text) {
		return verifyQueryReceipt(c, path, text, pinned, witnesses, format)
	}
	r, err := juno.ParseReceipt(text)
	if err != nil {
		return refuse(c, path, err, format)
	}
	proven, err := verify.Receipt(r, pinned)
	if err == nil && witnesses != nil {
		err = proven.Witness(witnesses)
	}
	if err != nil {
		return refuse(c, path, err, format)
	}
	if format == "json" {
		err = printJSON(c.Out, proven.Record())
	} else {
		_, err = fmt.Fprintln(c.Out, proven)
	}
	if err != nil || proven.Verified() {
		return err
	}
	fmt.Fprintln(c.Err, unprovenResultAdvice)
	return cli.ExitVerify
}

func verifyQueryReceipt(
	c cli.Console, path string, text []byte, pinned juno.ClusterID, witnesses *verify.Witnesses,
	format string,
) error {
	r, err := juno.ParseQueryReceipt(text)
	if err != nil {
		return refuse(c, path, err, format)
	}
	proven, err := verify.QueryReceipt(r, pinned)
	if err == nil && witnesses != nil {
		err = proven.Witness(witnesses)
	}
	if err != nil {
		return refuse(c, path, err, format)
	}
	if format == "json" {
		return printJSON(c.Out, proven)
	}
	_, err = fmt.Fprint(c.Out, proven)
	return err
}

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
