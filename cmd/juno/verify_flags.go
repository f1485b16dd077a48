package main

import (
	"flag"
	"maps"
	"slices"
	"strings"

	"juno/internal/cli"
)

// String names the kind in messages.
func (k pathKind) String() string {
	return [...]string{
		kindDirectory: "a ledger's directory", kindExport: "an export", kindSnapshot: "a snapshot",
		kindReceipt: "a receipt", kindDataset: "a dataset", kindArchive: "an archive",
		kindAudit: "an audit package",
	}[k]
}

var everyKind = []pathKind{
	kindDirectory, kindExport, kindArchive, kindSnapshot, kindReceipt, kindDataset, kindAudit,
}

// verifyFlagKinds says which kinds of path each flag of juno verify applies to. With any other kind
// the flag is an error: ignoring it would let exit code 0 stand for a check that never ran.
var verifyFlagKinds = map[string][]pathKind{
	"format":     everyKind,
	"ledger":     everyKind,
	"unpinned":   everyKind,
	"any-result": {kindReceipt},
	"known":      {kindDirectory, kindExport, kindArchive, kindSnapshot, kindReceipt, kindAudit},
	"witness":    {kindDirectory, kindExport, kindArchive, kindReceipt, kindAudit},
	"least":      {kindDirectory, kindExport, kindArchive, kindReceipt, kindAudit},
	"checkpoint": {kindDirectory, kindExport, kindArchive},
	"from":       {kindDirectory, kindExport, kindArchive},
	"through":    {kindDirectory, kindExport, kindArchive},
	"hash-only":  {kindDirectory, kindExport, kindArchive},
	"signatures": {kindDirectory, kindExport, kindArchive},
	"replay":     {kindDirectory, kindExport, kindArchive},
	"memory":     everyKind,
	"state":      {kindDirectory},
	"earlier":    {kindDirectory, kindArchive},
	"against":    everyKind,
	"genesis":    {kindReceipt},
}

// checkFlags refuses flags that do not apply to a kind of path, or that contradict each other.
func (v *verifyCall) checkFlags(kind pathKind, path string) (err error) {
	given := cli.GivenFlags(v.set)
	if v.to, err = v.end.exclusive(given); err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(given)) {
		if kinds := verifyFlagKinds[name]; !slices.Contains(kinds, kind) {
			names := make([]string, len(kinds))
			for i, k := range kinds {
				names[i] = k.String()
			}
			return cli.Usagef("--%s does not apply to %s, which is %s; it applies to %s", name,
				path, kind, strings.Join(names, ", "))
		}
	}
	switch {
	case v.hashOnly && (given["signatures"] && v.signatures || given["replay"] && v.replay):
		return cli.Usagef("--hash-only leaves out what --signatures and --replay ask for")
	case given["state"] && v.state && !v.comparesState():
		return cli.Usagef("--state needs the whole replay: not with --hash-only, --replay=false, " +
			"--from or --through")
	case given["memory"] && v.against == "" && !slices.Contains(verifyFlagKinds["replay"], kind):
		return cli.Usagef("--memory applies to %s only with --against", kind)
	}
	return refuseEmpty(v.set, "ledger", "against", "checkpoint", "genesis")
}

// comparesState reports whether state/ is compared with the replay.
func (v *verifyCall) comparesState() bool {
	return v.state && v.replay && !v.hashOnly && v.from <= 1 && v.to == 0
}

// refuseEmpty refuses flags with an empty value, as an unset shell variable gives: the check that
// they ask for would not run.
func refuseEmpty(set *flag.FlagSet, names ...string) error {
	given := cli.GivenFlags(set)
	for _, name := range names {
		if given[name] && set.Lookup(name).Value.String() == "" {
			return cli.Usagef("--%s is empty: give a value, or leave the flag out", name)
		}
	}
	return nil
}
