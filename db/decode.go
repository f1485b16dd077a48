package db

import (
	"hash/maphash"
	"slices"

	"juno"
	"juno/db/internal/decoded"
	"juno/db/internal/views"
	"juno/db/state"
	"juno/internal/command"
	"juno/internal/command/effects"
	"juno/internal/command/journal"
	"juno/internal/sys/shabatch"
)

// prepared is the command of an entry, as it is decoded ahead of execution.
type prepared struct {
	decoded.Command[state.Statement]
	route [2]string // memory for the accounts of a verb
	// elements are the balances that it names. Execution will probably read their slots.
	elements []element
	unused   unusedReferences
}

// element is a key, with its hash in the cache.
type element struct {
	key  []byte
	hash uint64
	date journal.Date // of the posting; 0 for the commit day
}

// commandKeptBytes is the longest text whose memory a command keeps for the next one.
const commandKeptBytes = 512

// release lets go of the memory of a long command, which may be many times its text.
func (c *prepared) release() {
	if len(c.Text) > commandKeptBytes || cap(c.Journal.Statements) > 2 {
		*c = prepared{}
	}
}

// decoder decodes commands. They point into its memory until it is reset.
type decoder struct {
	rules   uint8
	seed    maphash.Seed // of the cache
	noMoves bool         // the ledger answers no queries

	moves, keys []byte
	elements    []element

	digests  shabatch.Queue
	digested []*journal.Digest // where each of them belongs

	content    []byte
	statements []effects.Applied
	movements  effects.Movements
	ops        []state.Op
	verb       effects.Entry
}

func (d *decoder) reset() {
	d.moves, d.keys, d.elements = d.moves[:0], d.keys[:0], d.elements[:0]
}

// decode fills c in, except for what finish does. It reads nothing but the entry.
func (d *decoder) decode(c *prepared, e *juno.Entry) {
	c.Index, c.Parsed, c.Moved, c.Moves, c.elements = 0, false, false, nil, nil
	c.Captures = false
	if e.Type != juno.EntryCommand {
		return
	}
	var err error
	if c.Command.Command, err = juno.ParseCommand(e.Payload); err != nil {
		return
	}
	c.Index = e.Index
	c.Written, c.Misread = command.SignedLanguage(c.Text)
	moves, elements := len(d.moves), len(d.elements)
	if c.Language == juno.LanguageJournal {
		d.decodeJournal(c)
	} else {
		d.decodeVerb(c)
	}
	c.Moves, c.elements = d.moves[moves:], d.elements[elements:]
}

func (d *decoder) decodeVerb(c *prepared) {
	var refusal *state.Refusal
	if c.Verb, refusal = state.ParseInto(c.Language, c.Text, c.route[:]); refusal != nil {
		return
	}
	c.Parsed, c.Moved = true, true
	d.resolveVerb(&c.Verb)
	if d.ops = c.Verb.AppendOps(d.ops[:0]); len(d.ops) > 0 {
		d.verb = views.EntryOfVerb(d.verb.Payments[:0], d.ops)
		d.moves = decoded.AppendEntry(d.moves, &d.verb)
	}
}

func (d *decoder) decodeJournal(c *prepared) {
	j := &c.Journal
	if j.ParseUnder(d.rules, c.Text) != nil {
		return
	}
	c.Parsed, c.Rules = true, d.rules
	d.digest(c)
	fromLog, captures := 0, 0
	for i := range j.Statements {
		st := &j.Statements[i]
		d.resolveStatement(st)
		if st.Verb == journal.Capture {
			captures++
		} else if needsLog(st) {
			fromLog++
		}
	}
	c.Moved, c.Captures = fromLog+captures == 0, fromLog == 0 && captures > 0
	if !c.Moved || d.noMoves {
		return
	}
	d.statements = slices.Grow(d.statements[:0], len(j.Statements))[:len(j.Statements)]
	for i := range j.Statements {
		d.statements[i].Statement = j.Statements[i]
	}
	d.addMoves(d.statements)
}

// addMoves appends the journal entries of some statements to d.moves.
func (d *decoder) addMoves(statements []effects.Applied) {
	entries := d.movements.Of(statements)
	for i := range entries {
		d.moves = decoded.AppendEntry(d.moves, &entries[i])
	}
	if len(statements) > statementsKept {
		d.statements, d.movements = nil, effects.Movements{}
	}
}

// statementsKept is for how many statements a decoder keeps memory.
const statementsKept = 1024

// pairedPostingsMax bounds the postings of an entry that are paired before it is known to apply.
// Pairing more can take much longer than reading them.
const pairedPostingsMax = 64

// needsLog reports whether the blocks and the indexes get a statement from the log, if it applies.
func needsLog(st *journal.Statement) bool {
	if !st.Pays() {
		return st.Verb == journal.Annotate
	}
	e := &st.Entry
	if st.Verb != journal.Post || e.Program != "" || len(e.Postings) > pairedPostingsMax {
		return true
	}
	unbalanced, _, err := journal.Imbalance(e.Postings)
	return unbalanced != "" || err != nil
}

// digest queues the digests that the references and the key of a command stand for.
func (d *decoder) digest(c *prepared) {
	queue := func(to *journal.Digest, content []byte) {
		d.digests.Add(content)
		d.content, d.digested = content[:0], append(d.digested, to)
	}
	j := &c.Journal
	referenced := j.Reference != ""
	c.Contents = append(c.Contents[:0], make([]journal.Digest, len(j.Statements))...)
	for i := range j.Statements {
		if st := &j.Statements[i]; st.Entry.Reference != "" {
			queue(&c.Contents[i], st.AppendContent(d.content))
			referenced = true
		}
	}
	if j.Group && referenced {
		queue(&c.Group, j.AppendContent(d.content))
	}
	if j.Key != "" {
		queue(&c.Key, j.AppendKeyContent(d.content))
	}
}

// finish gives the decoded commands their digests, which are those of journal.DigestOf.
func (d *decoder) finish() {
	for i, sum := range d.digests.Sums() {
		copy(d.digested[i][:], sum[:])
	}
	d.digests.Truncate(0)
	clear(d.digested)
	d.digested = d.digested[:0]
}

func (d *decoder) resolveStatement(st *journal.Statement) {
	if st.Verb == journal.Do {
		verb, refusal := state.Parse(juno.CommandLanguage(st.Text), st.Text)
		if refusal == nil {
			d.resolveVerb(&verb)
		}
	}
	for i := range st.Entry.Postings {
		d.resolve(st.Entry.Postings[i].Account, st.Entry.Postings[i].Currency, st.Entry.Date)
	}
}

func (d *decoder) resolveVerb(st *state.Statement) {
	for _, name := range st.Accounts {
		d.resolve(name, st.Currency, 0)
	}
}

// resolve notes the balance of an account in a currency.
func (d *decoder) resolve(name, currency string, date journal.Date) {
	start := len(d.keys)
	d.keys = state.AppendBalanceKey(d.keys, name, currency)
	key := d.keys[start:]
	d.elements = append(d.elements, element{key, maphash.Bytes(d.seed, key), date})
}
