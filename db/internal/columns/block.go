package columns

import (
	"hash/crc32"

	"juno"
)

// This file defines the format of a block, and reads and writes its header.
//
// A block stores three lists: statements, transfers and postings. A statement is a row of the table
// journal, and holds the fields that its transfers and postings share. Usually the postings of a
// statement are simply the debit and the credit of each transfer, and are derived when the block is
// read. Only other postings are stored.

// section identifies a stored column. Each has a checksum of its own. The order of the constants is
// the order in a block, and the code relies on its three groups: lists of integers, then the two
// lists of amounts, and from statementReference on lists of texts.
type section uint8

const (
	statementIndex section = iota
	statementEntry
	statementTime
	statementDate
	statementActor
	statementTransfers // the number of transfers of the statement
	statementPostings  // the number of stored postings of the statement
	transferOp
	transferCreditStep // for derived postings: the Op of the credit minus the Op of the transfer
	transferSource
	transferTarget
	transferKind
	transferCurrency
	postingOp
	postingTransferOp
	postingAccount
	postingSide
	postingCurrency
	transferAmount // the first section that is not a plain list of integers
	postingAmount
	statementReference
	statementMemo
	transferLabel // the transfer's own reference, if its statement has none
	transferID
	statementTags     // as journal.AppendTagsJSON writes them
	statementReverses // the reversed reference, preceded by the byte of an effects.Mark, if any
	statementCaptures
	sections
)

const (
	// blockMagic begins a block. Its last byte is the version of the format.
	blockMagic = "JCB\x02"
	// staleMagic begins a block of Juno 0.3.0, whose transfers may name the placeholder account
	// sys:transit instead of the real counterparty. Such a block is not used, but rebuilt.
	staleMagic = "JCB\x01"
	// directoryAt is the offset in a header of the directory, which has the length and the checksum
	// of each section. The magic and the header's own length (4 bytes) come before it.
	directoryAt = len(blockMagic) + 4
	// fieldsAt is the offset in a header of the fields that follow the directory. fieldsBytes is
	// their length without the two amounts, whose length varies: two log positions, seven 32-bit
	// numbers, two single bytes and six 64-bit bounds (see appendHeader).
	fieldsAt    = directoryAt + 8*int(sections)
	fieldsBytes = 2*(8+len(juno.Hash{})) + 7*4 + 2 + 6*8
	// headerBytesMax bounds a header, even if both of its amounts have the greatest length.
	headerBytesMax = 1024
	// storedRowsMax and storedBytesMax bound what a valid header may claim. A block ends with the
	// log entry that fills it, and one entry stays far below these limits.
	storedRowsMax  = 1 << 20
	storedBytesMax = 64 << 20
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

func checksum(b []byte) uint32 { return crc32.Checksum(b, castagnoli) }

// block is the parsed header of a block, and its location. It is immutable.
type block struct {
	from, to juno.Index // its entries are [from, to)
	names    namesMark  // the part of the dictionary file that defines its codes

	// Row counts. postings counts the derived postings and the stored ones.
	statements, transfers, storedPostings, postings uint32

	// The summary of the rows, which covers all three tables. If oneCurrency is set, every row has
	// the currency with the code currency. The amounts are stored in units of 10^-scale.
	currency             uint32
	oneCurrency          bool
	scale                uint8
	opMax, entryMax      int64
	timeMin, timeMax     int64
	dateMin, dateMax     int64
	amountMin, amountMax juno.Amount

	// The length and the checksum of the header, and the length of the whole block in bytes.
	headerBytes, headerSum, size uint32

	// The block is at offset in file, or, if data is not nil, in memory.
	file   string
	offset int64
	data   []byte
}

// chain has the chain hashes before and after the entries of a block.
type chain struct{ before, after juno.Hash }

// appendHeader appends the block's header to h. directory holds the length and the checksum of each
// section.
func (b *block) appendHeader(h, directory []byte, c *chain) []byte {
	start := len(h)
	// The header's length is not known yet. It is written as 0 here, and set at the end.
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

// checkedHeader returns the header at the start of h, and its checksum. It returns errMalformed if
// the magic, the length or the checksum is wrong.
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

// place is the position of a section in its block, and the section's checksum.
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

// summary describes the block's rows in a table. A bound that is not set here is 0.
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
		// A stored posting may belong to no transfer.
		s.Min[TransferOp] = -1
	}
	return s
}
