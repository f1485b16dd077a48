package files

import (
	"errors"
	"fmt"

	"juno"
	"juno/verify"
)

// knownEntry is a position that the caller requires, such as the head of last year's audit, and the
// hash that the history has at its index.
type knownEntry struct {
	want  juno.Pos
	found juno.Hash
	held  bool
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

// pass notes a position of the history.
func (all knownEntries) pass(at juno.Pos) {
	for i := range all {
		if k := &all[i]; k.want.Index == at.Index {
			k.found, k.held = at.Hash, true
		}
	}
}

// judge requires the history to go through every position.
func (all knownEntries) judge(v *verify.Verdict) {
	v.Known = len(all) > 0
	for _, k := range all {
		at, found := k.want.Index, k.found.String()
		if !k.held {
			found = fmt.Sprintf("entries %d to %d", v.Start.Index+1, v.Held.Index)
		}
		f := juno.Finding{Check: checkKnown, From: at, To: at + 1, Items: 1, OK: true}
		if !k.held || k.found != k.want.Hash { // rule: known
			f = bad(checkKnown, at, k.want.Hash.String(), found,
				errors.New("this is not the history that you know, or it is cut off"))
		}
		v.Findings, v.Known = append(v.Findings, f), v.Known && f.OK
	}
}
