package views

import (
	"errors"
	"maps"
	"math"
	"slices"

	"juno"
	"juno/db/internal/columns"
	"juno/db/sql"
	"juno/internal/access/budget"
)

// A log entry with a journal entry holds a command that was applied, unless it captures a pending
// entry, which the ledger also does by itself. So the blocks of the table journal give most rows of
// the table commands. The rows of the other entries come from the log.

// commandScan is a scan of columns.Commands.
type commandScan struct {
	v       *View
	journal columns.Scan
	blocks  []commandBlock
	clients columns.Names
}

// commandBlock is a range of log entries, and the number of the block of journal that has all their
// rows, or -1 if they have none.
type commandBlock struct {
	span
	journal int
}

// statuses is the dictionary of columns.Status: the code 0 is applied, and 1 is refused.
var statuses = func() *columns.Names {
	var n columns.Names
	n.Add(statusApplied)
	n.Add(statusRefused)
	return &n
}()

// newCommandScan takes ownership of a scan of the journal entries in [from, to).
func (v *View) newCommandScan(journal columns.Scan, from, to juno.Index) *commandScan {
	s := &commandScan{v: v, journal: journal}
	s.clients.Add("")
	for _, client := range slices.Sorted(maps.Values(*v.l.signers.Load())) {
		s.clients.Add(client)
	}
	// skipTo covers the entries before end with blocks that have no rows of journal.
	skipTo := func(end juno.Index) {
		for ; from < end; from = min(from+columns.BlockEntriesMax, end) {
			s.blocks = append(s.blocks,
				commandBlock{span{from, min(from+columns.BlockEntriesMax, end)}, -1})
		}
	}
	for block := range journal.Blocks() {
		summary := journal.Summary(block)
		skipTo(juno.Index(summary.Min[columns.LogIndex]))
		end := juno.Index(summary.Max[columns.LogIndex]) + 1
		s.blocks, from = append(s.blocks, commandBlock{span{from, end}, block}), end
	}
	skipTo(to)
	return s
}

// Blocks implements columns.Scan.
func (s *commandScan) Blocks() int { return len(s.blocks) }

// Summary implements columns.Scan.
func (s *commandScan) Summary(block int) *columns.Summary {
	b := s.blocks[block]
	summary := &columns.Summary{Rows: int(b.to - b.from), Estimated: true}
	summary.Min[columns.LogIndex], summary.Max[columns.LogIndex] = int64(b.from), int64(b.to-1)
	summary.Max[columns.CommittedAt] = math.MaxInt64
	return summary
}

// Dictionary implements columns.Scan.
func (s *commandScan) Dictionary(c columns.Column) columns.Dictionary {
	switch c {
	case columns.Actor:
		return &s.clients
	case columns.Status:
		return statuses
	}
	return nil
}

// NewReader implements columns.Scan.
func (s *commandScan) NewReader() columns.Reader {
	// The entries between the gaps are read, but need no decoding.
	d := s.v.newDecoder(depthResult)
	d.lazy = true
	return &commandReader{
		commandScan: s, stored: s.journal.NewReader(), held: s.v.buffer(),
		log: rangeScan{ctx: s.v.ctx, decoder: d, held: s.v.buffer()},
	}
}

// Close implements columns.Scan.
func (s *commandScan) Close() { s.journal.Close() }

// commandReader reads the blocks of a commandScan.
type commandReader struct {
	*commandScan
	stored columns.Reader
	log    rangeScan
	// ahead holds log entries of the current block that were decoded in advance.
	ahead []decoded
	// gap is the index at which the previous gap ended, and end is the index at which the block
	// ends.
	gap, end juno.Index
	// read is the number of the block in batch plus 1, or 0 for none.
	read  int
	batch columns.Batch
	rows  []sql.CommandRow
	held  budget.Buffer
}

// commandBytes is the memory of a row of a batch.
const commandBytes = 64

var errUnknownClient = errors.New("db: a command has a client without a key")

