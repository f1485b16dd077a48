package wal

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"path/filepath"

	"juno"
	"juno/internal/sys/vfs"
)

// DURABLE has a slot at offset 0 and one at 512, which are written alternately:
//
//	offset size field
//	     0    7 "JUNODUR"
//	     7    1 version, 1
//	     8    8 number of this write; the slot is the one at offset 512 * (number mod 2)
//	    16    8 segment
//	    24    8 offset in the segment up to which everything is durable
//	    32    4 checksum of the 32 bytes before, seed 0

const (
	markerName        = "DURABLE"
	markerMagic       = "JUNODUR"
	markerSlotBytes   = 36
	markerSlotSpacing = 512 // one sector each: writing one cannot tear the other
	markerFileBytes   = markerSlotSpacing + markerSlotBytes
	// markerReadBytesMax limits the read of DURABLE. It is generous, so that the error for a file
	// of the wrong size can state that size.
	markerReadBytesMax = 1 << 20
)

// marker is the open file DURABLE, which records how far the log was synced. It is the evidence
// that a batch at the end of the log is not a torn tail.
type marker struct {
	file    vfs.File
	number  uint64                // counts the changes; its parity selects the slot
	segment uint64                // the segment that the newest slot names
	offset  int64                 // the offset up to which that segment is durable
	synced  bool                  // whether the newest slot is synced
	buf     [markerSlotBytes]byte // the bytes of the newest slot
}

func appendMarkerSlot(b []byte, number, segment uint64, offset int64) []byte {
	from := len(b)
	b = append(b, markerMagic...)
	b = append(b, formatVersion)
	b = juno.AppendU64(b, number)
	b = juno.AppendU64(b, segment)
	b = juno.AppendU64(b, uint64(offset))
	return juno.AppendU32(b, crc32.Checksum(b[from:], castagnoli))
}

// parseMarkerSlot reads one slot. A slot that does not parse was torn, or never written.
func parseMarkerSlot(b []byte) (number, segment uint64, offset int64, ok bool) {
	if len(b) != markerSlotBytes || string(b[:7]) != markerMagic || b[7] != formatVersion {
		return 0, 0, 0, false
	}
	n := markerSlotBytes - checksumBytes
	if crc32.Checksum(b[:n], castagnoli) != binary.BigEndian.Uint32(b[n:]) {
		return 0, 0, 0, false
	}
	d := juno.NewDecoder(b[8:n])
	number, segment = d.U64(), d.U64()
	offset = int64(d.U64())
	return number, segment, offset, offset >= 0
}

// errMarkerMissing describes a log without DURABLE: someone removed the file, or copied only the
// segments.
var errMarkerMissing = errors.New("the file is missing: it says how far the log was synced")

// createMarker durably creates a DURABLE with two empty slots.
func createMarker(fsys vfs.FS, dir string) error {
	return vfs.WriteFile(fsys, filepath.Join(dir, markerName), make([]byte, markerFileBytes))
}

// readMarker returns the newest readable slot of DURABLE. If neither slot is readable, as when a
// power failure has torn both, the result has segment 0 and proves nothing. The returned marker has
// no open file. If the file is missing, the error wraps fs.ErrNotExist.
func readMarker(fsys vfs.FS, path string) (*marker, error) {
	b, err := vfs.ReadFile(fsys, path, markerReadBytesMax)
	if err != nil {
		return nil, err
	}
	if len(b) != markerFileBytes {
		return nil, corruptAt(path, int64(len(b)),
			fmt.Errorf("file of %d bytes, want %d", len(b), markerFileBytes))
	}
	m := &marker{}
	for slot := range uint64(2) {
		from := slot * markerSlotSpacing
		number, segment, offset, ok := parseMarkerSlot(b[from : from+markerSlotBytes])
		if ok && number%2 == slot && number > m.number {
			m.number, m.segment, m.offset = number, segment, offset
		}
	}
	return m, nil
}

// write records a position in the other slot, unless it is the newest already. It does not sync.
func (m *marker) write(segment uint64, offset int64) error {
	if m.segment == segment && m.offset == offset {
		return nil
	}
	return m.rewrite(segment, offset)
}

// rewrite is like write, but writes even an unchanged position. An earlier process may have failed
// to sync that slot, so it may not be on the disk.
func (m *marker) rewrite(segment uint64, offset int64) error {
	if m.segment != segment || m.offset != offset {
		m.number++
	}
	m.segment, m.offset, m.synced = segment, offset, false
	slot := appendMarkerSlot(m.buf[:0], m.number, segment, offset)
	_, err := m.file.WriteAt(slot, int64(m.number%2)*markerSlotSpacing)
	return err
}

// sync makes the newest slot durable.
func (m *marker) sync() error {
	if m.synced {
		return nil
	}
	m.synced = true // even on an error, which fails the log permanently
	return vfs.SyncParked(m.file)
}
