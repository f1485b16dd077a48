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

// Execution has these terms, beside the ones of docs/GLOSSARY.md:
//
//   - A [Refusal] is the result of a command that does not apply. During execution it is passed up
//     as an error. An error that Apply itself returns stops the ledger.
//   - The value of a command is the text that its result returns, such as an observed balance or a
//     warning. A notice is a further message of an applied command (program_unclaimed.go).
//   - The signers of a command are its sender and its cosigners. A deal has a reference and a
//     deadline, and is cosigned before its sender submits it (cosigners.go).
//   - A program is a command in Hopper, the language of contracts, or in Hoplite, the language of
//     Juno's prototype. A module is a deployed contract, and a vault is an account for its money.
//   - The results of a limited client's commands may show that an account outside its scope exists
//     and takes a payment, but must not reveal its balance or its terms (scope.go).
//   - A claim records who has the right to a name (claims.go). The skeleton of a name is what it
//     shares with all names that look like it. A reserved name belongs to the system: to one of its
//     own accounts ("sys:…"), to a vault ("v:…"), or to the account that a key owns by itself.
//   - The commands of a client's batch share a budget of gas (budget.go).
//   - A trial executes one command without keeping its effects, and a [Rehearsal] does so for the
//     commands of a SQL transaction. The reader is whoever asked for one, and may be limited too.
//   - A client's window records the request ids that it has used. A batch is a sequence of commands
//     under one signature, after an entry that is called its head.
//   - A command restates an account if it creates or configures one that already is as the command
//     wants it (atomic_retry.go).
//   - A state key names a part of the state on which a SQL transaction can depend, such as one
//     balance (key_state.go). It is not the key of an element.
//   - An item is an element as programs see it: an account, a balance, a row and so on.
//   - Administrators are not clients: they sign changes of the membership and of the [Mode], such
//     as a halt, a resume or an upgrade. An order that changes the mode has a nonce, which must
//     increase.
//   - A recovery is an entry that continues the ledger under a new identity with new nodes, for
//     example after the loss of a quorum. A sandbox is a recovery that also replaces all keys, to
//     make a copy for tests (recovery.go).
//
// These names recur in the code:
//
//   - A run is the execution of one entry, and a journalRun the execution of a journal command
//     within it. run.unified reports whether the ledger has juno.RulesAtomic or later rules.
//   - A slot is the working copy of one balance (ledger.go). The class of an account is the part of
//     it that a payment checks (decoded.go).
//   - A run that is staged reads its own writes (staged.go). staged.put takes a key, the value that
//     was read, and the new value.
//   - progress.follows(v) reports whether the ledger has at least the rules version v, which must
//     be juno.RulesJournal or later. progress.Journal() does so for juno.RulesJournal.
//   - m.key[:0] and m.value[:0] are the machine's buffers for building one key and one value.
//   - run.currency(code, amount, false) checks that an amount fits its currency. With true, the
//     command also issues or redeems that currency.
//   - A view may have decoded a command ahead, before its execution (decoded.go).

// signersMax is the largest number of decoded keys that a machine caches. At that number it empties
// the cache.
const signersMax = 4096

// Machine applies entries. It holds no state of the ledger, only caches, reusable memory and the
// verdict of Decide. Two machines therefore give the same effects for the same view and entries. A
// machine is not safe for concurrent use.
type Machine struct {
	// signers caches decoded key records.
	signers map[juno.KeyID]*signer
	// run and journal are the execution of the current entry.
	run     run
	journal journalRun
	// route is memory for the account names of a built-in command.
	route []string
	// slots are the balances that the current statement moves.
	slots []slot
	// trees are the trees of accounts that the current command has read, if run.readTrees is set.
	trees trees
	// key and value are buffers for one encoded key and one encoded value. Their content must be
	// used or copied before the next key or value is built.
	key   []byte
	value []byte
	// hashed is a buffer for bytes that are about to be hashed.
	hashed []byte

	// progress caches the progress that was encoded last. currency and scope cache the last decoded
	// element of their kind.
	progress knownProgress
	// class holds the account that readSlot decoded last.
	class    Account
	currency knownCurrency
	scope    knownScope
	// newest is the signer that was looked up last.
	newest *signer

	// staged is the view through which a command reads its own writes.
	staged staged
	// decoded and command hold the current command, unless the view has decoded it ahead.
	decoded juno.Command
	command journal.Command
	// changes are the changes of balances by a journal entry under juno.RulesJournal.
	changes []balanceChange
	terms   termsCache
	// clients maps a client's name to one key that it was seen to have (see checkClient).
	clients map[string]juno.KeyID

	// interpreter is created for the first program or guard.
	interpreter *hopper.Interpreter
	// verdict is the decision on the newest atomic batch.
	verdict verdict
}

