package audit

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/maphash"

	"juno/db/state"
)

// Memory is a state in memory, optionally on top of another state. It is made for millions of
// elements: each takes some forty bytes beyond its key and value, and no pointer that the garbage
// collector must follow.
//
// Elements are records in blocks of memory. A record has the length of the key (2 bytes), the
// length of the value (4), the capacity for the value (4), the key and the value. A reference to a
// record holds the number of its block in the high bits, and its offset in that block plus 1 in the
// low bits, so no reference is 0.
type Memory struct {
	below  state.View // the state underneath, or nil
	seed   maphash.Seed
	blocks [][]byte // the last one is being filled
	table  []uint64 // a hash table of references, 0 if free; its length is a power of two
	count  int      // the number of elements
	// orders has the sorted keys for scans. It is indexed by the first byte of the key, which is
	// the element's kind. Most elements are of kinds that are never scanned, and so never sorted.
	orders [256]keyOrder
	// used is the number of bytes counted so far, and bytesMax its limit; 0 means no limit.
	used, bytesMax int64
	reserve        func(bytes int64) error // see Options.Reserve
}

// ErrMemory is returned if a state would exceed its memory limit.
var ErrMemory = errors.New("the state takes more memory than it may")

const (
	memoryBlockBytes = 1 << 20
	memoryBlockBits  = 21 // the low bits of a reference, which hold the offset plus 1
	memoryHeadBytes  = 10
	// memorySlackBytes is by how much a value can grow without being moved.
	memorySlackBytes = 4
	memoryTableMin   = 1 << 10
	// memoryBlocksSmall is how many blocks are smaller than memoryBlockBytes, each half as long as
	// the next one.
	memoryBlocksSmall = 5
	memoryKeyMax      = 1<<16 - 1
	// memoryOrderBytes is what an element takes in its keyOrder, and in a copy of it.
	memoryOrderBytes = 24
	// memoryAdmitsFactor is how many times its own size an element takes in a state.Prefix that is
	// built from the state. A Prefix keeps the elements that decide which entries are valid, such
	// as the keys of clients, decoded and in maps (see state.Kind.Admits).
	memoryAdmitsFactor = 5
)

// NewMemory returns an empty state that may take bytesMax bytes of memory; 0 means no limit.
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

// Bytes returns the memory that the state takes, including an estimate for the state.Prefix that is
// built from it.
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

// keyOf returns the key of the record r.
func keyOf(r []byte) []byte {
	n := int(binary.LittleEndian.Uint16(r))
	return r[memoryHeadBytes : memoryHeadBytes+n : memoryHeadBytes+n]
}

// valueOf returns the value of the record r.
func valueOf(r []byte) []byte {
	start := memoryHeadBytes + int(binary.LittleEndian.Uint16(r))
	end := start + int(binary.LittleEndian.Uint32(r[2:]))
	return r[start:end:end]
}

// slot returns the position of a key's reference in the table, or the free position where it would
// be.
func (m *Memory) slot(key []byte) uint64 {
	mask := uint64(len(m.table) - 1)
	for i := maphash.Bytes(m.seed, key) & mask; ; i = (i + 1) & mask {
		if ref := m.table[i]; ref == 0 || bytes.Equal(keyOf(m.record(ref)), key) {
			return i
		}
	}
}

// Put sets the value of an element. It copies the key and the value. Bytes that Get returned for
// the key may change. It panics for a key of more than 65,535 bytes, which no element has. It
// returns ErrMemory if the state would exceed its limit.
func (m *Memory) Put(key, value []byte) error {
	if len(key) > memoryKeyMax {
		panic(fmt.Sprintf("element with a key of %d bytes, at most %d", len(key), memoryKeyMax))
	}
	i := m.slot(key)
	if ref := m.table[i]; ref != 0 {
		r := m.record(ref)
		if len(value) <= int(binary.LittleEndian.Uint32(r[6:])) {
			binary.LittleEndian.PutUint32(r[2:], uint32(len(value)))
			copy(valueOf(r), value)
			return nil
		}
		// The value has outgrown its record, so it gets a new one. The old record is not reused.
		next, err := m.add(key, value)
		if err == nil {
			m.table[i] = next
		}
		return err
	}
	more := memoryOrderBytes
	if state.KindOf(key).Admits() {
		more += memoryAdmitsFactor * (len(key) + len(value))
	}
	// The table doubles when it is three quarters full, which adds 8 bytes for each of its
	// positions.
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
	order := &m.ordersOf(key)[0]
	order.fresh = append(order.fresh, ref)
	if m.count++; full {
		m.grow()
	}
	return nil
}

// add writes a new record, and returns its reference.
func (m *Memory) add(key, value []byte) (uint64, error) {
	size := memoryHeadBytes + len(key) + len(value) + memorySlackBytes
	n := len(m.blocks) - 1
	if n < 0 || cap(m.blocks[n])-len(m.blocks[n]) < size {
		// The first blocks are smaller, because many states are small.
		capacity := max(size, memoryBlockBytes>>max(0, memoryBlocksSmall-len(m.blocks)))
		if err := m.take(capacity); err != nil {
			return 0, err
		}
		m.blocks = append(m.blocks, make([]byte, 0, capacity))
		n++
	}
	start := len(m.blocks[n])
	b := m.blocks[n][:start+size]
	r := b[start:]
	binary.LittleEndian.PutUint16(r, uint16(len(key)))
	binary.LittleEndian.PutUint32(r[2:], uint32(len(value)))
	binary.LittleEndian.PutUint32(r[6:], uint32(len(value)+memorySlackBytes))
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
		return valueOf(m.record(ref)), nil
	}
	if m.below == nil {
		return nil, nil
	}
	return m.below.Get(key)
}
