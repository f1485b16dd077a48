package importer

import (
	"encoding/binary"
	"fmt"
	"os"

	"github.com/klauspost/compress/snappy"

	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// spoolBlockBytes is the size at which a commandSpool writes its block to the file. It bounds the
// commands in memory.
const spoolBlockBytes = 1 << 20

// commandSpool keeps the commands that the check has built for the missing entries, so that Apply
// need not build them again. It stores them in blocks. Each command in a block is preceded by the
// number of its entry and by its length, in four bytes each.
//
// Full blocks go to a temporary file. They are compressed, because TMPDIR is often in memory. A
// plan has no spool in a dry run.
type commandSpool struct {
	block   []byte   // the last block
	file    *os.File // nil until a block is full
	sizes   []int    // the compressed size of each block in file
	scratch []byte
}

// add appends the command of the file's n-th entry.
func (s *commandSpool) add(st *journal.Statement, n int) (err error) {
	s.scratch = st.Append(s.scratch[:0])
	s.block = binary.LittleEndian.AppendUint32(s.block, uint32(n))
	s.block = binary.LittleEndian.AppendUint32(s.block, uint32(len(s.scratch)))
	s.block = append(s.block, s.scratch...)
	if len(s.block) < spoolBlockBytes {
		return nil
	}
	if s.file == nil {
		if s.file, err = bookfile.ScratchFile(); err != nil {
			return err
		}
	}
	s.scratch = snappy.Encode(s.scratch[:cap(s.scratch)], s.block)
	s.block, s.sizes = s.block[:0], append(s.sizes, len(s.scratch))
	_, err = s.file.Write(s.scratch)
	return err
}

// each calls visit with every command and the number of its entry, in the order of add. It can be
// called more than once.
func (s *commandSpool) each(visit func(text string, n int) error) error {
	var block []byte
	offset := 0
	for _, size := range s.sizes {
		compressed := make([]byte, size)
		_, err := s.file.ReadAt(compressed, int64(offset))
		if err == nil {
			block, err = snappy.Decode(block[:cap(block)], compressed)
		}
		if err != nil {
			return fmt.Errorf("read the checked entries from a temporary file: %w", err)
		}
		if err := eachInBlock(block, visit); err != nil {
			return err
		}
		offset += size
	}
	return eachInBlock(s.block, visit)
}

func eachInBlock(block []byte, visit func(text string, n int) error) error {
	for len(block) > 0 {
		n, end := binary.LittleEndian.Uint32(block), 8+binary.LittleEndian.Uint32(block[4:])
		if err := visit(string(block[8:end]), int(n)); err != nil {
			return err
		}
		block = block[end:]
	}
	return nil
}

// keepCommand adds the command of the missing entry n to the plan's spool, if it has one. If TMPDIR
// is full or cannot be written, the plan goes on without a spool, which costs only time.
func (p *Plan) keepCommand(st *journal.Statement, n int) {
	if p.spool != nil && p.spool.add(st, n) != nil {
		p.dropSpool()
	}
}

// dropSpool frees the plan's spool, if it has one.
func (p *Plan) dropSpool() {
	if p.spool != nil {
		_ = bookfile.CloseScratch(p.spool.file) // its content is no longer needed
		p.spool = nil
	}
}