// signer is a decoded key record, with the bytes that it was decoded from.
type signer struct {
	value  []byte
	record juno.KeyRecord
}

// knownCurrency is the currency that was decoded last, and the bytes it was decoded from.
type knownCurrency struct {
	value    []byte
	currency Currency
}

// parse returns the result of ParseCurrency, and caches it.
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

// knownProgress is the progress that was encoded last, with its bytes. The next entry reads those
// same bytes, and need not decode them.
type knownProgress struct {
	value    []byte
	progress Progress
}

// encode returns the result of AppendProgress, and remembers it. The bytes are valid until the next
// call.
func (k *knownProgress) encode(p *Progress) []byte {
	k.value, k.progress = AppendProgress(k.value[:0], p), *p
	return k.value
}

// parse returns the result of ParseProgress, from memory if possible.
func (k *knownProgress) parse(value []byte) (Progress, error) {
	if k.value != nil && bytes.Equal(k.value, value) {
		return k.progress, nil
	}
	return ParseProgress(value)
}

// scratchBytes is the capacity of the buffers for a key and a value. Nearly all keys and values
// fit, and a longer one costs an allocation.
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

// Apply executes the entry that follows the state in the view, and leaves its changes in fx. It is
// a function of the view and the entry: every node gets the same result and the same writes. Before
// the head of an atomic batch, the caller must call Decide.
//
// A refused command changes only the session elements, its sender's quota and the record of its
// idempotency key, although its entry may also take a step of an unfinished upgrade. A log that
// Prefix has validated has no malformed payload, unknown key or repeated request id. If Apply meets
// one all the same, it refuses the entry.
//
// Apply returns an error if it cannot execute the entry at all. For example, the view cannot be
// read, has malformed elements or is not the state right before the entry, the entry raises the
// rules to a version that this release does not know, or Decide was not called. The caller must
// then stop, and must ignore fx.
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
	// An unfinished upgrade does a part of its work in this entry (upgrade_steps.go).
	if err == nil && r.stepDue(&progress) {
		err = r.claimStep(&progress)
	}
	// The batch began with this entry if no batch was in progress before it.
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
	// The trace covers the writes so far. The session elements are written after it.
	r.progress.Trace = m.trace(&r.progress, &result, fx)
	if r.client != "" {
		fx.write(AppendWindowKey(m.key[:0], r.client), r.windowBefore,
			AppendWindow(m.value[:0], r.windowAfter))
	}
	fx.write(keyProgress, before, m.progress.encode(&r.progress))
	return result, nil
}

// BatchLeft returns how many commands of a client's batch are still to come after the last applied
// entry.
func (m *Machine) BatchLeft() int { return m.run.progress.BatchLeft }

