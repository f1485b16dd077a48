package columns

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sort"
	"sync"

	"juno"
	"juno/vfs"
)

// Log is what blocks are derived from. Its methods may be called from many goroutines.
type Log interface {
	// Bounds returns the entries [first, end) that the log holds and whose results are known.
	Bounds() (first, end juno.Index)
	// Pos returns the position of an entry, or of the one before the first.
	Pos(index juno.Index) (juno.Pos, error)
	// Read adds entries to a builder until it reaches to or its Limit.
	Read(ctx context.Context, b *Builder, to juno.Index) error
	// Follow is Read for the newest block, and may use what execution has left for it. It is called
	// by one goroutine at a time.
	Follow(ctx context.Context, b *Builder, to juno.Index) error
}

// Options is what a store is made with.
type Options struct {
	FS  vfs.FS
	Dir string
	Log Log
	// BlockEntries is at most BlockEntriesMax.
	BlockEntries int
	// Writable returns why no file may be changed now, or nil.
	Writable func() error
	// Damaged, if not nil, is told of a file with wrong bytes. They are not used, and are made
	// again from the log. It must not call the store.
	Damaged func(file string)
}

// Store keeps the blocks of a log in files, and the rows after the last of them in memory. It reads
// nothing until it is used. Its methods may be called from many goroutines.
type Store struct {
	o Options

	mu     sync.Mutex
	listed bool     // blocks are those of the files
	blocks []*block // consecutive
	names  *names   // nil until they are read
	open   *Builder // the entries after blocks; nil as long as names
	buffer []byte
	// cleaned says that there is no segment file without a block.
	cleaned bool
	// Blocks in memory: what open had when it was last scanned, and what the log still has of a
	// block whose start it has dropped.
	newest, oldest *block
	// damaged are the names of the files in which bytes were found to be wrong.
	damaged []string
}

// rebuildBytes is about the memory that it takes to make a block from the log.
const rebuildBytes = 6 << 20

// NewStore returns the store of a directory.
func NewStore(o Options) *Store { return &Store{o: o} }

// forget makes the next use read the files again.
func (s *Store) forget() {
	s.listed, s.cleaned = false, false
	s.blocks, s.names, s.open, s.newest, s.oldest = nil, nil, nil, nil, nil
}

// stored returns the entry after the last block in a file; first is the first of the log.
func (s *Store) stored(first juno.Index) juno.Index {
	if len(s.blocks) == 0 {
		return first
	}
	return s.blocks[len(s.blocks)-1].to
}

// reached returns the first entry whose rows the store lacks.
func (s *Store) reached(first juno.Index) juno.Index {
	if s.open != nil {
		return s.open.next
	}
	return s.stored(first)
}

// Build writes the blocks that the entries before to fill, and removes those that the log has
// dropped. It reads no entry unless there are enough for a block.
func (s *Store) Build(ctx context.Context, to juno.Index) error {
	for {
		done, err := s.buildOne(ctx, to)
		if done || err != nil {
			return err
		}
	}
}

func (s *Store) buildOne(ctx context.Context, to juno.Index) (done bool, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	first, err := s.list(ctx)
	if err != nil || to < s.stored(first)+juno.Index(s.o.BlockEntries) {
		return true, err
	}
	return false, s.step(ctx, first, to)
}

// step adds entries before to to the open block, and writes it if it is full.
func (s *Store) step(ctx context.Context, first, to juno.Index) error {
	if s.open == nil {
		return s.readNames(ctx, first)
	}
	err := s.o.Log.Follow(ctx, s.open, to)
	if s.open.putAccounts(); err != nil || s.open.err != nil {
		return errors.Join(err, s.open.err)
	}
	if s.open.next < s.open.Limit() {
		return nil
	}
	return s.seal()
}

// Scan returns the rows of the entries [from, to), which must be projected. It first makes the
// blocks that are missing, unless that means reading more than behindMax entries. It returns nil
// then, and if blocks cannot be made: the caller reads the log, and meets what is wrong with that.
func (s *Store) Scan(
	ctx context.Context, t Table, from, to juno.Index, behindMax uint64,
) (Scan, error) {
	blocks, n, err := s.cover(ctx, from, to, behindMax)
	if err != nil {
		return nil, ctx.Err()
	}
	return s.newScan(ctx, t, within(partsOf(blocks), from, to), n)
}

