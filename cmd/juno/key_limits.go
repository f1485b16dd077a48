package main

import (
	"context"
	"encoding/hex"
	"errors"
	"flag"
	"fmt"

	"juno"
	"juno/internal/command/journal"
)

// limitFlags adds the flags --scope and --quota, with which a new client gets its limits.
func limitFlags(set *flag.FlagSet) *juno.ClientLimits {
	limits := new(juno.ClientLimits)
	set.Func("scope", "limit the client to the accounts under this `prefix`; may be repeated",
		func(prefix string) error {
			limits.Scope = append(limits.Scope, prefix)
			return nil
		})
	set.Func("quota", "limit the `size` that the client may store, such as '500 MiB'; 0 makes it "+
		"read-only", func(size string) error {
		c, invalid := journal.Parse(`SetQuota "client" ` + size)
		if invalid != nil || c.Statements[0].Batch || c.Statements[0].Limit == journal.NoQuota {
			return errors.New("want a number of bytes, or a size such as '500 MiB'")
		}
		limits.Quota = &c.Statements[0].Limit
		return nil
	})
	return limits
}

// describeLimits returns some limits as the flags that ask for them, each after a blank.
func describeLimits(l juno.ClientLimits) (flags string) {
	for _, prefix := range l.Scope {
		flags += " --scope " + shellWord(juno.Clean(prefix))
	}
	if l.Quota != nil {
		flags += fmt.Sprint(" --quota ", *l.Quota)
	}
	return flags
}

// checkEnrolledWith fails unless the entry that has enrolled a key gave it the limits of op. A
// repeated command changes nothing, and must not pass for one that has limited the client.
func (k *keyOpCall) checkEnrolledWith(ctx context.Context, op *juno.KeyOp, at juno.Index) error {
	ledger, done, err := k.reader(ctx)
	if err != nil {
		return fmt.Errorf("look up the limits of the client: %w", err)
	}
	defer done()
	row, err := oneRow(ctx, ledger, juno.Query{
		Text: "SELECT payload FROM log WHERE log_index = ?", Args: juno.Args(juno.IndexValue(at)),
	}, 1)
	if err != nil {
		return fmt.Errorf("look up the limits of the client: %w", err)
	}
	if row != nil {
		payload, _ := hex.DecodeString(row[0].Text) // any other text is no change of keys
		first, err := juno.ParseKeyOp(payload)
		if err == nil && describeLimits(first.Limits()) == describeLimits(op.Limits()) {
			return nil
		}
	}
	return fmt.Errorf("%s was enrolled before, and not with these limits: an operator sets them "+
		"with the commands SetScope and SetQuota", juno.Clean(op.Subject))
}