// run holds the state of the execution of one entry.
type run struct {
	m     *Machine
	view  View
	entry *juno.Entry
	// ahead is the entry's command if the view has decoded it ahead, and decoder is then that view.
	ahead *decodedCommand
	// slots is the same as view if that caches balances with the classes of their accounts, and
	// otherwise nil.
	slots   slotSource
	decoder decodedSource
	fx      *Effects
	// progress is the progress before the entry, which the run updates.
	progress Progress
	// signer is the key of the sender.
	signer *juno.KeyRecord
	// cosigners are the keys that have also signed the command. Their signatures are verified,
	// except in a trial.
	cosigners []*juno.KeyRecord
	// deal is the proposal that the cosigners have signed, or nil if the command is not a deal.
	deal *deal.Proposal
	// scope is the scope of the sender. In a trial it is narrowed by the scope of the reader who
	// asked for the trial.
	scope scope.Scope
	// clientScope is the scope of the sender's client alone, which neither a reader nor the clause
	// "within" narrows.
	clientScope scope.Scope
	// plain is true if no signer counts as an operator. lacksOperator is true once the current
	// statement has failed a check for that reason. See authority.go.
	plain, lacksOperator bool
	// delegated is true if the command has plain or within (authority.go).
	delegated bool

	// cost is the part of the command's cost, in gas, that its result and its writes do not show.
	cost int64
	// guardGas is the gas that is left for testing guards outside programs.
	guardGas int64
	// readTrees is true once Machine.trees belongs to this run, and configured once the command has
	// changed the terms of an account (tree.go).
	readTrees, configured bool
	// setsQuota is true once the command has executed a SetQuota.
	setsQuota bool
	// anonymous is true if the run is a function call by a reader whose scope names no client. That
	// includes an unlimited reader, from whom nothing is hidden.
	anonymous bool
	// trying is true in a trial or a rehearsal. Nothing remains of the run then, and progress has
	// little besides the rules version.
	trying bool
	// rehearsal is the rehearsal that the run is part of, or nil.
	rehearsal *Rehearsal
	// key is the idempotency key that the command is the first to use, if any.
	key newKey
	// protects caches Mode.Protected. It is nil until that was read.
	protects *bool
	// ceilings are the accounts whose ceilings and bounds are checked. The zero value covers all
	// accounts, and only a rehearsal sets another (see Rehearsal.Add).
	ceilings scope.Scope
	// dated is the accounting date of the current statement. It is 0 if that date is the day of the
	// commit, and under rules before juno.RulesAtomic.
	dated journal.Date
	// heldAt is Mode.HeldAt. It is 0 under rules before juno.RulesParties.
	heldAt juno.Millis
	// restated is set if the command wanted to create an account that already exists with the owner
	// that it would get, or to give an account the settings that it already has (see restate).
	restated *Account

	// client is the name of the sender, whose request window changes from windowBefore to
	// windowAfter. It is empty until the request is admitted.
	client       string
	windowBefore []byte
	windowAfter  Window
}

var accepted = juno.Result{Status: juno.StatusOK}

// dispatch executes the entry according to its type.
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

// endsDue reports whether an entry without a command ends the pending entries that are due. Since
// juno.RulesHold the start of a term does not, because a term also starts during a halt, and before
// a hold of deadlines is in the log.
func (r *run) endsDue() bool {
	return r.entry.Type == juno.EntryNoop || !r.progress.follows(juno.RulesHold)
}

// admit looks up the signer of a request, and marks the request id as used. The id stays used even
// if the command is refused afterwards, because its entry is in the log.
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

