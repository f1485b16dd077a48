package state

import (
	"cmp"

	"juno"
	"juno/db/internal/decoded"
	"juno/internal/command"
	"juno/internal/command/journal"
)

// A view may offer two shortcuts. It may have decoded the entry's command ahead, which means that
// it has parsed and hashed it before its execution. And it may cache each balance together with the
// class of its account. A command has the same result and the same writes with and without them.
type (
	decodedCommand = decoded.Command[Statement]
	decodedSource  = decoded.Source[Statement]
	slotSource     = decoded.Slots[Account]
)

// decode returns the command of the entry.
func (r *run) decode() (c *juno.Command, err error) {
	if source, ok := r.view.(decodedSource); ok {
		if r.ahead = source.Decoded(r.entry.Index, r.progress.knownRules()); r.ahead != nil {
			r.decoder = source
			return &r.ahead.Command, nil
		}
	}
	r.m.decoded, err = juno.ParseCommand(r.entry.Payload)
	return &r.m.decoded, err
}

// isAhead reports whether c is the command that was decoded ahead. The command inside a Do is not.
func (r *run) isAhead(c *juno.Command) bool { return r.ahead != nil && c == &r.ahead.Command }

func (r *run) parsedAhead(c *juno.Command) bool { return r.isAhead(c) && r.ahead.Parsed }

// signedLanguage returns the result of command.SignedLanguage for a command.
func (r *run) signedLanguage(c *juno.Command) (juno.Language, error) {
	if r.isAhead(c) {
		return r.ahead.Written, r.ahead.Misread
	}
	return command.SignedLanguage(c.Text)
}

// parseVerb returns the result of Parse for a command.
func (r *run) parseVerb(c *juno.Command) (Statement, *Refusal) {
	if r.parsedAhead(c) && c.Language != juno.LanguageJournal {
		return r.ahead.Verb, nil
	}
	st, refusal := ParseInto(c.Language, c.Text, r.m.route)
	if refusal == nil {
		r.m.route = st.Accounts
	}
	return st, refusal
}

// parse parses a journal command into j.parsed.
func (j *journalRun) parse(c *juno.Command) *journal.Error {
	rules := j.progress.knownRules()
	if j.parsedAhead(c) && j.ahead.Rules == rules {
		j.parsed, j.digested = &j.ahead.Journal, true
		return nil
	}
	j.parsed = &j.m.command
	err := j.parsed.ParseUnder(rules, c.Text)
	// The author of a text does not know the clauses that a gateway has inserted, so the position
	// of an error must not count them.
	if err != nil && rules >= juno.RulesControls {
		_, written := journal.CutAuthority(rules, c.Text)
		return cmp.Or(j.parsed.ParseUnder(rules, written), err)
	}
	return err
}

// content returns the digest of the i-th statement, which has a reference.
func (j *journalRun) content(i int) journal.Digest {
	if j.digested {
		return j.ahead.Contents[i]
	}
	return j.digest(j.parsed.Statements[i].AppendContent)
}

// groupContent returns the digest of a group that has any reference.
func (j *journalRun) groupContent() journal.Digest {
	if j.digested {
		return j.ahead.Group
	}
	return j.digest(j.parsed.AppendContent)
}

// keyContent returns the digest of a group that has an idempotency key.
func (j *journalRun) keyContent() journal.Digest {
	if j.digested {
		return j.ahead.Key
	}
	return j.digest(j.parsed.AppendKeyContent)
}

// readSlot returns the class of an account, and the value of one of its balances. The class is the
// part of the account that a payment checks (decoded.AppendClass). It is nil if the account does
// not exist, and is valid until the next call.
func (r *run) readSlot(name, currency string) (class *Account, balance []byte, err error) {
	m, written := r.m, len(r.fx.Writes) > 0 && r.isStaged()
	// The view's slots do not include the writes of this command. Use them unless the command has
	// written the account, and prefer a balance that it has written.
	if r.slots != nil && (!written || m.staged.find(AppendAccountKey(m.key[:0], name)) == nil) {
		key := AppendBalanceKey(m.key[:0], name, currency)
		class, balance, err = r.slots.Slot(key)
		if written {
			if w := m.staged.find(key); w != nil {
				balance = w.After
			}
		}
		if class != nil || err != nil {
			return class, balance, err
		}
	}
	value, err := r.view.Get(AppendAccountKey(m.key[:0], name))
	if value == nil || err != nil {
		return nil, nil, err
	}
	account, owner, err := decodeAccount(value, m.terms)
	if err != nil {
		return nil, nil, err
	}
	// The owner is often the same as in the previous call, which saves copying its name.
	account.Owner = m.class.Owner
	if account.Owner != string(owner) {
		account.Owner = string(owner)
	}
	m.class = account
	balance, err = r.view.Get(AppendBalanceKey(m.key[:0], name, currency))
	return &m.class, balance, err
}
