package state

import (
	"bytes"
	"cmp"
	"fmt"
	"strings"

	"juno"
	"juno/db/hopper"
	"juno/internal/access/scope"
	"juno/internal/command/deal"
	"juno/internal/command/journal"
	"juno/internal/sys/sha"
)

// signersMax bounds the decoded keys that a machine keeps; beyond it, it starts over.
const signersMax = 4096

// Machine applies entries. It holds no state of the ledger, only memory that it uses again and what
// Decide found: two machines give the same effects for the same view and entries. It is not safe
// for concurrent use.
type Machine struct {
	signers map[juno.KeyID]*signer
	run     run
	journal journalRun
	route   []string
	slots   []slot
	key     []byte // each key is used up before the next one is made
	value   []byte // likewise
	hashed  []byte

	progress knownProgress
	class    Account // see readSlot
	currency knownCurrency
	scope    knownScope
	newest   *signer // of the entry before

	staged  staged
	decoded juno.Command
	command journal.Command
	changes []balanceChange
	terms   termsCache
	clients map[string]juno.KeyID // a key that each of them was seen to have

	interpreter *hopper.Interpreter // made when a program comes
	verdict     verdict             // on the newest atomic batch
}

// signer is a key record that was decoded before, and the bytes it was decoded from.
type signer struct {
	value  []byte
	record juno.KeyRecord
}

// knownCurrency is the currency that was decoded last, and the bytes it was decoded from.
type knownCurrency struct {
	value    []byte
	currency Currency
}

// parse is ParseCurrency.
func (k *knownCurrency) parse(value []byte) (Currency, error) {
	if k.value == nil || !bytes.Equal(k.value, value) {
		own := bytes.Clone(value)
		c, err := ParseCurrency(own)
		if err != nil {
			return c, err
		}
		*k = knownCurrency{own, c}
	}
	return k.currency, nil
}

// knownProgress is the progress that was encoded last, and its bytes. The next entry begins there.
type knownProgress struct {
	value    []byte
	progress Progress
}

// encode is AppendProgress. The bytes are valid until the next call.
func (k *knownProgress) encode(p *Progress) []byte {
	k.value, k.progress = AppendProgress(k.value[:0], p), *p
	return k.value
}

// parse is ParseProgress.
func (k *knownProgress) parse(value []byte) (Progress, error) {
	if k.value != nil && bytes.Equal(k.value, value) {
		return k.progress, nil
	}
	return ParseProgress(value)
}

// scratchBytes holds all keys and nearly all values; longer ones cost an allocation.
const scratchBytes = 1024

// NewMachine returns a machine.
func NewMachine() *Machine {
	return &Machine{
		signers: make(map[juno.KeyID]*signer),
		terms:   make(termsCache),
		clients: make(map[string]juno.KeyID),
		key:     make([]byte, 0, scratchBytes),
		value:   make([]byte, 0, scratchBytes),
	}
}

