package archive

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/snapshot"
	"juno/snapshot/relay"
)

var (
	// ErrDamaged means that an archive has files that are named like parts and cannot be read as
	// such, beside the parts that make up its history. Errors that wrap it also wrap
	// snapshot.ErrCorrupt.
	ErrDamaged = errors.New("the archive has damaged files")
	// ErrConflict means that the parts of an archive disagree about an entry, with each other or
	// with the ledger that is being archived. Errors that wrap it also wrap snapshot.ErrCorrupt.
	ErrConflict = errors.New("the archive has conflicting histories")
)

// namesShown is how many files a message names.
const namesShown = 20

func listNames(names []string) string {
	if more := len(names) - namesShown; more > 0 {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:namesShown], ", "), more)
	}
	return strings.Join(names, ", ")
}

// overlaps reads the listed parts that overlap a chain and are not in it. It returns the names of
// the damaged parts, or ErrConflict if an intact one has another history than the chain. sound has
// the parts that no earlier check has found damaged.
func (r *reader) overlaps(chain, sound []Part) (damaged []string, err error) {
	end, used, intact := juno.Index(0), map[string]bool{}, map[string]bool{}
	for _, p := range chain {
		end, used[p.Name] = p.To-1, true
	}
	for _, p := range sound {
		intact[p.Name] = true
	}
	var others []Part
	for _, p := range r.listing.all {
		if !intact[p.Name] {
			damaged = append(damaged, p.Name)
		} else if !used[p.Name] && p.From <= end && !r.skips(p) {
			others = append(others, p)
		}
	}
	hashes, err := r.hashesAround(chain, others)
	if err != nil {
		return nil, err
	}
	var conflicting []Part
	for _, p := range others {
		switch same, err := r.agrees(&p, min(p.To-1, end), hashes); {
		case errors.Is(err, snapshot.ErrCorrupt):
			damaged = append(damaged, p.Name)
		case err != nil:
			return nil, err
		case !same:
			conflicting = append(conflicting, p)
		}
	}
	if len(conflicting) > 0 { // rule: archive-conflict
		return nil, conflict(chain, conflicting)
	}
	return damaged, nil
}

// conflict returns an ErrConflict that names the conflicting parts, and the parts of the chain that
// they overlap.
func conflict(chain, conflicting []Part) error {
	var ours, theirs []string
	for _, p := range conflicting {
		theirs = append(theirs, p.Name)
	}
	for _, p := range chain {
		overlaps := func(q Part) bool { return q.From < p.To && p.From < q.To }
		if slices.ContainsFunc(conflicting, overlaps) {
			ours = append(ours, p.Name)
		}
	}
	return corruptError{fmt.Errorf("%w: one in %s, another in %s. To keep the history of a "+
		"directory, archive it to a new location. Without such a directory, copy the files of one "+
		"history to another place, and verify them there with --known", ErrConflict,
		listNames(ours), listNames(theirs))}
}

// hashesAround returns the chain's hashes at the entry before each of the other parts, and at the
// last entry that each has in common with the chain. The hash is zero where the chain's parts do
// not show it, as before the chain's snapshot.
func (r *reader) hashesAround(chain, others []Part) (map[juno.Index]juno.Hash, error) {
	hashes := map[juno.Index]juno.Hash{}
	// Enter the wanted indexes as keys with a zero hash, and then read the chain up to the last of
	// them.
	t, end := r.hashing(hashes), juno.Index(0)
	for _, p := range others {
		last := min(p.To, chain[len(chain)-1].To) - 1
		hashes[p.From-1], hashes[last], end = juno.Hash{}, juno.Hash{}, max(end, last)
	}
	for i := 0; i < len(chain) && chain[i].From <= end; i++ {
		p := &chain[i]
		if r.skips(*p) {
			continue
		}
		if err := r.contents(p, t); err != nil {
			return nil, err
		}
	}
	return hashes, nil
}

// agrees reads a part, and reports whether it has the same history as the chain up to the entry
// last. It also reports true if the two cannot be compared. hashes is the result of hashesAround.
func (r *reader) agrees(p *Part, last juno.Index, hashes map[juno.Index]juno.Hash) (bool, error) {
	var none juno.Hash
	got, want := map[juno.Index]juno.Hash{last: none}, hashes[last]
	t := r.hashing(got)
	t.At.Hash = hashes[p.From-1]
	// The hashes of the part's entries mean something only if the hash before them is known. It can
	// come from the chain, from the receiver's last position, or from the part's own snapshot.
	// Otherwise only the part's certificate can be compared.
	anchored := t.At.Hash != none || p.From <= r.after.Index || p.State
	if err := r.contents(p, t); err != nil {
		return false, err
	}
	if want == none {
		return true, nil // it ends before the chain's state
	}
	if t.Proven.Index == last && t.Proven.Hash != want {
		return false, nil
	}
	// Without a known hash to compare, there is no evidence of a conflict.
	return !anchored || got[last] == none || got[last] == want, nil
}

// hashing returns a receiver that stores in hashes the chain hash of each entry whose index is
// already a key of that map.
func (r *reader) hashing(hashes map[juno.Index]juno.Hash) *relay.Tracer {
	t := relay.Trace(func(at juno.Pos, _ *juno.Entry) {
		if _, wanted := hashes[at.Index]; wanted {
			hashes[at.Index] = at.Hash
		}
	})
	t.Given = r.after
	return t
}
