package views

import (
	"fmt"
	"maps"
	"slices"

	"juno"
	"juno/db/internal/store"
)

// The store removes no record, so a list of the open pending entries would keep the ended ones. A
// tree over the log's indexes says instead which entries have placed any that are still open. A
// leaf counts those of each of 64 entries, and a node above it has 1 for each child that is not
// empty. Changed nodes are written with the last entry of each block, so they are a function of the
// log, and every version of the tree can be read.

const (
	openBits   = 6
	openFanout = 1 << openBits
	// openLevels is enough for 2^48 entries.
	openLevels = 8
	// openNodesKept bounds the nodes that the writer keeps in memory from one write to the next.
	openNodesKept = 1 << 13
)

type openNode [openFanout]uint32

// openPlace names a node. Leaves have level 0.
type openPlace struct {
	level  uint8
	number uint64
}

func (p openPlace) key() []byte {
	return juno.AppendU64(append(store.IndexPrefix(store.IndexOpen), p.level), p.number)
}

// appendOpenNode appends the canonical bytes: a bit for each count that is not 0, the lowest for
// the first (8), and those counts (uvarints).
func appendOpenNode(b []byte, n *openNode) []byte {
	var used uint64
	for i, count := range n {
		used |= uint64(min(count, 1)) << i
	}
	b = juno.AppendU64(b, used)
	for _, count := range n {
		if count != 0 {
			b = juno.AppendUvarint(b, uint64(count))
		}
	}
	return b
}

func parseOpenNode(b []byte) (n openNode, _ error) {
	d := juno.NewDecoder(b)
	used := d.U64()
	for i := range n {
		if used>>i&1 == 0 {
			continue
		}
		count := d.Uvarint()
		if n[i] = uint32(count); count == 0 || uint64(n[i]) != count {
			d.Fail("count %d", count)
		}
	}
	return n, d.Done()
}

// openWriter changes the tree. It is told of the entries in order.
type openWriter struct {
	store *store.Store
	block uint64         // of the changes
	added map[uint64]int // by the entry that placed them
	// nodes has the newest version of all that may not be in the store yet, and of some others.
	nodes map[openPlace]*openNode
}

func newOpenWriter(s *store.Store) *openWriter {
	return &openWriter{store: s, added: map[uint64]int{}, nodes: map[openPlace]*openNode{}}
}

// add notes that an entry of the current block has placed (1) or ended (-1) a pending entry.
func (w *openWriter) add(placed juno.Index, n int) { w.added[uint64(placed)] += n }

// advance makes the block of an entry the current one, and appends the records of the one before.
func (w *openWriter) advance(all []store.Record, index juno.Index) (_ []store.Record, err error) {
	if block := store.BlockOf(index); block != w.block {
		all, err = w.flush(all, store.BlockStart(w.block+1)-1)
		w.block = block
	}
	return all, err
}

// flush appends the nodes that have changed, as versions of an entry.
func (w *openWriter) flush(all []store.Record, at juno.Index) ([]store.Record, error) {
	added := w.added
	defer clear(w.added)
	for level := uint8(0); level < openLevels && len(added) > 0; level++ {
		maps.DeleteFunc(added, func(_ uint64, n int) bool { return n == 0 })
		above := map[uint64]int{}
		for children := slices.Sorted(maps.Keys(added)); len(children) > 0; {
			place := openPlace{level, children[0] >> openBits}
			node, err := w.node(place, at-1)
			if err != nil {
				return nil, err
			}
			above[place.number] -= node.used()
			for len(children) > 0 && children[0]>>openBits == place.number {
				count := &node[children[0]%openFanout]
				sum := int(*count) + added[children[0]]
				children = children[1:]
				*count = uint32(sum)
				if sum < 0 {
					return nil, w.store.FailDamaged(fmt.Errorf(
						"the index of open entries lacks one that ends by entry %d", at))
				}
			}
			above[place.number] += node.used()
			all = append(all, store.RecordAt(place.key(), appendOpenNode(nil, node), at))
		}
		added = above
	}
	return all, nil
}

// used returns what the node counts as in its parent.
func (n *openNode) used() int {
	if *n == (openNode{}) {
		return 0
	}
	return 1
}

func (w *openWriter) node(place openPlace, at juno.Index) (*openNode, error) {
	if known := w.nodes[place]; known != nil {
		return known, nil
	}
	node, _, err := store.Parsed(w.store, place.key(), at, parseOpenNode)
	w.nodes[place] = &node
	return &node, err
}

// written says that all records so far are in the store.
func (w *openWriter) written() {
	if len(w.nodes) > openNodesKept {
		clear(w.nodes)
	}
}

// openReader reads one version of the tree.
type openReader struct {
	store *store.Store
	at    juno.Index
	// path has the node of each level that was read last, and numbers its number plus one.
	path    [openLevels]openNode
	numbers [openLevels]uint64
}

// next returns the first entry from one on whose pending entries may be open. The tree lacks the
// block that is not complete, so that may be any entry there.
func (r *openReader) next(from juno.Index) (juno.Index, error) {
	end := store.BlockStart(store.BlockOf(r.at + 1))
	for level := uint8(0); from < end && level < openLevels; {
		shift := openBits * level
		place, first := openPlace{level, uint64(from) >> shift >> openBits}, from>>shift%openFanout
		if r.numbers[level] != place.number+1 {
			node, _, err := store.Parsed(r.store, place.key(), r.at, parseOpenNode)
			if err != nil {
				return 0, err
			}
			r.path[level], r.numbers[level] = node, place.number+1
		}
		skipped := slices.IndexFunc(r.path[level][first:], func(n uint32) bool { return n != 0 })
		if skipped < 0 {
			from = min(end, juno.Index(place.number+1)<<openBits<<shift)
			level++
			continue
		}
		from = min(end, max(from, (from>>shift+juno.Index(skipped))<<shift))
		if level == 0 {
			break
		}
		level--
	}
	return from, nil
}
