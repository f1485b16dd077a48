package views

import (
	"context"
	"fmt"

	"juno"
	"juno/db/internal/columns"
	"juno/db/sql"
)

// ReadEntries is the size of the first chunk of log entries that is read to build a column block.
const ReadEntries = chunkEntries / 2

// AddRows adds the rows of log entries to the column block that b is building. It begins with the
// builder's next entry, and stops before the entry to, or when the block is full.
func (l *Ledger) AddRows(ctx context.Context, b *columns.Builder, to juno.Index) error {
	if to = min(to, b.Limit()); b.Next() >= to {
		return nil
	}
	v := &View{l: l, ctx: ctx, at: to - 1} // no statement's budget counts this view's memory
	scan := &rangeScan{
		Range: sql.Range{From: b.Next(), To: to}, ctx: ctx, decoder: v.newDecoder(depthResult),
		size: ReadEntries, held: v.buffer(),
	}
	defer scan.close()
	d, m := v.newDecoder(depthOps), &memory{}
	for b.Next() < min(to, b.Limit()) {
		all, err := scan.load()
		if err != nil {
			return err
		}
		for i := 0; i < len(all) && b.Next() < b.Limit(); i++ {
			e := &all[i]
			if err := d.decodeMoves(e, m); err != nil {
				return l.store.Damaged(fmt.Errorf("entry %d: %w", e.Index, err))
			}
			for n := range e.moves {
				b.Add(e.Time, e.actor, &e.moves[n])
			}
			b.Advance(e.Index + 1)
		}
		// The next load reuses this memory.
		scan.decoder.spare = all
	}
	return nil
}

// decodeMoves fills in the moves of an entry that was decoded at depthResult. They are valid until
// the next call. A builder copies what it needs, so all entries can share m, the memory for the
// moves of a verb.
func (d *decoder) decodeMoves(e *decoded, m *memory) (err error) {
	if e.Type != juno.EntryCommand || !e.applied() {
		return nil
	}
	if e.command, err = juno.ParseCommand(e.Payload); err != nil {
		return err
	}
	// Outside the journal language, a result with gas marks a program. Everything else is a verb.
	if e.command.Language == juno.LanguageJournal || e.result.Gas != 0 {
		e.moves, err = d.moves.OfCommand(&e.command, &e.result, verbOf)
		return err
	}
	*m = memory{m.entries[:0], m.payments[:0]}
	d.decodeVerb(e, m)
	return nil
}