// Read implements columns.Reader. It reads all columns.
func (r *commandReader) Read(block int, _ columns.Set) (_ *columns.Batch, err error) {
	out, of := &r.batch, r.blocks[block]
	// A filter and then its statement ask for the same block.
	if r.read == block+1 {
		return out, nil
	}
	for _, c := range []columns.Column{columns.LogIndex, columns.CommittedAt} {
		out.Ints[c] = out.Ints[c][:0]
	}
	for _, c := range []columns.Column{columns.Actor, columns.Status} {
		out.Codes[c] = out.Codes[c][:0]
	}
	out.Texts[columns.ErrorCode].Reset()
	out.Rows, r.ahead, r.gap, r.end, r.read = 0, nil, 0, of.to, 0
	b := &columns.Batch{}
	if of.journal >= 0 {
		b, err = r.stored.Read(of.journal,
			1<<columns.LogIndex|1<<columns.CommittedAt|1<<columns.Actor|1<<columns.Captures)
	}
	// actor is the previous row's code in the journal's dictionary, at first none. client is the
	// code of the same name in r.clients. Below, of.from is the first log entry that has no row
	// yet.
	actors, actor, client := r.journal.Dictionary(columns.Actor), uint32(math.MaxUint32), uint32(0)
	for row := 0; err == nil && row < b.Rows; row++ {
		index := juno.Index(b.Ints[columns.LogIndex][row])
		// Skip the further journal entries of a command that already has its row. Leave a capture
		// to readLog, because it may not come from a command.
		if index < of.from || len(b.Texts[columns.Captures].At(row)) > 0 {
			continue
		}
		if index > of.from {
			err = r.readLog(of.from, index)
		}
		if code := b.Codes[columns.Actor][row]; code != actor && err == nil {
			actor = code
			client, err = r.client(actors.Text(code))
		}
		r.add(index, b.Ints[columns.CommittedAt][row], client, "", false)
		of.from = index + 1
	}
	if err == nil {
		err = r.readLog(of.from, of.to)
	}
	if err = errors.Join(err, r.held.Grow(int64(commandBytes*out.Rows))); err == nil {
		r.read = block + 1
	}
	return out, err
}

func (r *commandReader) client(name string) (uint32, error) {
	code, ok := r.clients.Code(name)
	if !ok {
		return 0, errUnknownClient
	}
	return code, nil
}

// gapDistanceMax is how many entries are read in the time that it takes to begin a read.
const gapDistanceMax = 32

// entry returns the log entry at index, in a gap that ends at to. If the previous gap was close, it
// reads on past the gap, up to one chunk within the block, rather than begin a new read for each
// gap.
func (r *commandReader) entry(index, to juno.Index) (_ *decoded, err error) {
	if len(r.ahead) == 0 || index > r.ahead[len(r.ahead)-1].Index {
		if index < r.gap+gapDistanceMax {
			to = r.end
		}
		r.log.From, r.log.To, r.log.size, r.log.decoder.spare = index, to, chunkEntries, r.ahead
		if r.ahead, err = r.log.load(); err != nil {
			return nil, err
		}
	}
	e := &r.ahead[index-r.ahead[0].Index]
	return e, r.log.decoder.finish(e, &r.log.decoder.verbs)
}

// readLog adds the commands among the entries [from, to).
func (r *commandReader) readLog(from, to juno.Index) error {
	for index := from; ; index++ {
		if index >= to {
			r.gap = to
			return nil
		}
		e, err := r.entry(index, to)
		if err != nil {
			return err
		}
		r.rows, _ = commandRows(r.rows[:0], e)
		for i := range r.rows {
			row := &r.rows[i]
			client, err := r.client(row.Client)
			if err != nil {
				return err
			}
			r.add(row.LogIndex, int64(row.CommittedAt), client, row.ErrorCode,
				row.Status == statusRefused)
		}
	}
}

// add appends a row. client is a code of r.clients, and code is the error code of a refusal.
func (r *commandReader) add(index juno.Index, t int64, client uint32, code string, refused bool) {
	b, status := &r.batch, uint32(0)
	if refused {
		status = 1
	}
	b.Ints[columns.LogIndex] = append(b.Ints[columns.LogIndex], int64(index))
	b.Ints[columns.CommittedAt] = append(b.Ints[columns.CommittedAt], t)
	b.Codes[columns.Actor] = append(b.Codes[columns.Actor], client)
	b.Codes[columns.Status] = append(b.Codes[columns.Status], status)
	b.Texts[columns.ErrorCode].Add([]byte(code))
	b.Rows++
}

// Close implements columns.Reader.
func (r *commandReader) Close() {
	r.stored.Close()
	r.log.close()
	r.held.Release()
}