// Apply executes the entry that follows the view and leaves in fx what it changes. It is a
// function of the view and the entry: every node gets the same result and the same writes.
//
// Whatever the payload holds, the outcome is a result; one that is refused changes nothing but
// session elements. A log that Prefix judged holds no malformed payload, no unknown key and no
// request twice; met all the same, they are refused. An error means that the view cannot be
// read, holds malformed elements, or is not the one right before the entry: then the caller
// must stop, and fx means nothing. Decide precedes the head of an atomic batch.
func (m *Machine) Apply(view View, e *juno.Entry, fx *Effects) (juno.Result, error) {
	fx.Reset()
	before, err := view.Get(keyProgress)
	if err != nil {
		return juno.Result{}, err
	}
	progress, err := m.progress.parse(before)
	if err != nil {
		return juno.Result{}, err
	}
	if e.Index != progress.Index+1 {
		return juno.Result{}, fmt.Errorf("apply entry %d: the state is that of entry %d",
			e.Index, progress.Index)
	}
	r := &m.run
	*r = run{m: m, view: view, entry: e, fx: fx, progress: progress}
	r.slots, _ = view.(slotSource)
	if progress.held {
		if err := r.readHeldAt(); err != nil {
			return juno.Result{}, err
		}
	}
	result, err := r.dispatch()
	if err == nil && r.stepDue(&progress) {
		err = r.claimStep(&progress)
	}
	if err == nil && r.progress.atomic {
		err = m.verdict.check(cmp.Or(progress.BatchHead, e.Index), &result)
	}
	if err != nil {
		return juno.Result{}, fmt.Errorf("apply entry %d: %w", e.Index, err)
	}
	r.progress.advance(e)
	if r.progress.BatchLeft == 0 {
		r.progress.spent, r.progress.atomic = 0, false
	}
	r.progress.Trace = m.trace(&r.progress, &result, fx)
	if r.client != "" {
		fx.write(AppendWindowKey(m.key[:0], r.client), r.windowBefore,
			AppendWindow(m.value[:0], r.windowAfter))
	}
	fx.write(keyProgress, before, m.progress.encode(&r.progress))
	return result, nil
}

// BatchLeft returns how many commands of a client's batch are still to come after the entry that
// was applied last.
func (m *Machine) BatchLeft() int { return m.run.progress.BatchLeft }

// run is the application of one entry.
type run struct {
	m        *Machine
	view     View
	entry    *juno.Entry
	ahead    *decodedCommand // of the entry, if the view has it
	slots    slotSource      // the view, if it is one
	decoder  decodedSource   // of ahead
	fx       *Effects
	progress Progress
	signer   *juno.KeyRecord
	// cosigners signed the command, too; their signatures were checked.
	cosigners []*juno.KeyRecord
	deal      *deal.Proposal // nil unless the command is a deal
	scope     scope.Scope    // of the sender, and of whoever asks for a trial

	cost      int64      // of the command, as far as its result and its writes do not show it
	guardGas  int64      // left for the guards that the command tests outside of programs
	setsQuota bool       // an operator's SetQuota was executed
	anonymous bool       // it is the call of a reader that is no client
	trying    bool       // nothing remains of the run, and progress has only the rules
	rehearsal *Rehearsal // nil unless the run is part of one
	key       newKey
	protects  *bool // Mode.Protected, once it was read
	// ceilings are the accounts whose ceilings are checked; see Rehearsal.Add.
	ceilings scope.Scope
	// dated is the accounting date of the running statement under juno.RulesAtomic, if that is not
	// the commit day.
	dated journal.Date
	// heldAt is Mode.HeldAt since juno.RulesParties.
	heldAt juno.Millis
	// restated is an account that the command has found as it wants it; see restate.
	restated *Account

	client       string // whose window changes; empty for none
	windowBefore []byte
	windowAfter  Window
}

var accepted = juno.Result{Status: juno.StatusOK}

func (r *run) dispatch() (juno.Result, error) {
	switch r.entry.Type {
	case juno.EntryCommand:
		return r.command()
	case juno.EntryBatchHead:
		return r.batchHead()
	case juno.EntryKeyOp:
		return r.keyOp()
	case juno.EntryConfig:
		return r.config()
	case juno.EntryMode:
		return r.mode()
	case juno.EntryTermStart, juno.EntryNoop:
		if !r.endsDue() {
			return accepted, nil
		}
		return r.takeDue()
	}
	return refuse(juno.CodeLanguage, "entry of unknown %s", r.entry.Type).Result(), nil
}

// endsDue reports whether an entry without a command ends the pending entries that are due. A term
// also starts during a halt, and before a hold of deadlines is logged.
func (r *run) endsDue() bool {
	return r.entry.Type == juno.EntryNoop || !r.progress.follows(juno.RulesHold)
}

