package main

import (
	"fmt"
	"io"
	"os"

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
		return printJSON(c.Out, proven.Record())
	}
	fmt.Fprintln(c.Out, proven)
	return nil
}
