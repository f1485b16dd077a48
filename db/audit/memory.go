package audit

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/maphash"
	"slices"

	"juno/db/state"
)

// Memory is a state in memory, on top of another one or of nothing. It is made for millions of
// elements: some forty bytes each above their keys and values, and nothing that the garbage
// collector must follow.
//
// Elements are records in blocks of memory: length of the key (2), length of the value (4), room
// for the value (4), key, value. A reference to a record is its block and its offset there, plus 1.
type Memory struct {
	below  state.View // nil: nothing
	seed   maphash.Seed
	blocks [][]byte // the last one is being filled
	table  []uint64 // open addressing: references; 0 is free. A power of two
	count  int
	order  []uint64 // references, sorted by key, of all but the newest elements
	fresh  []uint64 // references of the newest elements
	// used is how much memory it takes, and bytesMax how much it may take; 0 stands for any.
	used, bytesMax int64
	reserve        func(bytes int64) error // see Options.Reserve
	overflow       overflow                // its bytes count as memory too
}

// ErrMemory is returned where a state would take more memory than it may.
var ErrMemory = errors.New("the state takes more memory than it may")

const (
	memoryBlockBytes = 1 << 20
	memoryBlockBits  = 21 // of a reference, for the offset plus 1
	memoryHeadBytes  = 10
	// memoryRoomBytes is what a value may grow by in its place.
	memoryRoomBytes = 4
	memoryTableMin  = 1 << 10
	// memoryBlocksSmall is how many blocks are smaller than memoryBlockBytes, each half as long as
	// the next one.
	memoryBlocksSmall = 5
	memoryKeyMax      = 1<<16 - 1
	// memoryOrderBytes is what an element takes in order and fresh, and in a copy of both.
	memoryOrderBytes = 24
	// memoryAdmitsFactor is how many times its own size an element takes elsewhere that a
	// state.Prefix is made from: keys and windows, decoded and in maps.
	memoryAdmitsFactor = 5
)

// NewMemory returns an empty state that may take so many bytes of memory; 0 stands for any number.
func NewMemory(bytesMax int64) *Memory {
	return &Memory{
		seed: maphash.MakeSeed(), table: make([]uint64, memoryTableMin), bytesMax: bytesMax,
	}
}

// newMemory returns an empty state of an audit.
func (o *Options) newMemory(bytesMax int64) *Memory {
	m := NewMemory(bytesMax)
	m.reserve = o.Reserve
	return m
}

// Bytes returns how much memory the state takes, and what is made from it.
func (m *Memory) Bytes() int64 { return m.used }

// take counts memory that is about to be allocated.
func (m *Memory) take(bytes int) error {
	if m.bytesMax > 0 && m.used+int64(bytes) > m.bytesMax {
		return fmt.Errorf("%w: %d MiB, with %d elements", ErrMemory, m.bytesMax>>20, m.count)
	}
	if m.reserve != nil {
		if err := m.reserve(int64(bytes)); err != nil {
			return err
		}
	}
	m.used += int64(bytes)
	return nil
}

// record returns the bytes of a record from its head on.
func (m *Memory) record(ref uint64) []byte {
	return m.blocks[ref>>memoryBlockBits][ref&(1<<memoryBlockBits-1)-1:]
}

func keyOf(r []byte) []byte {
	n := int(binary.LittleEndian.Uint16(r))
	return r[memoryHeadBytes : memoryHeadBytes+n : memoryHeadBytes+n]
}

func valueOf(r []byte) []byte {
	start := memoryHeadBytes + int(binary.LittleEndian.Uint16(r))
	end := start + int(binary.LittleEndian.Uint32(r[2:]))
	return r[start:end:end]
}

// slot returns the place of a key in the table: of its reference, or the free one where it would
// be.
func (m *Memory) slot(key []byte) uint64 {
	mask := uint64(len(m.table) - 1)
	for i := maphash.Bytes(m.seed, key) & mask; ; i = (i + 1) & mask {
		if ref := m.table[i]; ref == 0 || bytes.Equal(keyOf(m.record(ref)), key) {
			return i
		}
	}
}

// Put notes the value of an element. It copies both. Bytes that Get returned for the key may
// change. It panics for a key of more than 65,535 bytes: no element has one. The error is
// ErrMemory, or one of the temporary file that long values go to.
func (m *Memory) Put(key, value []byte) error {
	if len(key) > memoryKeyMax {
		panic(fmt.Sprintf("element with a key of %d bytes, at most %d", len(key), memoryKeyMax))
	}
	i := m.slot(key)
	if m.overflow.wants(value, m.used) {
		var stored []byte
		if ref := m.table[i]; ref != 0 {
			stored = valueOf(m.record(ref))
		}
		var err error
		if value, err = m.overflow.put(value, stored, m.take); err != nil {
			return err
		}
	}
	if ref := m.table[i]; ref != 0 {
		r := m.record(ref)
		if len(value) <= int(binary.LittleEndian.Uint32(r[6:])) {
			binary.LittleEndian.PutUint32(r[2:], uint32(len(value)))
			copy(valueOf(r), value)
			return nil
		}
		next, err := m.add(key, value)
		if err == nil {
			m.replace(ref, next)
		}
		return err
	}
	more := memoryOrderBytes
	if state.KindOf(key).Admits() {
		more += memoryAdmitsFactor * (len(key) + len(value))
	}
	full := 4*(m.count+1) > 3*len(m.table)
	if full {
		more += 8 * len(m.table)
	}
	if err := m.take(more); err != nil {
		return err
	}
	ref, err := m.add(key, value)
	if err != nil {
		return err
	}
	m.table[i] = ref
	m.fresh = append(m.fresh, ref)
	if m.count++; full {
		m.grow()
	}
	return nil
}

