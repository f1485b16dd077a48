package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/db/hopper/script"
	"juno/internal/cli"
)

// A command that is, or may be, in the ledger must not be reported as missing from it.
func TestReplSendsWithoutOutcome(t *testing.T) {
	b := newReleasedBooks(t)
	for _, c := range []struct {
		failure error
		want    string
		code    cli.ExitCode
	}{
		{fmt.Errorf("request 7: %w", juno.ErrUnknown), "this command may be in", cli.ExitUnknown},
		{fmt.Errorf("%w: disk full", errAfterSending), "this command is in", 1},
		{errors.New("no key"), "this command and those after it are not in", 1},
	} {
		var out strings.Builder
		in := strings.NewReader("(as $bank)\n(create-account! \"new\" always)\n:send\n")
		r := &repl{
			console: cli.Console{In: in, Out: &out, Err: &out}, path: b.path,
			deliver: func(context.Context, *script.Command) error { return c.failure },
		}
		err := r.run(t.Context())
		if cli.Code(err, juno.ErrUnknown) != c.code || !strings.Contains(out.String(), c.want) {
			t.Errorf("%v: the error is %v, after\n%s", c.failure, err, &out)
		}
	}
}
