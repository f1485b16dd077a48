package state

import (
	"cmp"

	"juno"
	"juno/internal/command/journal"
)

// Progress is the session element that tells how much of the log the state includes.
type Progress struct {
	Index juno.Index  // the newest entry that is in the state
	Time  juno.Millis // the time of that entry, or of the genesis
	// Trace is a rolling hash over the results and the changes of all entries so far. Two ledgers
	// whose traces agree at an index did the same at every index up to it.
	Trace juno.Hash
	// BatchHead is the head of the client's batch that is in progress, and BatchLeft is the number
	// of its commands that are still to come. Both are 0 between batches.
	BatchHead juno.Index
	BatchLeft int

	// quiet is 1 more than the index of the newest entry that changed an element by a command or at
	// a deadline, or that raised the rules version. The records of idempotency keys and of used
	// quotas do not count. So the ledger has been unchanged from quiet on, which "expect unchanged"
	// tests. It is 0 exactly under the rules before juno.RulesJournal, and so also tells whether
	// the ledger has those rules.
	quiet juno.Index
	// spent is the gas that the commands of the current batch have cost. It is 0 between batches.
	spent uint64
	// quotas is true if SetQuota may have set a storage quota. Otherwise no command looks for one.
	quotas bool
	// scopes is true if SetScope may have set a scope. Otherwise no command looks for one.
	scopes bool
	// atomic is true if the current batch is atomic.
	atomic bool
	// claiming is true while an upgrade has steps left to take (upgrade_steps.go).
	claiming bool
	// rules is the rules version from juno.RulesAtomic on, and 0 before.
	rules uint8
	// due is a position in the queue of deadlines. No earlier deadline belongs to an open pending
	// entry. If it is zero, no open pending entry has a deadline.
	due journal.Place
	// held is true if Mode.HeldAt is set. It is repeated here so that Due needs no other element.
	held bool
	// lastCommand is the time of the newest command, if other entries have followed it. It is 0
	// right after a command, and under the rules before juno.RulesHold. Until the first command
	// under the later rules, the genesis or the entry before the upgrade counts as the newest
	// command.
	lastCommand juno.Millis
}

// Due returns a time before which no pending entry reaches its deadline. From that time on, entries
// of the type juno.EntryNoop may have work to do. It returns false if no deadline is left to visit
// in the queue, or if deadlines are held.
func (p *Progress) Due() (juno.Millis, bool) { return p.due.Time, p.due.Time != 0 && !p.held }

// DeadlinesHeld reports whether deadlines are held (juno.ModeChange.HoldDeadlines).
func (p *Progress) DeadlinesHeld() bool { return p.held }

// advance moves the progress to an entry that was executed.
func (p *Progress) advance(e *juno.Entry) {
	if e.Type == juno.EntryCommand || p.rules < juno.RulesHold {
		p.lastCommand = 0
	} else {
		p.lastCommand = cmp.Or(p.lastCommand, p.Time)
	}
	p.Index, p.Time = e.Index, e.Time
}

// progressJournalVersion is the encoding version of a progress under juno.RulesJournal. Releases
// that do not know these rules cannot load a state that has it.
const progressJournalVersion = 2

// progressRulesVersion is the encoding version of a progress that includes its rules version.
const progressRulesVersion = 3

// These are the flags in the encoding of a Progress (see AppendProgress).
const (
	flagQuotas = 1 << iota
	flagScopes
	flagAtomic
	flagClaiming
	flagDue
	flagHeld
	flagLastCommand
)

// setRules sets a rules version of at least juno.RulesJournal, which applies to the entries after
// the given one.
func (p *Progress) setRules(version uint8, after juno.Index) {
	p.quiet = after + 1
	if version >= juno.RulesAtomic {
		p.rules = version
	}
}

// follows reports whether the ledger has at least a rules version, which must be juno.RulesJournal
// or later.
func (p *Progress) follows(version uint8) bool { return p.knownRules() >= version }

// knownRules returns the rules version, or 0 if that is below juno.RulesJournal.
func (p *Progress) knownRules() uint8 {
	if p.Journal() {
		return max(p.rules, juno.RulesJournal)
	}
	return 0
}

// Journal reports whether the ledger follows juno.RulesJournal or later rules.
func (p *Progress) Journal() bool { return p.quiet != 0 }

