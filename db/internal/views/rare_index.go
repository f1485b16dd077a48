package views

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/db/hopper"
	"juno/db/internal/books"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/command/journal"
)

// The state shows neither cosignatures nor a setting that a group has changed and put back. So the
// first query for either reads the log, and the ledger keeps what it found, as for reversals. That
// pass parses only the few commands that can have changed an account.

// rareEntries is what the entries from first to through have of both. It does not change.
type rareEntries struct {
	first, through juno.Index
	altered        []alteration // the statements that may have changed an existing account
	cosigned       []juno.Index // the first rareMax
}

type alteration struct {
	index   juno.Index
	account uint32 // see accountHash
}

// rareMax bounds each list that a ledger keeps so. Later entries are read each time.
const rareMax = 1 << 20

// rareEntries returns the ledger's index. It first extends that over a range which continues it, or
// over a later one once the view has read as many entries without the index as that takes.
func (v *View) rareEntries(over span) (*rareEntries, error) {
	stored, first := v.l.rare.Load(), v.l.FirstEntry()
	known := stored
	if known == nil || first < known.first {
		known = &rareEntries{first: first, through: first - 1}
	}
	from := max(known.through+1, first)
	if from >= over.to {
		return known, nil
	}
	if over.from > from+v.rareMisses {
		v.rareMisses += over.to - over.from
		return known, nil
	}
	longer, err := v.findRare(*known, span{from, over.to})
	if err == nil {
		v.l.rare.CompareAndSwap(stored, longer)
	}
	return longer, err
}

// findRare adds the entries of a range to a copy of an index.
func (v *View) findRare(x rareEntries, in span) (*rareEntries, error) {
	x.altered, x.cosigned = slices.Clip(x.altered), slices.Clip(x.cosigned)
	entries := rangeScan{
		Range: sql.Range{From: in.from, To: in.to}, ctx: v.ctx, size: stretchEntries,
		decoder: v.newDecoder(depthResult), held: v.buffer(),
	}
	defer entries.close()
	for len(x.altered) < rareMax && entries.From < entries.To {
		stretch, err := entries.load()
		for i := 0; i < len(stretch) && err == nil; i++ {
			err = x.add(v, &stretch[i])
		}
		if err != nil {
			return nil, err
		}
		entries.decoder.spare = stretch
	}
	return &x, nil
}

var setAccountWord = []byte(journal.SetAccount.String())

// add takes an entry with its result. Commands and effects spell out the words that it looks for.
func (x *rareEntries) add(v *View, e *decoded) error {
	x.through = e.Index
	if e.cosigners != "" && len(x.cosigned) < rareMax {
		x.cosigned = append(x.cosigned, e.Index)
	}
	if !bytes.Contains(e.Payload, setAccountWord) &&
		!strings.Contains(e.result.Program, string(hopper.OpRotate)) {
		return nil
	}
	e, err := v.entryAt(depthOps, e.Index)
	if err != nil {
		return err
	}
	for i := range e.statements {
		st := &e.statements[i]
		if st.Verb == journal.SetAccount {
			x.altered = append(x.altered, alteration{e.Index, accountHash(st.Account.Name)})
		}
		for j := range st.Ops {
			if o := &st.Ops[j]; o.Kind == hopper.OpRotate {
				x.altered = append(x.altered, alteration{e.Index, accountHash(o.Account)})
			}
		}
	}
	return nil
}

// alteringEntries returns the entries of a range that may make or change one account.
func (v *View) alteringEntries(r sql.Range, name string, created juno.Index) (spans, error) {
	over := span{r.From, r.To}
	if r.From <= created { // the query has no lower bound of its own
		over.from = 0
	}
	known, err := v.rareEntries(over)
	if err != nil {
		return nil, err
	}
	found, hash := spans{{created, created + 1}, {known.through + 1, r.To}}, accountHash(name)
	for _, a := range known.altered {
		if a.account == hash {
			found = found.add(a.index)
		}
	}
	return found.normalize().intersect(spans{{v.firstEntry(r.From), r.To}}), nil
}

// changingEntries returns at least the entries of a range that make or change any account.
func (v *View) changingEntries(in span) (spans, error) {
	known, err := v.rareEntries(in)
	if err != nil || known.through < in.from {
		return spans{in}, err
	}
	made, err := v.creations(in.to)
	if err != nil {
		return nil, err
	}
	found := made.all.after(in.from).intersect(spans{in})
	i, _ := slices.BinarySearchFunc(known.altered, in.from,
		func(a alteration, index juno.Index) int { return cmp.Compare(a.index, index) })
	for ; i < len(known.altered) && known.altered[i].index < in.to; i++ {
		found = found.add(known.altered[i].index)
	}
	return append(found, span{min(known.through, made.through) + 1, in.to}), nil
}

// cosignedEntries returns at least the entries of a range that have a cosignature.
func (v *View) cosignedEntries(in span) (found spans, _ error) {
	known, err := v.rareEntries(in)
	if err != nil {
		return nil, err
	}
	all, through := known.cosigned, known.through
	if len(all) == rareMax {
		through = all[rareMax-1]
	}
	for i, _ := slices.BinarySearch(all, in.from); i < len(all) && all[i] < in.to; i++ {
		found = found.add(all[i])
	}
	return append(found, span{through + 1, in.to}), nil
}

// creations has at least the entries up to through that made an account. It does not change. It
// comes from the state, because in an open ledger any payment can be one.
type creations struct {
	through juno.Index
	all     spans
}

// creationsShare is the part of the log, 1/n, that is read before all accounts are read again.
const creationsShare = 16

// creations returns a list that lacks few of the entries before an index.
func (v *View) creations(to juno.Index) (*creations, error) {
	stored := v.l.created.Load()
	known := cmp.Or(stored, &creations{})
	few := max(min(stretchEntries, v.l.blockEntries), known.through/creationsShare)
	if to <= known.through+1+few {
		return known, nil
	}
	all, err := v.findCreations()
	if err != nil {
		return nil, err
	}
	known = &creations{v.at, all}
	v.l.created.CompareAndSwap(stored, known)
	return known, nil
}

func (v *View) findCreations() (all spans, _ error) {
	w := v.walkKeys([]byte{byte(state.KindAccount)}, books.Keys{}, v.at)
	defer w.Close()
	for len(all) < rareMax {
		more, err := w.advance()
		if err = cmp.Or(err, v.ctx.Err()); !more || err != nil {
			return slices.Clone(all.normalize()), err
		}
		a, err := state.ParseAccount(w.Value)
		if err != nil {
			return nil, v.l.store.Damaged(fmt.Errorf("account %.80q: %w", w.Key, err))
		}
		all = all.add(a.Created)
	}
	return spans{{1, v.at + 1}}, nil
}