// replace puts a record in the place of one that is too short for its new value.
func (m *Memory) replace(old, ref uint64) {
	m.table[m.slot(keyOf(m.record(ref)))] = ref
	if i := slices.Index(m.fresh, old); i >= 0 {
		m.fresh[i] = ref
		return
	}
	if i, found := m.search(keyOf(m.record(ref))); found {
		m.order[i] = ref
	}
}

// add writes a record.
func (m *Memory) add(key, value []byte) (uint64, error) {
	size := memoryHeadBytes + len(key) + len(value) + memoryRoomBytes
	n := len(m.blocks) - 1
	if n < 0 || cap(m.blocks[n])-len(m.blocks[n]) < size {
		// The first blocks are smaller: many states are.
		room := max(size, memoryBlockBytes>>max(0, memoryBlocksSmall-len(m.blocks)))
		if err := m.take(room); err != nil {
			return 0, err
		}
		m.blocks = append(m.blocks, make([]byte, 0, room))
		n++
	}
	start := len(m.blocks[n])
	b := m.blocks[n][:start+size]
	r := b[start:]
	binary.LittleEndian.PutUint16(r, uint16(len(key)))
	binary.LittleEndian.PutUint32(r[2:], uint32(len(value)))
	binary.LittleEndian.PutUint32(r[6:], uint32(len(value)+memoryRoomBytes))
	copy(r[memoryHeadBytes+copy(r[memoryHeadBytes:], key):], value)
	m.blocks[n] = b
	return uint64(n)<<memoryBlockBits | uint64(start+1), nil
}

// grow doubles the table.
func (m *Memory) grow() {
	old := m.table
	m.table = make([]uint64, 2*len(old))
	mask := uint64(len(m.table) - 1)
	for _, ref := range old {
		if ref == 0 {
			continue
		}
		i := maphash.Bytes(m.seed, keyOf(m.record(ref))) & mask
		for m.table[i] != 0 {
			i = (i + 1) & mask
		}
		m.table[i] = ref
	}
}

// Get returns the value of an element, nil if there is none. It may change with the next Put.
func (m *Memory) Get(key []byte) ([]byte, error) {
	if ref := m.table[m.slot(key)]; ref != 0 {
		return m.overflow.get(valueOf(m.record(ref)))
	}
	if m.below == nil {
		return nil, nil
	}
	return m.below.Get(key)
}

// sort brings the newest elements into the order of all.
func (m *Memory) sort() {
	if len(m.fresh) == 0 {
		return
	}
	byKey := func(a, b uint64) int {
		return bytes.Compare(keyOf(m.record(a)), keyOf(m.record(b)))
	}
	slices.SortFunc(m.fresh, byKey)
	all := make([]uint64, 0, len(m.order)+len(m.fresh))
	old, fresh := m.order, m.fresh
	for len(old) > 0 && len(fresh) > 0 {
		if byKey(old[0], fresh[0]) < 0 {
			all, old = append(all, old[0]), old[1:]
		} else {
			all, fresh = append(all, fresh[0]), fresh[1:]
		}
	}
	m.order, m.fresh = append(append(all, old...), fresh...), nil
}

// search returns the place of the first element in order that is not below key.
func (m *Memory) search(key []byte) (int, bool) {
	return slices.BinarySearchFunc(m.order, key, func(ref uint64, key []byte) int {
		return bytes.Compare(keyOf(m.record(ref)), key)
	})
}

// Scan implements state.View.
func (m *Memory) Scan(prefix, from []byte, yield func(key, value []byte) bool) error {
	m.sort()
	at, _ := m.search(slices.MaxFunc([][]byte{prefix, from}, bytes.Compare))
	own := m.order[at:]
	stopped, failed := false, error(nil)
	// giveOwn yields the first of our elements.
	giveOwn := func() {
		var value []byte
		r := m.record(own[0])
		value, failed = m.overflow.get(valueOf(r))
		stopped, own = failed != nil || !yield(keyOf(r), value), own[1:]
	}
	// give yields our elements below a key, or all that are left, and reports whether to go on.
	give := func(below []byte) bool {
		for len(own) > 0 && !stopped {
			key := keyOf(m.record(own[0]))
			if !bytes.HasPrefix(key, prefix) || below != nil && bytes.Compare(key, below) >= 0 {
				break
			}
			giveOwn()
		}
		return !stopped
	}
	if m.below != nil {
		err := m.below.Scan(prefix, from, func(key, value []byte) bool {
			if !give(key) {
				return false
			}
			if len(own) > 0 && bytes.Equal(keyOf(m.record(own[0])), key) {
				giveOwn()
			} else {
				stopped = !yield(key, value)
			}
			return !stopped
		})
		if err != nil {
			return err
		}
	}
	give(nil)
	return failed
}
