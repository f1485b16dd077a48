package views

import (
	"encoding/json"
	"fmt"
	"slices"

	"juno"
	"juno/db/effects"
	"juno/db/hopper"
	"juno/db/internal/store"
	"juno/db/state"
	"juno/internal/command/cost"
	"juno/internal/command/journal"
)

// memory holds the journal entries and payments of all verbs in a chunk, which saves an allocation
// for each.
type memory struct {
	entries  []effects.Entry
	payments []effects.Payment
}

// entryOf returns the movements of a verb as its one journal entry.
func (m *memory) entryOf(ops []state.Op) []effects.Entry {
	first := len(m.payments)
	e := EntryOfVerb(m.payments, ops)
	m.payments, e.Payments = e.Payments, e.Payments[first:]
	m.entries = append(m.entries, e)
	return m.entries[len(m.entries)-1:]
}

// EntryOfVerb returns the journal entry of a verb's movements, which it appends to payments.
func EntryOfVerb(payments []effects.Payment, ops []state.Op) effects.Entry {
	for i := range ops {
		op := &ops[i]
		payments = append(payments, effects.Payment{
			Op: op.Number, Kind: uint8(op.Kind), Source: op.Source, Target: op.Target,
			Amount: op.Amount, Currency: op.Currency, Label: op.Label,
		})
	}
	return effects.Entry{Memo: ops[0].Memo, Payments: payments}
}

// decode fills in what the depth asks for.
func (d *decoder) decode(e *decoded, results map[juno.Index]juno.Result, m *memory) {
	if d.depth < depthActor || e.Type != juno.EntryCommand && e.Type != juno.EntryKeyOp ||
		d.depth == depthPending && !mayChangePending(e.Payload) {
		return
	}
	e.result = store.Accepted // the store omits the result of a plainly accepted command
	if r, ok := results[e.Index]; ok {
		e.result = r
	}
	if e.Type == juno.EntryKeyOp {
		d.keyOp(e)
		return
	}
	parse := juno.ParseCommand
	if d.depth < depthText {
		parse = juno.ParseCommandHead
	}
	c, err := parse(e.Payload)
	if err != nil {
		return // a malformed command was refused; only the table log shows it
	}
	e.isCommand, e.command, e.actor = true, c, d.signers[c.Key]
	if len(c.Cosigners) > 0 {
		e.cosigners = d.clientsOf(c.Cosigners)
	}
	if d.depth >= depthCommand && d.depth != depthPending && c.Language != juno.LanguageJournal {
		d.decodeVerb(e, m)
	}
}

// clientsOf returns the sorted clients of some keys as a JSON array.
func (d *decoder) clientsOf(cosigners []juno.Cosignature) string {
	var names []string
	for _, c := range cosigners {
		names = append(names, d.signers[c.Key])
	}
	slices.Sort(names)
	text, _ := json.Marshal(slices.Compact(names)) // strings cannot fail
	return string(text)
}

// decodeDue decodes an entry without a command, in which the ledger may have ended pending entries
// at their deadlines (cost.IsStep). The actor of a scheduled payment is the client that placed it.
func (d *decoder) decodeDue(e *decoded, results map[juno.Index]juno.Result) (err error) {
	if d.depth < depthActor || !cost.IsStep(e.Type) {
		return nil
	}
	// The actor is named only in the result, so that is read even at depthActor.
	if d.depth < depthResult {
		if results, err = d.l.store.Results(e.Index, e.Index+1); err != nil {
			return err
		}
	}
	e.result = results[e.Index]
	if e.statements, err = effects.Due(&e.result); err != nil {
		return d.l.store.Damaged(fmt.Errorf("entry %d: %w", e.Index, err))
	}
	if len(e.statements) > 0 && e.statements[0].Pays() {
		e.actor, e.moves = e.statements[0].Target.Client, effects.Clone(d.moves.Of(e.statements))
	}
	return nil
}

