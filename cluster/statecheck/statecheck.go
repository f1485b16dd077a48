// Package statecheck compares a node's state hashes with those that the voters report
// (docs/internals/SPECIFICATION.md, H4).
//
// Hashes can be compared only at the same entry. A sample is a state hash with the position of that
// entry. An idle node takes a sample at its last entry. A busy one takes it before the first entry
// of a period of ledger time, which is the same entry on all nodes. It may skip periods, for
// example while it catches up. In the comments, f is the number of voters that may be faulty.
//
// The package is pure. Its caller takes the samples, sends the reports and acts on the verdict.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
package statecheck

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"juno"
)

// samplesKept bounds the samples of each node, and so how far apart two nodes may be and still be
// compared: five minutes under load.
const samplesKept = 64

// ErrDiffers is the error of a node whose state the voters contradict.
var ErrDiffers = errors.New("the state of this node differs from the other nodes'")

// Sample is a state hash with its position, such as 3f09… after entry 1200.
type Sample struct {
	Pos   juno.Pos
	State juno.Hash
}

// BeginsPeriod reports whether the state before the entry e is sampled. before is the time of
// the preceding entry. No sample is taken before a command of a client's batch, so that a batch
// is never divided.
func BeginsPeriod(before juno.Millis, e *juno.Entry, period juno.Millis) bool {
	if e.Time == before || e.Time/period == before/period {
		return false
	}
	return e.Type != juno.EntryCommand || !juno.IsBatched(e.Payload)
}

// Needed returns how many voters must agree to overrule a node, which is normally f+1. Where f
// is 0 it is still two, so that one wrong voter of three does not stop the others. If there is
// only one voter, it alone overrules its observers.
func Needed(c *juno.EpochConfig) int { return min(max(c.Faulty()+1, 2), len(c.Voters)) }

// Table holds the recent samples of all nodes, oldest first.
type Table map[juno.NodeID][]Sample

// Add records samples of a node, and keeps its newest samplesKept. A sample replaces the node's
// earlier one at the same index, as happens after a rebuild.
func (t Table) Add(node juno.NodeID, samples ...Sample) {
	all := t[node]
	for _, s := range samples {
		all = slices.DeleteFunc(all, func(old Sample) bool { return old.Pos.Index == s.Pos.Index })
		all = append(all, s)
	}
	t[node] = all[max(0, len(all)-samplesKept):]
}

// Report returns the newest samples of a node, which it sends to the other nodes.
func (t Table) Report(node juno.NodeID) Report {
	all := t[node]
	return Report{node, slices.Clone(all[max(0, len(all)-samplesSent):])}
}

// Verdict is a sample beside the hash that enough other voters have there. For example, node3 has
// 3f09… after entry 1200, where node1 and node2 have 77c1….
type Verdict struct {
	Own    Sample
	Agreed juno.Hash
	Voters []juno.NodeID // empty if the verdict is from a checkpoint or a stored record
}

// Err returns nil if the hashes are equal, and otherwise an ErrDiffers.
func (v *Verdict) Err() error {
	if v.Own.State == v.Agreed {
		return nil
	}
	where := "in the checkpoint"
	if len(v.Voters) > 0 {
		names := make([]string, len(v.Voters))
		for i, id := range v.Voters {
			names[i] = id.String()
		}
		where = "on " + strings.Join(names, ", ")
	}
	return fmt.Errorf("%w: after entry %d it is %s here, and %s %s", ErrDiffers, v.Own.Pos.Index,
		v.Own.State.Short(), v.Agreed.Short(), where)
}

// Compare returns the verdict on a node's newest sample that enough other voters confirm or
// contradict, or nil if there is no such sample. If enough voters confirm that sample and
// enough contradict it, it counts as contradicted.
func (t Table) Compare(node juno.NodeID, c *juno.EpochConfig) *Verdict {
	for _, own := range slices.Backward(t[node]) {
		voters := make(map[juno.Hash][]juno.NodeID)
		for _, m := range c.Voters {
			at := slices.IndexFunc(t[m.ID], func(s Sample) bool { return s.Pos == own.Pos })
			if at < 0 || m.ID == node {
				continue
			}
			hash := t[m.ID][at].State
			voters[hash] = append(voters[hash], m.ID)
			if hash != own.State && len(voters[hash]) >= Needed(c) {
				return &Verdict{own, hash, voters[hash]}
			}
		}
		// f+1 other voters suffice to confirm a sample, because one of them is correct. The
		// threshold is not Needed, which a voter could never reach in a ledger of two voters.
		if len(voters[own.State]) > c.Faulty() {
			return &Verdict{own, own.State, voters[own.State]}
		}
	}
	return nil
}

// Dispute returns the newest sample of a node that another voter has too, if that voter contradicts
// it and none confirms it. It returns nil unless f is 0: otherwise the other voter may be faulty,
// and the remaining ones decide.
func (t Table) Dispute(node juno.NodeID, c *juno.EpochConfig) (dispute *Verdict) {
	if c.Faulty() > 0 {
		return nil
	}
	for _, own := range slices.Backward(t[node]) {
		for _, m := range c.Voters {
			at := slices.IndexFunc(t[m.ID], func(s Sample) bool { return s.Pos == own.Pos })
			if at < 0 || m.ID == node {
				continue
			}
			if t[m.ID][at].State == own.State {
				return nil
			}
			dispute = &Verdict{own, t[m.ID][at].State, []juno.NodeID{m.ID}}
		}
		if dispute != nil {
			break
		}
	}
	return dispute
}