// admit looks up the signer of a request and marks its id as used. A refusal other than for the
// id itself leaves the id used: the entry is in the log.
func (r *run) admit(key juno.KeyID, id juno.RequestID) (*Refusal, error) {
	record, err := r.m.signer(r.view, key)
	if err != nil {
		return nil, err
	}
	if record == nil {
		return refuse(juno.CodeKey, "key %s is not registered", key), nil
	}
	if !record.ValidAt(r.entry.Index) {
		return refuse(juno.CodeKey, "key %s of %s is valid for entries [%d,%d), not for %d",
			key, record.Subject, record.From, record.Until, r.entry.Index), nil
	}
	value, err := r.view.Get(AppendWindowKey(r.m.key[:0], record.Subject))
	if err != nil {
		return nil, err
	}
	window := Window{}
	if value != nil {
		if window, err = ParseWindow(value); err != nil {
			return nil, err
		}
	}
	if !window.Fits(id) {
		return refuse(CodeUsed, "request %d of %s was used before, or is more than %d behind %d",
			id, record.Subject, WindowRequests, window.Highest()), nil
	}
	r.signer, r.client = record, record.Subject
	r.windowBefore, r.windowAfter = value, window.Use(id)
	return nil, nil
}

// signer returns the record of a key, nil if there is none.
func (m *Machine) signer(view View, id juno.KeyID) (*juno.KeyRecord, error) {
	value, err := view.Get(AppendKeyKey(m.key[:0], id))
	if err != nil || value == nil {
		return nil, err
	}
	if m.newest == nil || m.newest.record.ID != id {
		m.newest = m.signers[id]
	}
	if m.newest != nil && bytes.Equal(m.newest.value, value) {
		return &m.newest.record, nil
	}
	record, err := ParseKeyRecord(value)
	if err != nil {
		return nil, err
	}
	if len(m.signers) >= signersMax {
		clear(m.signers)
	}
	known := &signer{value: bytes.Clone(value), record: record}
	m.signers[id], m.newest = known, known
	return &known.record, nil
}

func (r *run) command() (juno.Result, error) {
	c, err := r.decode()
	if err != nil {
		return refuse(juno.CodeSyntax, "%v", err).Result(), nil
	}
	if c.Batched && r.progress.BatchLeft > 0 {
		if r.progress.BatchLeft--; r.progress.BatchLeft == 0 {
			r.progress.BatchHead = 0
		}
	}
	refusal, err := r.admit(c.Key, c.Request)
	if err != nil {
		return juno.Result{}, err
	}
	if refusal == nil && c.Expires != 0 && c.Expires < r.entry.Index {
		refusal = refuse(juno.CodeExpired, "request %d was to be committed by entry %d, this is %d",
			c.Request, c.Expires, r.entry.Index)
	}
	if refusal == nil && len(c.Cosigners) > 0 {
		if refusal, err = r.cosigned(c); err != nil {
			return juno.Result{}, err
		}
	}
	if refusal != nil {
		return refusal.Result(), nil
	}
	return r.execute(c)
}

// execute runs a command whose signers are known, by the rules of the ledger.
func (r *run) execute(c *juno.Command) (juno.Result, error) {
	if r.progress.Journal() {
		return r.budgeted(c)
	}
	return r.statement(c)
}

// statement does what the text of a command says.
func (r *run) statement(c *juno.Command) (juno.Result, error) {
	if err := r.checkLanguage(c); err != nil {
		return r.refused(err)
	}
	if c.Language == juno.LanguageJournal && r.progress.Journal() {
		return r.journal(c)
	}
	st, isProgram, err := r.read(c)
	if isProgram {
		return r.program(c)
	}
	result := accepted
	if err == nil {
		result.Value, err = r.perform(&st)
	}
	if err != nil {
		return r.refused(err)
	}
	return result, nil
}

