package views

import (
	"context"
	"fmt"

	"juno"
	"juno/db/effects"
	"juno/db/internal/store"
	"juno/db/state"
	"juno/internal/command/journal"
)

// depth says how far log entries are decoded. Each depth from depthBare to depthOps includes the
// ones before it, but only depthEntry has the chain hashes, and depthOps leaves out the verb of a
// journal command.
type depth uint8

const (
	depthEntry    depth = iota // the entry and its place in the chain
	depthBare                  // the entry alone
	depthActor                 // the command without its text, and who signed it
	depthResult                // its result
	depthText                  // its text
	depthCommand               // its verb
	depthOps                   // its statements, and the money that they moved
	depthUnparsed              // as depthOps, but rowsOfStatements parses the commands
	depthPending               // as depthText, but only if it can change a pending entry
	depthMoves                 // only its index, time, actor and journal entries without their tags
)

// decoded is a log entry with the parts of it that a table needs. Its strings may share the bytes
// of the command's text.
type decoded struct {
	juno.Chained
	prev juno.Hash // the chain hash of the previous entry; only at depthEntry

	finished bool // whether the following fields are filled in; see decoder.lazy
	// isCommand is set for a command that can be parsed, and for a change of keys.
	isCommand bool
	command   juno.Command
	// verb is the kind of command that the table commands shows, such as "Post" or "program".
	verb      string
	actor     string
	cosigners string // the cosigners' clients as a JSON array; empty for none
	// authority is set at depthText and depthCommand. The text of the command is then without its
	// clauses.
	authority journal.Authority
	result    juno.Result
	created   string // the account of a CreateAccount
	currency  string // the currency that a verb names

	// statements holds the statements of an applied journal command or program. For an entry
	// without a command, it holds the statements by which the entry ended pending entries.
	statements []effects.Applied
	moves      []effects.Entry // the journal entries, for a command in any language
}

// applied reports whether the entry may have changed accounts.
func (e *decoded) applied() bool {
	return e.isCommand && e.result.Status == juno.StatusOK || len(e.statements) > 0
}

// hasStatements reports whether the entry is a journal command or a program.
func (e *decoded) hasStatements() bool {
	return e.isCommand && (e.command.Language == juno.LanguageJournal || e.result.Gas != 0)
}

// decoder turns entries into decoded ones.
type decoder struct {
	l       *Ledger
	signers map[juno.KeyID]string
	depth   depth
	// command and moves are reusable memory for parsing a journal command, and for its journal
	// entries.
	command journal.Command
	moves   effects.Movements
	route   [2]string  // reusable memory for the accounts of a verb
	ops     []state.Op // reusable memory for its movements
	spare   []decoded  // reusable memory for the next chunk
	// If lazy is set, readChunk only reads the entries, and its caller finishes the ones that it
	// wants.
	lazy bool
	// stored has the results of the last chunk, and verbs is the memory for the movements of its
	// verbs.
	stored map[juno.Index]juno.Result
	verbs  memory
	// bytes is about the memory of the last chunk. A chunk that would exceed bytesMax, unless that
	// is 0, fails with errChunkTooLong.
	bytes, bytesMax int64
	// rules is a rules version that the ledger has had at least, since the entry rulesFrom.
	rules     uint8
	rulesFrom juno.Index
	// sharedTo is the last entry for which the decoder may use the shared caches, or 0.
	sharedTo juno.Index
}

func (l *Ledger) newDecoder(d depth) *decoder {
	return &decoder{l: l, signers: *l.signers.Load(), depth: d}
}

func (v *View) newDecoder(d depth) *decoder {
	decoder := v.l.newDecoder(d)
	decoder.moves.Transit = v.transit
	if committed := min(v.at, v.l.committedMax); v.mayShare(committed) {
		decoder.sharedTo = committed
	}
	return decoder
}

