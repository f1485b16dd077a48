package main

import (
	"flag"
	"fmt"
	"math"

	"juno/internal/cli"
)

// rangeEnd holds the flags with which juno log and juno verify end a range of entries. --to 6
// leaves out entry 6, although juno restore --to 6 keeps it. --through 6 includes it, so that a
// listing can show exactly the entries that such a restore would keep.
type rangeEnd struct{ to, through uint64 }

func (e *rangeEnd) add(set *flag.FlagSet) {
	set.Uint64Var(&e.through, "through", 0, "last `index` to include")
	set.Uint64Var(&e.to, "to", 0, "first `index` to leave out; 0 is the end of the log")
}

// String returns the flag as it was given.
func (e *rangeEnd) String() string {
	if e.through != 0 {
		return fmt.Sprint("--through ", e.through)
	}
	return fmt.Sprint("--to ", e.to)
}

// exclusive returns the index after the last entry of the range, or 0 for the end of the log. It
// notes on standard error that --to leaves its own entry out.
func (e *rangeEnd) exclusive(c cli.Console, given map[string]bool) (uint64, error) {
	switch {
	case given["through"] && given["to"]:
		return 0, cli.Usagef("give --through or --to, not both")
	case given["through"] && (e.through == 0 || e.through == math.MaxUint64):
		return 0, cli.Usagef("--through %d: no entry has that index", e.through)
	case given["through"]:
		return e.through + 1, nil
	case e.to != 0:
		fmt.Fprintf(c.Err, "note: --to %d excludes entry %[1]d; --through %[1]d includes it\n",
			e.to)
	}
	return e.to, nil
}