// signer returns the record of a key, or nil if there is none.
func (m *Machine) signer(view View, id juno.KeyID) (*juno.KeyRecord, error) {
	value, err := view.Get(AppendKeyKey(m.key[:0], id))
	if err != nil || value == nil {
		return nil, err
	}
	if m.newest == nil || m.newest.record.ID != id {
		m.newest = m.signers[id]
	}
	// A cached record is used only if the state still has the same bytes, so the cache cannot
	// change a result.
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

// command executes an entry with a command: it admits the request, checks its expiry and its
// cosigners, and then runs it.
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

// execute runs a command whose signers are known, under the rules version of the ledger.
func (r *run) execute(c *juno.Command) (juno.Result, error) {
	if r.progress.Journal() {
		return r.budgeted(c)
	}
	return r.statement(c)
}

// statement parses the text of a command, and executes it as a journal command, a program or a
// built-in command.
func (r *run) statement(c *juno.Command) (juno.Result, error) {
	if err := r.checkLanguage(c); err != nil {
		return r.refused(err)
	}
	if c.Language == juno.LanguageJournal && r.progress.Journal() {
		return r.journal(c)
	}
	if err := r.checkCosignersWrite(); err != nil {
		return r.refused(err)
	}
	st, isProgram, err := r.read(c)
	result := accepted
	if isProgram {
		result, err = r.program(c)
	} else {
		if err == nil {
			result.Value, err = r.perform(&st)
		}
		if err != nil {
			result, err = r.refused(err)
		}
	}
	// Such a command has no clauses, but its dry run for a submit token is plain.
	if r.plain && err == nil {
		err = r.explainPlain(&result, isProgram)
	}
	return result, err
}

// read parses a command that is not a journal command. It returns its statement, or reports that it
// is a program, or returns a refusal.
//
// Each rules version tells built-in commands from programs in its own way, and old logs must replay
// unchanged. So the switch has a case for juno.RulesAtomic and later, one for juno.RulesJournal,
// and two for the rules before.
func (r *run) read(c *juno.Command) (st Statement, program bool, err error) {
	st, refusal := r.parseVerb(c)
	switch {
	case refusal == nil && st.Memo == "" && st.Verb != VerbAdjust:
		// These commands parse alike under all rules versions.
	case r.unified():
		// checkLanguage has already compared the text with the language that it was signed with.
		if c.Language == juno.LanguageHopper && isProgram(c.Text) {
			return st, true, nil
		}
	case r.progress.Journal():
		// The text must be in the language that it was signed with. A blank text keeps the refusal
		// of the parser.
		if language := r.languageOf(c.Text); language != c.Language {
			if strings.Trim(c.Text, juno.Blanks) != "" {
				return st, false, refuseLanguage(language, c.Language)
			}
		} else if language == juno.LanguageHopper && isProgram(c.Text) {
			return st, true, nil
		}
	case c.Language == juno.LanguageHoplite && adjustsWithMemo(c.Text):
		// An AdjustAccount with a memo exists only since juno.RulesJournal.
		refusal = needsUpgrade
	case refusal != nil && refusal.Code == juno.CodeLanguage &&
		juno.CommandLanguage(c.Text) != juno.DetectLanguage(c.Text):
		// The text is in a language that only juno.RulesJournal detects.
		refusal = needsUpgrade
	}
	if refusal != nil {
		err = r.other(c, refusal)
		return st, err == nil, err
	}
	return st, false, nil
}

// other decides about a text that Parse has refused. It returns nil if the text is a program and
// the ledger runs programs, and otherwise the refusal.
func (r *run) other(c *juno.Command, refusal *Refusal) error {
	// The refusal stands if the text is a malformed built-in command (a code other than
	// CodeLanguage), if its language has no programs, if it was signed with the wrong language, or
	// if it counts as Hopper but does not begin like a program.
	unknownWord := c.Language == juno.LanguageHopper && !isProgram(c.Text)
	if refusal.Code != juno.CodeLanguage || c.Language == juno.LanguageAdmin ||
		juno.DetectLanguage(c.Text) != c.Language || unknownWord {
		return refusal
	}
	version, err := r.contracts()
	if err == nil && version == 0 {
		return refusal
	}
	return err
}

// isProgram reports whether a text begins like a program: with a parenthesis or a comment.
func isProgram(text string) bool {
	text = strings.TrimLeft(text, juno.Blanks)
	return strings.HasPrefix(text, "(") || strings.HasPrefix(text, ";")
}

// needsUpgrade is the refusal, under earlier rules, of a command that needs juno.RulesJournal.
var needsUpgrade = refuse(juno.CodeLanguage, "this command needs rules version %d: an "+
	"administrator raises the ledger to it with juno upgrade", juno.RulesJournal)

// batchHead executes the head of a client's batch, which only notes the batch in the progress.
func (r *run) batchHead() (juno.Result, error) {
	h, err := juno.ParseBatchHead(r.entry.Payload)
	if err != nil {
		return refuse(juno.CodeSyntax, "%v", err).Result(), nil
	}
	if h.Atomic && !r.progress.follows(juno.RulesAtomic) {
		// Prefix keeps such an entry out of the log.
		return juno.Result{}, errAtomicRules
	}
	r.progress.BatchHead, r.progress.BatchLeft = r.entry.Index, h.Count
	r.progress.atomic = h.Atomic
	return accepted, nil
}

// acceptedHash is the hash of nearly every result.
var acceptedHash = accepted.Hash()

// trace returns the trace after the entry: SHA-256("juno1/trace" | trace before | index (8) |
// result hash (32) | for every write so far: key and value, each length-prefixed). The session
// elements are left out.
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

// write adds a changed element. It copies key and after, but not before, which belongs to the view.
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
