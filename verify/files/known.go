package files

import (
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/internal/query/known"
	"juno/verify"
)

// knownEntry is a position that the caller requires, such as the head of last year's audit, and the
// hash that the history has at its index.
type knownEntry struct {
	want  juno.Pos
	found juno.Hash // the hash that the history has at want.Index
	held  bool      // whether the history includes that index
}

type knownEntries []knownEntry

func (o *Options) knownEntries() (all knownEntries) {
	for _, at := range append([]juno.Pos{o.Known}, o.AlsoKnown...) {
		if at != (juno.Pos{}) {
			all = append(all, knownEntry{want: at})
		}
	}
	return all
}

// observe records the hash of a position, if the caller knows that index.
func (all knownEntries) observe(at juno.Pos) {
	for i := range all {
		if k := &all[i]; k.want.Index == at.Index {
			k.found, k.held = at.Hash, true
		}
	}
}

// check adds a finding for each known position, which the history must pass through, and sets
// v.Known.
func (all knownEntries) check(v *verify.Verdict) {
	v.Known = len(all) > 0
	for _, k := range all {
		// log.Check asks only for the hash at k.want.Index, which has been looked up already.
		log := known.Log(v.Start.Index, v.Held.Index,
			func(juno.Index) (juno.Hash, bool) { return k.found, k.held })
		f := known.Finding(k.want, "", nil)
		if err := log.Check(k.want); err != nil { // rule: known
			f = known.Finding(k.want, k.describe(v), err)
		}
		if f.OK && isOfOriginal(v, k.want) {
			f = known.Finding(k.want, "a sandbox", errSandbox)
		}
		v.Findings, v.Known = append(v.Findings, f), v.Known && f.OK
	}
}

var errSandbox = errors.New("this is a sandbox, and does not continue the ledger of that entry")

// isOfOriginal reports whether at is an entry that an unpinned sandbox has copied from its
// original. A sandbox is a copy for tests, which anybody can make. Accepting such an entry would
// make the sandbox look like the original.
func isOfOriginal(v *verify.Verdict, at juno.Pos) bool {
	return !v.Pinned && slices.ContainsFunc(v.Recoveries, func(r verify.Recovery) bool {
		return r.SandboxOf != juno.ClusterID{} && at.Index <= r.Head.Index
	})
}

// describe returns the hash that the history has at the known index, or else the range of entries
// that it has.
func (k *knownEntry) describe(v *verify.Verdict) string {
	if k.held {
		return k.found.String()
	}
	return fmt.Sprintf("entries %d to %d", v.Start.Index+1, v.Held.Index)
}
