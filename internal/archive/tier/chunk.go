package tier

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"sort"
	"sync/atomic"

	"juno"
	"juno/internal/sys/vfs"
)

const (
	// pageBytes is the size at which a page is full. One page is read, and perhaps hashed, to
	// return one entry or its position.
	pageBytes = 8 << 10
	// chunkBytesMax is the size at which a chunk ends even if its span goes on, because a chunk is
	// assembled in memory.
	chunkBytesMax = 4 << 20
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// chunk is a range of entries with their certificates. Its file has pages of entries
// (juno.AppendEntry), followed by pages of certificates. Each certificate is stored as the index of
// its entry (8 bytes) and its length-prefixed bytes. The offsets and checksums of the pages are
// only in memory.
type chunk struct {
	span
	entries []entryPage
	proofs  []*proofPage
	path    string

	// The cache's mutex guards these. bytes is 0 once the chunk has been removed from the cache.
	bytes   int64
	used    uint64
	readers int // between acquire and release
}

// page is the bytes [offset, end) of a chunk's file, with their CRC-32C.
type page struct {
	offset, end int
	sum         uint32
}

// entryPage is a page of entries. after is the position before its first entry.
type entryPage struct {
	page
	after juno.Pos
}

// proofPage is a page of commit certificates from one file of the archive. last is the index of the
// newest one. verified says that their signatures and positions have been checked.
type proofPage struct {
	page
	last     juno.Index
	file     string // of the archive
	verified atomic.Bool
}

// pageOf returns the number of the page that has an entry.
func (k *chunk) pageOf(index juno.Index) int {
	return sort.Search(len(k.entries), func(i int) bool {
		return k.entries[i].after.Index >= index
	}) - 1
}

// read returns the bytes from the start of one page to the end of another.
func (k *chunk) read(fsys vfs.FS, first, last *page) ([]byte, error) {
	f, err := fsys.Open(k.path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	b := make([]byte, last.end-first.offset)
	if n, err := f.ReadAt(b, int64(first.offset)); n < len(b) {
		return nil, fmt.Errorf("read %s: %w", k.path, err)
	}
	return b, nil
}

// cut verifies the checksum of the page p, with which b begins. It returns a decoder of that page,
// and the bytes after it.
func (k *chunk) cut(b []byte, p *page) (_ *juno.Decoder, rest []byte, err error) {
	b, rest = b[:p.end-p.offset], b[p.end-p.offset:]
	if crc32.Checksum(b, castagnoli) != p.sum {
		return nil, nil, fmt.Errorf("%s is damaged at byte %d", k.path, p.offset)
	}
	return juno.NewDecoder(b), rest, nil
}

// builder assembles a chunk, and computes the chain hashes of its entries. data has the encoded
// entries, and records the encoded certificates.
type builder struct {
	*chunk
	data, records []byte
}

func (b *builder) begin(after juno.Pos) {
	b.chunk, b.data, b.records = &chunk{span: span{after, after}}, b.data[:0], b.records[:0]
}

func (b *builder) size() int { return len(b.data) + len(b.records) }

func (b *builder) addEntry(e *juno.Entry) {
	if n := len(b.entries); n == 0 || len(b.data)-b.entries[n-1].offset >= pageBytes {
		b.entries = append(b.entries, entryPage{page{offset: len(b.data)}, b.last})
	}
	b.data = juno.AppendEntry(b.data, e)
	b.entries[len(b.entries)-1].end = len(b.data)
	b.last = juno.Pos{Index: e.Index, Hash: e.ChainHash(b.last.Hash)}
}

func (b *builder) addProof(r *juno.Record, file string) {
	n := len(b.proofs)
	if n == 0 || len(b.records)-b.proofs[n-1].offset >= pageBytes || b.proofs[n-1].file != file {
		b.proofs = append(b.proofs, &proofPage{page: page{offset: len(b.records)}, file: file})
	}
	b.records = juno.AppendBytes(juno.AppendU64(b.records, uint64(r.Index)), r.Bytes)
	p := b.proofs[len(b.proofs)-1]
	p.end, p.last = len(b.records), r.Index
}

// finish returns the bytes of the file, which are valid until the next begin.
func (b *builder) finish() []byte {
	shift := len(b.data)
	b.data = append(b.data, b.records...)
	for i := range b.entries {
		p := &b.entries[i]
		p.sum = crc32.Checksum(b.data[p.offset:p.end], castagnoli)
	}
	for _, p := range b.proofs {
		p.offset, p.end = p.offset+shift, p.end+shift
		p.sum = crc32.Checksum(b.data[p.offset:p.end], castagnoli)
	}
	return b.data
}

// checkProof returns an error unless a record is a commit certificate of the position at. It
// verifies the certificate's kind and signatures only if signatures is set.
func checkProof(o *Options, r *juno.Record, at juno.Pos, signatures bool) error {
	c, err := juno.ParseProof(r.Bytes)
	if err == nil && c.Pos != at {
		err = fmt.Errorf("it is for %s, and the entries lead to %s", c.Pos, at)
	}
	if err == nil && signatures {
		err = o.Verify(c)
	}
	if err != nil {
		return fmt.Errorf("certificate of entry %d: %w", r.Index, err)
	}
	return nil
}

func compareRecords(a, b juno.Record) int { return cmp.Compare(a.Index, b.Index) }
