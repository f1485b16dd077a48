package main

import (
	"flag"
	"math"

	"juno/internal/cli"
)

// rangeEnd holds the flags with which juno log and juno verify end a range of entries. --through 6
// includes entry 6. --to is known only to be refused: a user who knows juno restore --to expects
// that it includes its entry, and one who knows the half-open ranges of SQL expects that it does
// not.
type rangeEnd struct{ to, through uint64 }

func (e *rangeEnd) add(set *flag.FlagSet) {
	set.Uint64Var(&e.through, "through", 0, "last `index` to include")
	set.Uint64Var(&e.to, "to", 0, "refused; write --through with the last `index` to include")
}

// exclusive returns the index after the last entry of the range, or 0 for the end of the log.
func (e *rangeEnd) exclusive(given map[string]bool) (uint64, error) {
	switch {
	case given["to"] && e.to > 1:
		return 0, cli.Usagef("--to is ambiguous here: write --through %d to include entry %[1]d, "+
			"or --through %d to end before it", e.to, e.to-1)
	case given["to"]:
		return 0, cli.Usagef("--to is ambiguous here: write --through with the last entry to " +
			"include, or no flag for the end of the log")
	case !given["through"]:
		return 0, nil
	case e.through == 0 || e.through == math.MaxUint64:
		return 0, cli.Usagef("--through %d: no entry has that index", e.through)
	}
	return e.through + 1, nil
}
