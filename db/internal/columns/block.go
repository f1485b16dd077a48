package columns

import (
	"hash/crc32"

	"juno"
)

// A block stores three lists. A statement is a journal entry, or a command of another language,
// that moved money; it is a row of journal, and has what its transfers and postings share. Its
// postings are stored only if they are not the two sides of each of its transfers.

// section is a stored column. It has a checksum of its own.
type section uint8

const (
	statementIndex section = iota
	statementEntry
	statementTime
	statementDate
	statementActor
	statementTransfers // how many it has
	statementPostings  // how many are stored
	transferOp
	transferCreditStep // the Op of its credit less its own, where postings are not stored
	transferSource
	transferTarget
	transferKind
	transferCurrency
	postingOp
	postingTransferOp
	postingAccount
	postingSide
	postingCurrency
	transferAmount // the first that is no list of integers
	postingAmount
	statementReference
	statementMemo
	transferLabel // its reference, if its statement has none
	transferID
	statementTags     // as journal.AppendTagsJSON writes them
	statementReverses // after the byte of an effects.Mark, if it has one
	statementCaptures
	sections
)

const (
	// blockMagic begins a block. Its last byte is the version of the format.
	blockMagic = "JCB\x02"
	// staleMagic begins a block of release eb8a9c4, whose transfers may go through sys:transit.
	staleMagic = "JCB\x01"
	// directoryAt is where the length and the checksum of each section are in a header.
	directoryAt = len(blockMagic) + 4
	// fieldsAt is where the fields of a header are, and fieldsBytes their length up to the amounts.
	fieldsAt    = directoryAt + 8*int(sections)
	fieldsBytes = 2*(8+len(juno.Hash{})) + 7*4 + 2 + 6*8
	// headerBytesMax has room for the two longest amounts.
	headerBytesMax = 1024
	// A block ends with the entry with which it is full, and one entry stays far below these.
	storedRowsMax  = 1 << 20
	storedBytesMax = 64 << 20
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

func checksum(b []byte) uint32 { return crc32.Checksum(b, castagnoli) }

// block describes a block, and says where it is. It does not change.
type block struct {
	from, to juno.Index // its entries are [from, to)
	names    namesMark  // the dictionaries that have its codes

	statements, transfers, storedPostings, postings uint32

	// The bounds are those of all tables.
	currency             uint32
	oneCurrency          bool
	scale                uint8
	opMax, entryMax      int64
	timeMin, timeMax     int64
	dateMin, dateMax     int64
	amountMin, amountMax juno.Amount

	headerBytes, headerSum, size uint32

	file   string // or the block is in data
	offset int64
	data   []byte
}

// chain has the chain hashes before and after the entries of a block.
type chain struct{ before, after juno.Hash }

// appendHeader appends the header of a block whose sections have a directory.
func (b *block) appendHeader(h, directory []byte, c *chain) []byte {
	start := len(h)
	h = append(little.AppendUint32(append(h, blockMagic...), 0), directory...)
	h = append(little.AppendUint64(h, uint64(b.from)), c.before[:]...)
	h = append(little.AppendUint64(h, uint64(b.to)), c.after[:]...)
	for _, v := range []uint32{
		b.names.bytes, b.names.sum, b.statements, b.transfers, b.storedPostings, b.postings,
		b.currency,
	} {
		h = little.AppendUint32(h, v)
	}
	if h = append(h, 0, b.scale); b.oneCurrency {
		h[len(h)-2] = 1
	}
	for _, v := range []int64{b.opMax, b.entryMax, b.timeMin, b.timeMax, b.dateMin, b.dateMax} {
		h = little.AppendUint64(h, uint64(v))
	}
	h = appendAmount(appendAmount(h, b.amountMin), b.amountMax)
	little.PutUint32(h[start+len(blockMagic):], uint32(len(h)-start+4))
	return little.AppendUint32(h, checksum(h[start:]))
}

// checkedHeader returns the header at the start of some bytes, and its checksum.
func checkedHeader(h []byte) (header []byte, sum uint32, err error) {
	if len(h) < directoryAt || string(h[:len(blockMagic)]) != blockMagic {
		return nil, 0, errMalformed
	}
	n := int64(little.Uint32(h[len(blockMagic):]))
	if n < int64(fieldsAt+fieldsBytes+4) || n > int64(min(len(h), headerBytesMax)) {
		return nil, 0, errMalformed
	}
	if sum = checksum(h[:n-4]); sum != little.Uint32(h[n-4:]) {
		return nil, 0, errMalformed
	}
	return h[:n], sum, nil
}

// parseHeader reads the header at the start of some bytes.
func parseHeader(h []byte) (b *block, c chain, err error) {
	b = &block{}
	if h, b.headerSum, err = checkedHeader(h); err != nil {
		return nil, c, err
	}
	f := h[fieldsAt : len(h)-4]
	take := func(n int) (field []byte) {
		field, f = f[:n], f[n:]
		return field
	}
	b.from, c.before = juno.Index(little.Uint64(take(8))), juno.Hash(take(len(c.before)))
	b.to, c.after = juno.Index(little.Uint64(take(8))), juno.Hash(take(len(c.after)))
	for _, v := range []*uint32{
		&b.names.bytes, &b.names.sum, &b.statements, &b.transfers, &b.storedPostings, &b.postings,
		&b.currency,
	} {
		*v = little.Uint32(take(4))
	}
	b.oneCurrency, b.scale = take(1)[0] == 1, take(1)[0]
	for _, v := range []*int64{
		&b.opMax, &b.entryMax, &b.timeMin, &b.timeMax, &b.dateMin, &b.dateMax,
	} {
		*v = int64(little.Uint64(take(8)))
	}
	if b.amountMin, f, err = cutAmount(f); err == nil {
		b.amountMax, f, err = cutAmount(f)
	}
	last := locate(h, sections-1)
	if err != nil || len(f) > 0 || b.from == 0 || b.from >= b.to || b.scale > juno.MinorScaleMax ||
		max(b.statements, b.transfers, b.storedPostings, b.postings) > storedRowsMax ||
		last.offset+last.size > storedBytesMax {
		return nil, c, errMalformed
	}
	b.headerBytes, b.size = uint32(len(h)), uint32(last.offset+last.size)
	return b, c, nil
}

// place says where a section is in its block.
type place struct {
	offset, size int64
	sum          uint32
}

// locate finds a section by the header of its block.
func locate(header []byte, s section) place {
	p := place{offset: int64(len(header))}
	for i := range int(s) + 1 {
		p.offset += p.size
		at := header[directoryAt+8*i:]
		p.size, p.sum = int64(little.Uint32(at)), little.Uint32(at[4:])
	}
	return p
}

func (b *block) rows(t Table) int {
	switch t {
	case Postings:
		return int(b.postings)
	case Journal:
		return int(b.statements)
	}
	return int(b.transfers)
}

func (b *block) summary(t Table) *Summary {
	s := &Summary{
		Rows: b.rows(t), AmountMin: b.amountMin, AmountMax: b.amountMax,
		OneCurrency: b.oneCurrency, Currency: b.currency,
	}
	s.Min[LogIndex], s.Max[LogIndex] = int64(b.from), int64(b.to-1)
	s.Min[CommittedAt], s.Max[CommittedAt] = b.timeMin, b.timeMax
	s.Min[Date], s.Max[Date] = b.dateMin, b.dateMax
	s.Max[Op], s.Max[TransferOp], s.Max[Entry] = b.opMax, b.opMax, b.entryMax
	if b.storedPostings > 0 {
		s.Min[TransferOp] = -1
	}
	return s
}
