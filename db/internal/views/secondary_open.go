package views

import (
	"fmt"
	"maps"
	"slices"

	"juno"
	"juno/db/internal/store"
)

// This file has the index that finds open pending entries. The store removes records only in a
// migration, so a plain list of them would also keep all that have ended. The index is instead a
// tree over the indexes of the log, which tells which entries have placed a pending entry that is
// still open.
//
// A leaf covers 64 consecutive entries, and has the number of open pending entries that each of
// them has placed. A node above the leaves has 64 children, and has 1 for each child that is not
// empty. For example, a hold that entry 130 has placed counts in position 2 of leaf 2, and so
// position 2 of the first node of level 1 is 1.
//
// The changed nodes are written once for each block of entries (store.BlockOf), with the version of
// the block's last entry. The records are therefore a function of the log, and the tree can be read
// as of the end of any block.

const (
	openBits   = 6
	openFanout = 1 << openBits
	// openLevels is enough for 2^48 entries.
	openLevels = 8
	// openNodesKept is the largest number of nodes that the writer keeps in memory from one write
	// to the store to the next.
	openNodesKept = 1 << 13
)

// openNode has one count for each child of a node, or for each entry of a leaf.
type openNode [openFanout]uint32

// openPlace identifies a node by its level and its number within that level. Leaves have level 0.
type openPlace struct {
	level  uint8
	number uint64
}

func (p openPlace) key() []byte {
	return juno.AppendU64(append(store.IndexPrefix(store.IndexOpen), p.level), p.number)
}

// appendOpenNode appends the canonical bytes of a node. They are a mask (8 bytes) whose bit i is
// set if count i is not 0, followed by the counts that are not 0 (uvarints).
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

// openWriter updates the tree. It must be given the changes in the order of the log.
type openWriter struct {
	store *store.Store
	// block is the block of entries whose changes are being collected.
	block uint64
	// added has the net change of each count in that block, by the index of the entry that placed
	// the pending entries.
	added map[uint64]int
	// nodes has the newest version of every node that may not be in the store yet, and caches some
	// other nodes.
	nodes map[openPlace]*openNode
}

func newOpenWriter(s *store.Store) *openWriter {
	return &openWriter{store: s, added: map[uint64]int{}, nodes: map[openPlace]*openNode{}}
}

// add records that an entry of the current block has placed (n is 1) or ended (n is -1) a pending
// entry. The argument placed is the index of the entry that placed it.
func (w *openWriter) add(placed juno.Index, n int) { w.added[uint64(placed)] += n }

// advance makes the block of the entry at index the current block. If that is another block, it
// first appends the records of the previous one.
func (w *openWriter) advance(all []store.Record, index juno.Index) (_ []store.Record, err error) {
	if block := store.BlockOf(index); block != w.block {
		all, err = w.flush(all, store.BlockStart(w.block+1)-1)
		w.block = block
	}
	return all, err
}

// flush applies the collected changes to the tree, and appends a record for each changed node, with
// the version of the entry at.
func (w *openWriter) flush(all []store.Record, at juno.Index) ([]store.Record, error) {
	added := w.added
	defer clear(w.added)
	// Work from the leaves up. On each level, added has the changes of the counts. above collects
	// the changes for the next level: 1 for a node that was empty and is not any more, and -1 for
	// the reverse.
	for level := uint8(0); level < openLevels && len(added) > 0; level++ {
		maps.DeleteFunc(added, func(_ uint64, n int) bool { return n == 0 })
		above := map[uint64]int{}
		for children := slices.Sorted(maps.Keys(added)); len(children) > 0; {
			place := openPlace{level, children[0] >> openBits}
			// Read the version before at, because a crash may have left this flush's own records.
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

// used returns the count that a node has in its parent: 0 if it is empty, and otherwise 1.
func (n *openNode) used() int {
	if *n == (openNode{}) {
		return 0
	}
	return 1
}

// node returns the newest version of a node, which the caller may change. A node that is not in
// memory is read from the store as of the entry at, and is empty if the store lacks it.
func (w *openWriter) node(place openPlace, at juno.Index) (*openNode, error) {
	if known := w.nodes[place]; known != nil {
		return known, nil
	}
	node, _, err := store.Parsed(w.store, place.key(), at, parseOpenNode)
	w.nodes[place] = &node
	return &node, err
}

// written must be called when all records so far are in the store. The writer may then drop its
// nodes.
func (w *openWriter) written() {
	if len(w.nodes) > openNodesKept {
		clear(w.nodes)
	}
}

// openReader reads the tree as of the entry at.
type openReader struct {
	store *store.Store
	at    juno.Index
	// path has the node that was last read on each level. numbers has the number of that node plus
	// one, so that 0 means none.
	path    [openLevels]openNode
	numbers [openLevels]uint64
}

// next returns the first entry at or after from that may have placed a pending entry that is still
// open. The tree does not cover the incomplete block, so every entry from the beginning of that
// block on qualifies.
func (r *openReader) next(from juno.Index) (juno.Index, error) {
	end := store.BlockStart(store.BlockOf(r.at + 1))
	// Climb while the rest of a node is empty, and descend into the first child that is not.
	for level := uint8(0); from < end && level < openLevels; {
		// place is the node of this level that covers from, and first is the child of it that does.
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