// read returns the statement of a command that is no journal command, or reports that it is a
// program, or refuses it.
func (r *run) read(c *juno.Command) (st Statement, program bool, err error) {
	st, refusal := r.parseVerb(c)
	switch {
	case refusal == nil && st.Memo == "" && st.Verb != VerbAdjust: // the same under all rules
	case r.unified(): // checkLanguage has compared the languages
		if c.Language == juno.LanguageHopper && isProgram(c.Text) {
			return st, true, nil
		}
	case r.progress.Journal():
		if language := r.languageOf(c.Text); language != c.Language {
			if strings.Trim(c.Text, juno.Blanks) != "" {
				return st, false, refuseLanguage(language, c.Language)
			}
		} else if language == juno.LanguageHopper && isProgram(c.Text) {
			return st, true, nil
		}
	case c.Language == juno.LanguageHoplite && adjustsWithMemo(c.Text):
		refusal = needsUpgrade
	case refusal != nil && refusal.Code == juno.CodeLanguage &&
		juno.CommandLanguage(c.Text) != juno.DetectLanguage(c.Text):
		refusal = needsUpgrade
	}
	if refusal != nil {
		err = r.other(c, refusal)
		return st, err == nil, err
	}
	return st, false, nil
}

// other refuses what Parse has no verb for, unless it is a program and the ledger runs programs.
func (r *run) other(c *juno.Command, refusal *Refusal) error {
	if refusal.Code != juno.CodeLanguage || c.Language == juno.LanguageAdmin ||
		juno.DetectLanguage(c.Text) != c.Language ||
		c.Language == juno.LanguageHopper && !isProgram(c.Text) { // a word that is no verb
		return refusal
	}
	version, err := r.contracts()
	if err == nil && version == 0 {
		return refusal
	}
	return err
}

// isProgram reports whether a text begins as a program does.
func isProgram(text string) bool {
	text = strings.TrimLeft(text, juno.Blanks)
	return strings.HasPrefix(text, "(") || strings.HasPrefix(text, ";")
}

// needsUpgrade refuses, under earlier rules, what only juno.RulesJournal executes.
var needsUpgrade = refuse(juno.CodeLanguage, "this command needs rules version %d: an "+
	"administrator raises the ledger to it with juno upgrade", juno.RulesJournal)

func (r *run) batchHead() (juno.Result, error) {
	h, err := juno.ParseBatchHead(r.entry.Payload)
	if err != nil {
		return refuse(juno.CodeSyntax, "%v", err).Result(), nil
	}
	if h.Atomic && !r.progress.follows(juno.RulesAtomic) {
		return juno.Result{}, errAtomicRules // Prefix keeps it out of the log
	}
	r.progress.BatchHead, r.progress.BatchLeft = r.entry.Index, h.Count
	r.progress.atomic = h.Atomic
	return accepted, nil
}

// acceptedHash is the hash of nearly every result.
var acceptedHash = accepted.Hash()

// trace returns the trace after the entry: SHA-256("juno1/trace" | trace before | index (8) |
// result hash (32) | for every write so far: key and value, each length-prefixed). The session
// elements are not in it: they follow from the log alone.
func (m *Machine) trace(p *Progress, result *juno.Result, fx *Effects) juno.Hash {
	hash := acceptedHash
	if *result != accepted {
		hash = result.Hash()
	}
	b := append(append(m.hashed[:0], traceTag...), p.Trace[:]...)
	b = append(juno.AppendU64(b, uint64(p.Index)), hash[:]...)
	for i := range fx.Writes {
		b = juno.AppendBytes(juno.AppendBytes(b, fx.Writes[i].Key), fx.Writes[i].After)
	}
	m.hashed = b
	return sha.Sum(nil, b)
}

// write notes one changed element. It copies key and after; before belongs to the view.
func (fx *Effects) write(key, before, after []byte) {
	start := len(fx.arena)
	fx.arena = append(append(fx.arena, key...), after...)
	split := start + len(key)
	fx.Writes = append(fx.Writes, Write{
		Key:    fx.arena[start:split:split],
		Before: before,
		After:  fx.arena[split:len(fx.arena):len(fx.arena)],
	})
}
