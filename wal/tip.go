package wal

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io/fs"
	"path/filepath"
	"strings"

	"juno"
	"juno/internal/sys/vfs"
)

// After each sync, the file TIP gets a copy of the last segment's header and summary and of the
// state records. TIP itself is not synced then. So a log whose last segment is destroyed still
// knows its tip and its state, and its lost entries are a damaged range like any other. Unless
// DURABLE is ahead of it, the copy counts as current if the log was closed, or if the operating
// system has not restarted since ([Options.Boot]). After a power failure the copy may describe only
// a prefix of the segment. If damage then reaches the last known batch, or may hide a state record
// written after the copy, [Log.TailLost] is true. The first undecidable case of torn.go remains:
// batches that neither TIP nor DURABLE has recorded, and that vanish without a trace, look as if
// they were never written.
//
// TIP is overwritten in place; bytes after the checksum mean nothing:
//
//	offset size field
//	     0    7 "JUNOTIP"
//	     7    1 version, 1
//	     8    4 offset of the checksum
//	    12    1 1 if the log was closed, else 0
//	    13  108 header of the last segment
//	   121      boot id (length-prefixed); start of the log (8, 32); number of state records
//	            (uvarint) and for each: kind (1), index (uvarint), bytes (length-prefixed); the
//	            body of a summary, whose offset of the index is where the synced batches end
//	          4 checksum of all before, seed 0

const (
	tipName        = "TIP"
	tipMagic       = "JUNOTIP\x01"
	tipFrameBytes  = len(tipMagic) + 4
	bootIDPath     = "/proc/sys/kernel/random/boot_id"
	bootIDBytesMax = 256
	tailLostName   = "TAIL_LOST"
)

// tipCopy is the content of the file TIP: a second copy of the last segment's header and summary,
// and of the state records. Synced bytes never change, so an outdated copy still describes a prefix
// of that segment correctly.
type tipCopy struct {
	closed  bool          // the log was closed, and not opened for writing since
	boot    string        // Options.Boot of the writer
	start   juno.Pos      // the start of the log
	header  segmentHeader // the last segment's header
	states  []juno.Record
	summary *summary // its indexOffset is where the synced batches end
}

func appendTipCopy(b []byte, t *tipCopy) []byte {
	// Leave four bytes for the offset of the checksum, and one for the flag closed.
	b = append(append(b, tipMagic...), 0, 0, 0, 0, 0)
	if t.closed {
		b[tipFrameBytes] = 1
	}
	b = appendSegmentHeader(b, &t.header)
	b = juno.AppendPos(juno.AppendBytes(b, []byte(t.boot)), t.start)
	b = juno.AppendUvarint(b, uint64(len(t.states)))
	for _, r := range t.states {
		b = juno.AppendBytes(juno.AppendUvarint(append(b, byte(r.Kind)), uint64(r.Index)), r.Bytes)
	}
	b = appendSummaryBody(b, t.summary)
	binary.BigEndian.PutUint32(b[len(tipMagic):], uint32(len(b)))
	return juno.AppendU32(b, crc32.Checksum(b, castagnoli))
}

// parseTipCopy returns nil for bytes that are torn or damaged. It ignores the bytes after the
// checksum, which are left over from a longer copy.
func parseTipCopy(b []byte) *tipCopy {
	const fixed = tipFrameBytes + 1 + segmentHeaderBytes
	if len(b) < fixed || !bytes.HasPrefix(b, []byte(tipMagic)) {
		return nil
	}
	n := int(binary.BigEndian.Uint32(b[len(tipMagic):]))
	if n < fixed || n > len(b)-checksumBytes ||
		crc32.Checksum(b[:n], castagnoli) != binary.BigEndian.Uint32(b[n:]) {
		return nil
	}
	header, err := parseSegmentHeader(b[tipFrameBytes+1:])
	t := &tipCopy{closed: b[tipFrameBytes] == 1, header: header}
	d := juno.NewDecoder(b[fixed:n])
	t.boot, t.start = string(d.Bytes(bootIDBytesMax)), d.Pos()
	for range d.Count(stateKinds) {
		r := juno.Record{Kind: juno.RecordKind(d.U8()), Index: juno.Index(d.Uvarint())}
		r.Bytes = d.Bytes(RecordBytesMax)
		if !r.Kind.Valid() || r.Kind.History() {
			return nil
		}
		t.states = append(t.states, r)
	}
	t.summary = parseSummaryBody(d, segmentFileBytesMax)
	if err != nil || d.Done() != nil {
		return nil
	}
	return t
}

