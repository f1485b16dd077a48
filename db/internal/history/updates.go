package history

import (
	"encoding/binary"

	"juno"
)

// Update is a change with the value that it replaces, which is empty for a new key.
type Update struct {
	Change
	Before []byte
}

// updated lists the keys of a buffer that have changed since the last Diff. Only the goroutine that
// adds uses it.
type updated struct {
	marks []uint64 // a bit for each key, by its number
	list  []byte   // for each marked key: its number (4) and its value at the last Diff (bytes)
}

// note records that the key with a number has changed. Only its first change since the last reset
// is listed, so that before is its value at that time.
func (u *updated) note(key uint32, before []byte) {
	word, bit := int(key/64), uint64(1)<<(key%64)
	for word >= len(u.marks) {
		u.marks = append(u.marks, 0)
	}
	if u.marks[word]&bit == 0 {
		u.marks[word] |= bit
		u.list = juno.AppendBytes(binary.LittleEndian.AppendUint32(u.list, key), before)
	}
}

// Diff calls replace once for each key that Add has changed since the last Diff or Save, with the
// value that it had then and the newest one.
func (h *History) Diff(replace func(key, before, after []byte)) {
	b := h.live
	b.mu.RLock()
	defer b.mu.RUnlock()
	var keys [overlapped]uint32
	var befores [overlapped][]byte
	for rest := b.updated.list; len(rest) > 0; {
		n := 0
		for ; n < overlapped && len(rest) > 0; n++ {
			keys[n] = binary.LittleEndian.Uint32(rest)
			befores[n], rest = cutBytes(rest[4:])
		}
		b.touched += b.touch(keys[:n])
		for i, key := range keys[:n] {
			k := b.changesOf(key)
			replace(k.name, befores[i], k.at(int(k.count)-1).Value)
		}
	}
	b.updated.reset()
}

func (u *updated) reset() { u.marks, u.list = u.marks[:0], u.list[:0] }
