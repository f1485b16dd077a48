package main

import (
	"errors"
	"flag"
	"strconv"
	"strings"

	"juno"
	"juno/internal/cli"
)

// The flags --ledger and --known each ask for a check. A repeated one must not replace the first,
// or exit code 0 would stand for a check that never ran.

// ledgerHash is the value of --ledger.
type ledgerHash string

func ledgerFlag(set *flag.FlagSet, usage string) *string {
	hash := new(string)
	set.Var((*ledgerHash)(hash), "ledger", usage)
	return hash
}

// String implements flag.Value.
func (h *ledgerHash) String() string { return string(*h) }

// Set implements flag.Value.
func (h *ledgerHash) Set(text string) error {
	if *h != "" && !strings.EqualFold(text, string(*h)) {
		return errors.New("an earlier --ledger names another ledger")
	}
	*h = ledgerHash(text)
	return nil
}

// parsePin parses the value of --ledger. An empty text gives the zero hash, which accepts any
// ledger.
func parsePin(text string) (pinned juno.ClusterID, err error) {
	if text == "" {
		return pinned, nil
	}
	if pinned, err = juno.ParseHash(text); err == nil && pinned == (juno.ClusterID{}) {
		err = errors.New("no ledger's hash is all zeros")
	}
	if err != nil {
		return pinned, cli.Usagef(
			"--ledger %q: want the whole hash, which juno status --format json shows (%v)",
			text, err)
	}
	return pinned, nil
}

func knownFlag(set *flag.FlagSet) *texts {
	known := new(texts)
	set.Var(known, "known",
		"require this entry, `INDEX/HASH`, such as the head from an earlier run; may be repeated")
	return known
}

// parseKnown reads the values of --known.
func parseKnown(values texts) (all []juno.Pos, _ error) {
	for _, text := range values {
		index, hash, _ := strings.Cut(text, "/")
		n, err := strconv.ParseUint(index, 10, 64)
		at := juno.Pos{Index: juno.Index(n)}
		if err == nil {
			at.Hash, err = juno.ParseHash(hash)
		}
		if err != nil || n == 0 {
			return nil, cli.Usagef("--known %q: want the index of an entry, a slash and its whole "+
				"hash, as juno verify shows the head", text)
		}
		all = append(all, at)
	}
	return all, nil
}
