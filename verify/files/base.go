package files

import (
	"cmp"
	"errors"
	"iter"
	"slices"

	"juno"
	"juno/db"
	"juno/db/audit"
	"juno/db/executor"
	"juno/db/state"
	"juno/internal/access/budget"
	"juno/verify"
)

// The executor's cache gets 1/cacheShare of the memory of a verification.
const cacheShare = 32

// cacheBytes returns the size of the executor's cache.
func (o *Options) cacheBytes() int {
	return int(min(max(o.memoryLeft(nil)/cacheShare, budget.CacheBytesMin), cacheBytesMax))
}

// cacheBytesMax holds some 25 million balances, and fits an int on every platform.
const cacheBytesMax = 1 << 30

// startState is the state that an audit begins with. An audit is one pass of package db/audit over
// the log.
type startState struct {
	// memory holds the elements that decide whether a command is admitted, such as the clients'
	// keys. If the temporary ledger cannot be opened, it holds all other elements too.
	memory *audit.Memory
	ledger *db.Ledger // the temporary ledger that executes the entries; may be nil
}

// loadState loads the base, or the genesis if base is nil. If execute is set, it opens a temporary
// ledger, so that entries are executed as in a node. If that ledger fails to open before it reads
// any of the base's elements, the state stays in memory instead. That happens if TMPDIR is missing
// or read-only, as in many containers. The error is db.ErrBase if the ledger finds that the
// elements are not a valid state.
func (o *Options) loadState(g *juno.Genesis, base *db.Base, execute bool) (*startState, error) {
	s := &startState{memory: audit.NewMemory(o.memoryLeft(nil))}
	elements := genesisElements(g)
	options := db.Options{Genesis: g, CacheBytes: o.cacheBytes()}
	// read says that the temporary ledger has asked for the elements. As it reads them, s.read
	// copies the ones that admit commands into memory.
	read := false
	var failed error
	if base != nil {
		elements = base.Elements
		options.Base = func() (*db.Base, error) {
			return &db.Base{Pos: base.Pos, Elements: func(yield func(state.Element, error) bool) {
				read = true
				failed = s.read(elements, false, yield)
			}}, nil
		}
	}
	var errOpen error
	if execute {
		s.ledger, errOpen = db.OpenTemporary(options)
	}
	// The elements of an export can be read only once. If the ledger has begun to read them, there
	// is no falling back to memory. Otherwise read them now, and keep all of them if the ledger
	// could not be opened.
	if read {
		failed = cmp.Or(failed, errOpen)
	} else {
		failed = s.read(elements, errOpen != nil, func(state.Element, error) bool { return true })
	}
	if failed != nil {
		return nil, errors.Join(failed, s.close())
	}
	return s, nil
}

// read passes elements to yield, and copies into s.memory either all of them, or only those that
// admit commands.
func (s *startState) read(
	elements iter.Seq2[state.Element, error], all bool, yield func(state.Element, error) bool,
) error {
	for e, err := range elements {
		if err == nil && (all || state.KindOf(e.Key).Admits()) {
			err = s.memory.Put(e.Key, e.Value)
		}
		if !yield(e, err) || err != nil {
			return err
		}
	}
	return nil
}

func genesisElements(g *juno.Genesis) iter.Seq2[state.Element, error] {
	return func(yield func(state.Element, error) bool) {
		all, err := state.Genesis(g)
		if err != nil {
			yield(state.Element{}, err)
		}
		for _, e := range all {
			if !yield(e, nil) {
				return
			}
		}
	}
}

// configure sets the options of an audit so that it begins with this state.
func (s *startState) configure(to *audit.Options, o *Options, checkpoints *executor.Checkpoints) {
	given := executor.State{View: s.memory, Checkpoints: checkpoints}
	if s.ledger != nil {
		given.Executor = s.ledger
	}
	to.State, to.StateBytesMax = given, o.memoryLeft(s.memory)
}

// close removes the files of the temporary ledger. s may be nil.
func (s *startState) close() error {
	if s == nil || s.ledger == nil {
		return nil
	}
	return s.ledger.Close()
}

// badState returns the finding for a snapshot whose elements are not a valid state.
func badState(at juno.Index, err error) juno.Finding {
	return bad(checkSnapshot, at, "elements of a state", "other bytes", err)
}

// addCheckpoints adds the finding that compares the replay's state hashes with the checkpoint
// certificates. It adds nothing unless entries were executed.
func addCheckpoints(v *verify.Verdict, m *verify.Memberships, c *executor.Checkpoints) {
	executed := func(f juno.Finding) bool { return f.Check == audit.CheckState }
	if i := slices.IndexFunc(v.Findings, executed); i >= 0 {
		v.Findings = append(v.Findings, c.Finding(m, v.Findings[i].From, v.Findings[i].To))
	}
}