// AppendProgress appends the canonical bytes of p: version (1), index (uvarint), time (uvarint),
// trace (32), batch head (uvarint), batch left (uvarint). Version 2 has, after the version, the
// index since which no command changed an element (uvarint), the cost of the open batch (uvarint),
// and flags (1): 1 if there are quotas, plus 2 if there are scopes. Version 3 is version 2 with the
// rules version (1) after the version, the flag 4 inside an atomic batch, and the flag 8 while an
// upgrade has steps to take. With the flag 16, the place of the next deadline follows the flags
// (journal.AppendPlace). Since juno.RulesHold the flag 32 says that deadlines are held, and with
// the flag 64 the time of the newest command (uvarint) follows.
func AppendProgress(b []byte, p *Progress) []byte {
	if p.Journal() {
		if p.rules != 0 {
			b = append(b, progressRulesVersion, p.rules)
		} else {
			b = append(b, progressJournalVersion)
		}
		b = juno.AppendUvarint(b, uint64(p.quiet))
		flags := byte(0)
		if p.atomic {
			flags |= flagAtomic
		}
		if p.claiming {
			flags |= flagClaiming
		}
		if p.quotas {
			flags |= flagQuotas
		}
		if p.scopes {
			flags |= flagScopes
		}
		if p.held {
			flags |= flagHeld
		}
		if p.lastCommand != 0 {
			flags |= flagLastCommand
		}
		b = append(juno.AppendUvarint(b, p.spent), flags)
		if p.due.Time != 0 {
			b[len(b)-1] |= flagDue
			b = journal.AppendPlace(b, p.due)
		}
		if p.lastCommand != 0 {
			b = juno.AppendUvarint(b, uint64(p.lastCommand))
		}
	} else {
		b = append(b, valueVersion)
	}
	b = juno.AppendUvarint(b, uint64(p.Index))
	b = append(juno.AppendUvarint(b, uint64(p.Time)), p.Trace[:]...)
	return juno.AppendUvarint(juno.AppendUvarint(b, uint64(p.BatchHead)), uint64(p.BatchLeft))
}

// ParseProgress reads what AppendProgress wrote.
func ParseProgress(value []byte) (p Progress, err error) {
	d := juno.NewDecoder(value)
	switch {
	case len(value) > 0 && value[0] == progressRulesVersion:
		d.Version(progressRulesVersion, "progress")
		if p.rules = d.U8(); p.rules < juno.RulesAtomic || p.rules > juno.RulesVersion() {
			d.Fail("rules version %d, this program knows %d", p.rules, juno.RulesVersion())
		}
		known := byte(flagQuotas | flagScopes | flagAtomic | flagClaiming | flagDue)
		if p.rules >= juno.RulesHold {
			known |= flagHeld | flagLastCommand
		}
		p.readJournal(d, known)
	case len(value) > 0 && value[0] == progressJournalVersion:
		d.Version(progressJournalVersion, "progress")
		p.readJournal(d, flagQuotas|flagScopes)
	default:
		d.Version(valueVersion, "progress")
	}
	p.Index, p.Time, p.Trace = juno.Index(d.Uvarint()), millis(d), d.Hash()
	leftMax := juno.BatchCommandsMax
	if p.atomic {
		leftMax = juno.AtomicCommandsMax
	}
	p.BatchHead, p.BatchLeft = juno.Index(d.Uvarint()), d.Count(leftMax)
	if (p.BatchHead == 0) != (p.BatchLeft == 0) || p.BatchHead > p.Index ||
		p.atomic && p.BatchLeft == 0 {
		d.Fail("batch at entry %d with %d commands to come", p.BatchHead, p.BatchLeft)
	}
	return p, done(d, "progress")
}

// readJournal reads the fields that the encoding versions 2 and 3 add, except for the rules
// version. The argument known has the flags that may be set.
func (p *Progress) readJournal(d *juno.Decoder, known byte) {
	if p.quiet = juno.Index(d.Uvarint()); p.quiet == 0 {
		d.Fail("progress of version 2 without an index")
	}
	p.spent = d.Uvarint()
	flags := d.U8()
	if flags > known {
		d.Fail("progress with the flags %d", flags)
	}
	p.quotas, p.scopes = flags&flagQuotas != 0, flags&flagScopes != 0
	p.atomic, p.claiming = flags&flagAtomic != 0, flags&flagClaiming != 0
	if flags&flagDue != 0 {
		p.due = journal.ReadPlace(d)
	}
	p.held = flags&flagHeld != 0
	if flags&flagLastCommand != 0 {
		if p.lastCommand = millis(d); p.lastCommand == 0 {
			d.Fail("progress without the time of a command")
		}
	}
}