// cover returns the blocks with the entries [from, to), and their dictionaries.
func (s *Store) cover(
	ctx context.Context, from, to juno.Index, behindMax uint64,
) (blocks []*block, n *names, err error) {
	for n == nil && err == nil {
		blocks, n, err = s.covering(ctx, from, to, behindMax)
	}
	return blocks, n, err
}

var errBehind = errors.New("columns: too many entries are in no block")

// covering returns the blocks with the entries [from, to), or takes a step towards having them and
// returns no names.
func (s *Store) covering(
	ctx context.Context, from, to juno.Index, behindMax uint64,
) (blocks []*block, n *names, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	first, err := s.list(ctx)
	if err != nil {
		return nil, nil, err
	}
	if from = max(from, first); from >= to {
		return nil, &names{}, nil
	}
	if reached := s.reached(first); s.open == nil || reached < to {
		if reached < to && uint64(to-reached) > behindMax {
			return nil, nil, errBehind
		}
		return nil, nil, s.step(ctx, first, to)
	}
	lo := sort.Search(len(s.blocks), func(i int) bool { return s.blocks[i].to > from })
	hi := sort.Search(len(s.blocks), func(i int) bool { return s.blocks[i].from >= to })
	blocks, n = append(make([]*block, 0, hi-lo+1), s.blocks[lo:hi]...), s.names.snapshot()
	if s.open.from < to {
		if s.newest == nil || s.newest.to < to {
			if s.newest, err = s.open.encode(nil, namesMark{}, &chain{}); err != nil {
				return nil, nil, err
			}
		}
		blocks = append(blocks, s.newest)
	}
	// A block that begins before the log can be neither verified nor repaired.
	if blocks[0].from < first {
		if s.oldest == nil || s.oldest.from != first {
			s.oldest, err = s.derive(ctx, first, blocks[0].to, n, namesMark{}, &chain{})
		}
		blocks[0] = s.oldest
	}
	return blocks, n, err
}

var errTooLong = errors.New("columns: the entries do not fit one block")

// derive makes the block of the entries [from, to) from the log, in memory.
func (s *Store) derive(
	ctx context.Context, from, to juno.Index, n *names, mark namesMark, c *chain,
) (*block, error) {
	b := newBuilder(n, from, BlockEntriesMax)
	if err := s.o.Log.Read(ctx, b, to); err != nil {
		return nil, err
	}
	if b.next < to {
		return nil, errTooLong
	}
	return b.encode(nil, mark, c)
}

// rederive returns what a stored block should be.
func (s *Store) rederive(ctx context.Context, b *block, n *names) (*block, error) {
	c, err := s.chainOf(b.from, b.to)
	if err != nil {
		return nil, err
	}
	return s.derive(ctx, b.from, b.to, n, b.names, c)
}

func (s *Store) chainOf(from, to juno.Index) (*chain, error) {
	before, err := s.o.Log.Pos(from - 1)
	if err != nil {
		return nil, err
	}
	after, err := s.o.Log.Pos(to - 1)
	return &chain{before.Hash, after.Hash}, err
}

// repair returns a block that could not be read as the log has it, and writes that in its place.
func (s *Store) repair(ctx context.Context, b *block, n *names, cause error) (*block, error) {
	good, err := s.rederive(ctx, b, n)
	if err != nil {
		return nil, fmt.Errorf("rebuild the column block of entry %d: %w", b.from, err)
	}
	if good.headerSum != b.headerSum { // the scan has relied on its summary
		return nil, fmt.Errorf("%w: stop the node and delete that file",
			&Mismatch{b.file, b.from, b.to})
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if !slices.Contains(s.blocks, b) {
		return good, nil
	}
	if s.o.Writable() == nil && s.write(b.file, b.offset, good.data, false) != nil {
		s.forget()
	}
	if !vfs.IsShortage(cause) {
		s.noteDamage(b.file)
	}
	return good, nil
}