// readTipCopy returns nil if there is no intact copy.
func readTipCopy(o *Options) (*tipCopy, error) {
	b, err := readRemains(o.FS, filepath.Join(o.Dir, tipName))
	return parseTipCopy(b), err
}

// WasClosed reports whether the last process that opened the log in a directory for writing has
// closed it. That is not so after a crash, or in a copy of the files of an open log. The result is
// also false if the file TIP is absent or damaged.
func WasClosed(fsys vfs.FS, dir string) bool {
	t, _ := readTipCopy(&Options{FS: fsys, Dir: dir})
	return t != nil && t.closed
}

// fresh reports whether nothing can have been synced after the copy was written. That holds if
// DURABLE, whose content is m, is not ahead of the copy, and either the log was closed or the
// machine has not restarted.
func (t *tipCopy) fresh(o *Options, m *marker) bool {
	behind := m.segment > t.header.number ||
		(m.segment == t.header.number && m.offset > t.summary.indexOffset)
	sameBoot := t.boot != "" && t.boot == o.Boot
	return !behind && (t.closed || sameBoot)
}

// bootID returns the identifier of this run of the operating system, or "" if there is none or fsys
// is not vfs.OS.
func bootID(fsys vfs.FS) string {
	if _, machine := fsys.(vfs.OS); !machine {
		return ""
	}
	f, err := fsys.Open(bootIDPath)
	if err != nil {
		return ""
	}
	defer func() { _ = f.Close() }() // only read from
	b := make([]byte, bootIDBytesMax)
	n, _ := f.ReadAt(b, 0) // a short read is expected
	return strings.TrimSpace(string(b[:n]))
}

// writeTip copies the tip and the state records into TIP, without syncing it. Everything that was
// appended must be synced already. closed says that the log is being closed, so that nothing
// follows this copy.
func (l *Log) writeTip(closed bool) error {
	if l.tipFile == nil {
		return nil
	}
	v := l.view.Load()
	h := v.last().header
	l.tipBuf = appendTipCopy(l.tipBuf[:0], &tipCopy{
		closed: closed, boot: l.options.Boot, start: v.segment(h.oldest).header.base, header: h,
		states: v.stateRecords(), summary: v.index.summarize(v.end, v.tip),
	})
	l.tipSynced = false
	_, err := l.tipFile.WriteAt(l.tipBuf, 0)
	return err
}

// syncTip makes TIP durable.
func (l *Log) syncTip() error {
	if l.tipFile == nil || l.tipSynced {
		return nil
	}
	l.tipSynced = true // even on an error, which fails the log permanently
	return vfs.SyncParked(l.tipFile)
}

// storeTip is writeTip and syncTip.
func (l *Log) storeTip(closed bool) error {
	if err := l.writeTip(closed); err != nil {
		return err
	}
	return l.syncTip()
}

// openTip opens or creates TIP, and durably brings it up to date. It must sync, because a copy that
// says "closed" would be taken as current even after later appends.
func (l *Log) openTip() error {
	o := &l.options
	if !o.Tolerant {
		return nil
	}
	path := filepath.Join(o.Dir, tipName)
	f, err := o.FS.OpenReadWrite(path)
	if errors.Is(err, fs.ErrNotExist) {
		f, err = o.FS.Create(path)
	}
	if err != nil {
		return err
	}
	l.tipFile = f
	if err := l.storeTip(false); err != nil {
		return err
	}
	return o.FS.SyncDir(o.Dir)
}