// decodeVerb decodes a command that is no journal command.
func (d *decoder) decodeVerb(e *decoded, m *memory) {
	if e.result.Gas != 0 {
		e.verb = "program"
		return
	}
	st, refusal := state.ParseInto(e.command.Language, e.command.Text, d.route[:])
	if refusal != nil {
		return
	}
	e.verb = st.Verb.String()
	if d.depth < depthOps || e.result.Status != juno.StatusOK {
		return
	}
	e.currency, d.ops = st.Currency, st.AppendOps(d.ops[:0])
	if len(d.ops) > 0 {
		e.moves = m.entryOf(d.ops)
	} else if st.Verb == state.VerbCreateAccount {
		e.created = st.Accounts[0]
	}
}

// book decodes the statements of a journal command or a program, and their journal entries, as far
// as the depth asks. It does nothing for a verb, which decodeVerb handles.
func (d *decoder) book(e *decoded) (err error) {
	isJournal := e.command.Language == juno.LanguageJournal
	if d.depth == depthMoves && e.hasStatements() {
		moves, err := d.moves.OfCommand(&e.command, &e.result, verbOf)
		e.moves = effects.Clone(moves)
		dropTags(e.moves) // they are in the parser's memory
		return err
	}
	if d.depth < depthText || d.depth > depthOps || !e.hasStatements() {
		return nil
	}
	if d.depth <= depthCommand {
		if !isJournal {
			return nil
		}
		if err := d.cutAuthority(e); err != nil {
			return err
		}
		// A command that was applied is valid, so its first word is its verb. Only a group may be
		// shown as the statement in it.
		if verb, alone := journal.VerbOf(e.command.Text); alone && e.applied() {
			e.verb = verb.String()
		} else if d.command.Parse(e.command.Text) == nil {
			d.describe(e)
		}
		return nil
	}
	if e.statements, err = effects.AppliedBy(&e.command, &e.result, verbOf); err != nil {
		return err
	}
	e.moves = effects.Clone(d.moves.Of(e.statements))
	return nil
}

// describe sets the verb of the journal command in d.command. A gateway adds an idempotency key,
// which makes a request safe to repeat, by wrapping the command in a group. Such a group is shown
// as the command itself, as its caller sent it. A later use of the key executed nothing, and stays
// a Group so that nobody counts it as a second payment. A gateway that adds a journal.Authority
// also wraps a command of another language, which is shown in the same way.
func (d *decoder) describe(e *decoded) {
	st := d.command.Sole()
	_, replayed := journal.Replayed(&e.result)
	wraps := d.command.Key != "" && st != nil && !replayed &&
		e.result.Code != journal.CodeKeyReused
	if e.authority != (journal.Authority{}) && d.command.WrapsText() {
		st, wraps = &d.command.Statements[0], true
	}
	switch {
	case !wraps:
		e.verb = d.command.Verb()
	// Do wraps the text of a command in another language.
	case st.Verb == journal.Do:
		e.command.Language, e.command.Text = juno.CommandLanguage(st.Text), st.Text
		d.decodeVerb(e, &memory{})
	default:
		e.verb, e.command.Text = st.Verb.String(), st.String()
	}
}

// verbOf is an effects.VerbReader: it returns the memo and the operations of a verb that a journal
// statement Do wraps.
func verbOf(text string) (memo string, ops []hopper.Op) {
	st, _ := state.Parse(effects.LanguageOfDo(text), text) // it was applied, so it parses
	return st.Memo, st.Did()
}

// keyOp decodes a change of keys, which the table commands shows like a command.
func (d *decoder) keyOp(e *decoded) {
	o, err := juno.ParseKeyOp(e.Payload)
	if err != nil {
		return
	}
	e.isCommand, e.actor, e.verb = true, d.signers[o.Key], o.Action.String()+" key"
	e.command = juno.Command{Key: o.Key, Request: o.Request, Text: o.Subject}
}
