package main

import (
	"cmp"
	"fmt"
	"io"

	"juno"
	"juno/internal/query/known"
)

// printFindings prints the results of a verification: one line for each check, and three for a
// check that has failed. It reports whether any check has failed. An undecided check does not count
// as failed.
func printFindings(w io.Writer, all []juno.Finding) (wrong bool) {
	for i := range all {
		f := &all[i]
		switch {
		case known.IsUndecided(f):
			fmt.Fprintf(w, "?   %-10s cannot tell, %s is not held\n", f.Check, checkedRange(f))
		// The signature of a dataset is about no single entry.
		case !f.OK && f.Check == "signature" && f.Expected == "" && f.Actual == "":
			wrong = true
			fmt.Fprintf(w, "BAD %-10s %s\n", f.Check, juno.Clean(f.Detail))
		case !f.OK:
			wrong = true
			fmt.Fprintf(w, "BAD %-10s %s: %s\n", f.Check, firstBad(f), juno.Clean(f.Detail))
			fmt.Fprintf(w, "    %-10s expected %s\n", "", juno.Clean(f.Expected))
			fmt.Fprintf(w, "    %-10s found    %s\n", "", juno.Clean(f.Actual))
		case f.Items == 0:
			fmt.Fprintf(w, "ok  %-10s %s\n", f.Check,
				cmp.Or(juno.Clean(f.Detail), "nothing to check"))
		default:
			fmt.Fprintf(w, "ok  %-10s %d checked, %s%s\n", f.Check, f.Items, checkedRange(f),
				detailSuffix(juno.Clean(f.Detail)))
		}
	}
	return wrong
}

func firstBad(f *juno.Finding) string {
	if f.FirstBad == 0 {
		return "before the first entry"
	}
	return fmt.Sprintf("first bad entry %d", f.FirstBad)
}

// checkedRange describes the entries that a check covers. They are [f.From, f.To).
func checkedRange(f *juno.Finding) string {
	if f.To <= f.From {
		return "no entries"
	}
	if f.To == f.From+1 {
		return fmt.Sprintf("entry %d", f.From)
	}
	return fmt.Sprintf("entries %d to %d", f.From, f.To-1)
}

func detailSuffix(detail string) string {
	if detail == "" {
		return ""
	}
	return "; " + detail
}