// readChunk reads and decodes the log entries [from, to) as one chunk.
func (d *decoder) readChunk(ctx context.Context, from, to juno.Index) ([]decoded, error) {
	d.bytes = 0
	all, err := d.read(ctx, from, to)
	if err != nil {
		return nil, err
	}
	if d.stored, err = d.results(from, to); err != nil {
		return nil, err
	}
	// Most verbs make one payment, and a chunk has about as many verbs as the one before.
	verbs := min(len(d.verbs.entries), len(all))
	d.verbs = memory{make([]effects.Entry, 0, verbs), make([]effects.Payment, 0, verbs)}
	for i := range all {
		if !d.lazy {
			if err := d.finish(&all[i], &d.verbs); err != nil {
				return nil, err
			}
		}
		if err := d.countDecoded(&all[i]); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// finish decodes an entry of the last chunk as far as the depth asks, unless that has been done.
func (d *decoder) finish(e *decoded, m *memory) error {
	if e.finished {
		return nil
	}
	d.decode(e, d.stored, m)
	if err := d.decodeDue(e, d.stored); err != nil {
		return err
	}
	if err := d.book(e); err != nil {
		return d.l.store.Damaged(fmt.Errorf("entry %d: %w", e.Index, err))
	}
	e.finished = true
	return nil
}

// allocate returns an empty chunk with zeroed space for n entries.
func (d *decoder) allocate(n juno.Index) []decoded {
	all := d.spare
	if d.spare = nil; cap(all) != int(n) {
		return make([]decoded, 0, n)
	}
	clear(all)
	return all[:0]
}

// read reads the entries [from, to). They have their chain hashes only at depthEntry.
func (d *decoder) read(ctx context.Context, from, to juno.Index) ([]decoded, error) {
	log := d.l.options.Log
	if d.depth == depthEntry {
		return d.readChain(ctx, from, to)
	}
	if to-from == 1 {
		e, err := log.Entry(from)
		if err != nil {
			return nil, fmt.Errorf("db: read the log: %w", err)
		}
		all := append(d.allocate(1), decoded{Chained: juno.Chained{Entry: e}})
		return all, d.count(entryBytes + len(e.Payload))
	}
	all := d.allocate(to - from)
	for e, err := range log.Entries(from, to) {
		if err != nil {
			return nil, fmt.Errorf("db: read the log: %w", err)
		}
		if err := d.count(entryBytes + len(e.Payload)); err != nil {
			return nil, err
		}
		all = all[:len(all)+1]
		all[len(all)-1].Entry = e
		if e.Index%entriesPerLook == 0 && ctx.Err() != nil {
			return nil, ctx.Err()
		}
	}
	return all, nil
}

// readChain reads the entries [from, to) with their chain hashes. Each such hash covers its entry
// and all earlier ones.
func (d *decoder) readChain(ctx context.Context, from, to juno.Index) ([]decoded, error) {
	all := d.allocate(to - from)
	before, err := d.l.options.Log.Pos(from - 1)
	if err != nil {
		return nil, fmt.Errorf("db: read the log: %w", err)
	}
	prev := before.Hash
	for e, err := range d.l.options.Log.Chain(from, to) {
		if err != nil {
			return nil, fmt.Errorf("db: read the log: %w", err)
		}
		if err := d.count(entryBytes + len(e.Payload)); err != nil {
			return nil, err
		}
		all = append(all, decoded{Chained: e, prev: prev})
		prev = e.Hash
		if e.Index%entriesPerLook == 0 && ctx.Err() != nil {
			return nil, ctx.Err()
		}
	}
	return all, nil
}

// results returns the stored results of [from, to) if the depth asks for them.
func (d *decoder) results(from, to juno.Index) (map[juno.Index]juno.Result, error) {
	if d.depth < depthResult {
		return nil, nil
	}
	// A few entries cost a lookup of their results as one does.
	end := store.BlockStart(store.BlockOf(from) + 1)
	if to <= min(from+PointCost, end) && end <= d.sharedTo {
		if lacks, err := d.l.shared.results.lacks(d.l.store, from, to); lacks || err != nil {
			return nil, err
		}
	}
	return d.l.store.CountedResults(from, to, d.countResult)
}
