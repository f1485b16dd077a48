package state

import (
	"bytes"
	"slices"

	"juno"
)

// staged is a View of the state with the writes of the running command over it, for commands whose
// steps see each other. The writes are those of the effects, so resetting them is the rollback.
type staged struct {
	base    View
	fx      *Effects
	index   map[string]int // of the writes after the first stagedFew
	indexed int            // writes that find knows of
}

// stagedFew is how many writes are searched without a map.
const stagedFew = 8

// stage makes the run read its own writes.
func (r *run) stage() {
	if s := &r.m.staged; !r.isStaged() {
		*s = staged{base: r.view, fx: r.fx, indexed: stagedFew}
		r.view = s
	}
}

func (r *run) isStaged() bool { return r.view == View(&r.m.staged) }

// find returns the write of a key, or nil.
func (s *staged) find(key []byte) *Write {
	writes := s.fx.Writes
	for i := range min(len(writes), stagedFew) {
		if bytes.Equal(writes[i].Key, key) {
			return &writes[i]
		}
	}
	if len(writes) <= stagedFew {
		return nil
	}
	if s.index == nil {
		s.index = make(map[string]int)
	}
	for ; s.indexed < len(writes); s.indexed++ {
		s.index[string(writes[s.indexed].Key)] = s.indexed
	}
	if i, ok := s.index[string(key)]; ok {
		return &writes[i]
	}
	return nil
}

// put writes an element for which Get returned before.
func (s *staged) put(key, before, after []byte) {
	if w := s.find(key); w != nil {
		w.After = bytes.Clone(after)
		return
	}
	s.fx.write(key, before, after)
}

// Get implements View.
func (s *staged) Get(key []byte) ([]byte, error) {
	if w := s.find(key); w != nil {
		return w.After, nil
	}
	return s.base.Get(key)
}

// Scan implements View.
func (s *staged) Scan(prefix, from []byte, yield func(key, value []byte) bool) error {
	var own []*Element
	for _, w := range s.fx.Writes {
		if bytes.HasPrefix(w.Key, prefix) {
			own = append(own, &Element{w.Key, w.After})
		}
	}
	slices.SortFunc(own, compareElements)
	return scanOver(s.base.Scan, own)(prefix, from, yield)
}

// putBalance writes a balance for which Get returned before. However often a command does so, it
// counts as one change.
func (r *run) putBalance(key, before []byte, amount juno.Amount) error {
	if w := r.m.staged.find(key); w != nil {
		before = w.Before
	}
	last, err := balanceOf(before)
	if err != nil {
		return err
	}
	after := AppendBalance(r.m.value[:0], Balance{Amount: amount, Changes: last.Changes + 1})
	r.m.staged.put(key, before, after)
	return nil
}

// balanceOf is ParseBalance, with the zero Balance for an absent element.
func balanceOf(value []byte) (Balance, error) {
	if value == nil {
		return Balance{}, nil
	}
	return ParseBalance(value)
}
