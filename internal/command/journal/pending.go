package journal

import (
	"bytes"
	"cmp"
	"fmt"

	"juno"
)

// PendingKind is the first byte of the keys of pending entries and of what belongs to them, and of
// the annotations of entries.
const PendingKind = 'o'

// These are the prefixes of those keys. Each comment gives the rest of the key, with a bar between
// its parts and 0 for a zero byte. The type of the value follows the colon.
const (
	PendingPrefix     = string(PendingKind) + "e" // reference | 0 | client: Pending
	QueuePrefix       = string(PendingKind) + "q" // Place: Name
	HeldPrefix        = string(PendingKind) + "s" // account | 0 | currency: Held
	AnnotationsPrefix = string(PendingKind) + "t" // reference | 0 | client: []Annotation
)

// AppendPairKey appends the key that a prefix and two names make. Without the second name it is the
// prefix of all keys with the first.
func AppendPairKey(b []byte, prefix, first, second string) []byte {
	return append(append(append(append(b, prefix...), first...), 0), second...)
}

// ValidPendingKey reports whether a key is one of PendingKind.
func ValidPendingKey(key []byte) bool {
	prefix := string(key[:min(len(key), len(HeldPrefix))])
	first, second, _ := bytes.Cut(key[len(prefix):], []byte{0})
	switch prefix {
	case QueuePrefix:
		_, err := ParseQueueKey(key)
		return err == nil
	case HeldPrefix:
		return juno.CheckName(string(first)) == nil && juno.ValidCurrency(second)
	case PendingPrefix, AnnotationsPrefix:
		return cmp.Or(juno.CheckName(string(first)), juno.CheckName(string(second))) == nil
	}
	return false
}

// PendingPostingsMax bounds the postings of a pending entry, and so the work of ending it.
const PendingPostingsMax = 256

// State is the status of a pending entry. The numbers are part of the format.
type State uint8

// The states. All but the first are final, except that a forced capture can follow an expiry.
// Forcing is for a payment that has already happened outside the ledger.
const (
	StatePending State = iota + 1
	StateCaptured
	StateVoided
	StateExpired
)

var stateNames = []string{"", "pending", "captured", "voided", "expired"}

// String returns the state as the table pending_entries shows it.
func (s State) String() string { return stateNames[s] }

// Pending is what the state keeps of a pending entry, also after its end.
type Pending struct {
	State     State
	Scheduled bool
	Holder    string
	Index     juno.Index // the command that placed it
	Time      juno.Millis
	Expires   juno.Millis // 0: never
	Ended     juno.Index  // the entry that made its state final
	Code      juno.Code   // why a scheduled payment expired instead of being captured
	Memo      string
	Tags      []Tag
	// Postings has one posting for each side. Their amounts are what is pending, or what was
	// released at the end.
	Postings []Posting
	Captured []juno.Amount // the amount captured from each posting

	// Lines are the pending postings as they were written, if they differ from Postings without its
	// zeros. Like Unfunded, it is set since juno.RulesHold.
	Lines []Posting
	// Unfunded has the indexes in Postings of the debits for which the account had no funds, and
	// which only the entry's own credits to that account cover. Capturing such a debit checks the
	// funds again.
	Unfunded []int

	// Signers are the other clients, besides the one that placed it, who have signed a scheduled
	// payment or its increase. Signed is the newest such command. Both are set since
	// juno.RulesShares, under which the revocation of a signer's key stops the payment.
	Signers []string
	Signed  juno.Index
	// Authored is true if a limited client placed the entry, and no other client has changed its
	// amounts. That client then knows the amounts outside its scope too. It is set since
	// juno.RulesShares.
	Authored bool

	// Weights has the weight of each posting (weights.go), after a part with prorata. Shared is
	// then what captures have taken from each posting since the weights were set.
	Weights, Shared []juno.Amount
}

const pendingVersion, pendingLinesVersion, pendingSignersVersion = 1, 2, 3

const pendingWeightsVersion = 4

// version returns the lowest version that has all fields of p.
func (p *Pending) version() uint8 {
	if len(p.Weights) > 0 {
		return pendingWeightsVersion
	}
	if len(p.Signers) > 0 || p.Authored {
		return pendingSignersVersion
	}
	if len(p.Lines)+len(p.Unfunded) > 0 {
		return pendingLinesVersion
	}
	return pendingVersion
}

// AppendPending appends the canonical bytes of p: version (1), state (1), scheduled (1), holder
// (text), index, time, expires, ended (uvarint each), code, memo (texts), tags (as in AppendTerms),
// postings (as in AppendReference), and the captured amount of each. Version 2 adds the lines (as
// the postings) and unfunded (count, then uvarints). Version 3 also adds the signers (count, then
// texts), signed (uvarint) and authored (1). Version 4 also adds the weights and shared (each a
// count, then amounts).
func AppendPending(b []byte, p *Pending) []byte {
	b = juno.AppendBool(append(b, p.version(), byte(p.State)), p.Scheduled)
	b = juno.AppendUvarint(juno.AppendText(b, p.Holder), uint64(p.Index))
	b = juno.AppendUvarint(juno.AppendUvarint(b, uint64(p.Time)), uint64(p.Expires))
	b = juno.AppendText(juno.AppendUvarint(b, uint64(p.Ended)), string(p.Code))
	b = encodePostings(encodeTags(juno.AppendText(b, p.Memo), p.Tags), p.Postings)
	for _, amount := range p.Captured {
		b = juno.AppendAmount(b, amount)
	}
	if p.version() >= pendingLinesVersion {
		b = juno.AppendUvarint(encodePostings(b, p.Lines), uint64(len(p.Unfunded)))
		for _, at := range p.Unfunded {
			b = juno.AppendUvarint(b, uint64(at))
		}
	}
	if p.version() >= pendingSignersVersion {
		b = juno.AppendUvarint(b, uint64(len(p.Signers)))
		for _, client := range p.Signers {
			b = juno.AppendText(b, client)
		}
		b = juno.AppendBool(juno.AppendUvarint(b, uint64(p.Signed)), p.Authored)
	}
	if p.version() >= pendingWeightsVersion {
		b = encodeAmounts(encodeAmounts(b, p.Weights), p.Shared)
	}
	return b
}

// ParsePending reads what AppendPending wrote.
func ParsePending(value []byte) (p Pending, err error) {
	d := juno.NewDecoder(value)
	version := p.readHead(d, value)
	p.Time = juno.Millis(d.Uvarint())
	p.Expires, p.Ended = juno.Millis(d.Uvarint()), juno.Index(d.Uvarint())
	p.Code, p.Memo = juno.Code(d.Text(codeBytesMax)), d.Text(juno.CommandTextBytesMax)
	p.Tags, p.Postings = decodeTags(d), decodePostings(d)
	p.Captured = make([]juno.Amount, len(p.Postings))
	for i := range p.Captured {
		p.Captured[i] = d.Amount()
	}
	if version >= pendingLinesVersion {
		p.Lines = decodePostings(d)
		for n := d.Count(len(p.Postings)); n > 0 && d.Err() == nil; n-- {
			p.Unfunded = append(p.Unfunded, d.Count(len(p.Postings)-1))
		}
	}
	if version >= pendingSignersVersion {
		for n := d.Count(len(value)); n > 0 && d.Err() == nil; n-- {
			p.Signers = append(p.Signers, d.Name())
		}
		p.Signed, p.Authored = juno.Index(d.Uvarint()), d.Bool()
	}
	if version >= pendingWeightsVersion {
		p.Weights, p.Shared = decodeAmounts(d), decodeAmounts(d)
		if n := len(p.Postings); len(p.Weights) != n || len(p.Shared) != n {
			d.Fail("%d weights and %d shares of %d postings", len(p.Weights), len(p.Shared), n)
		}
	}
	if version != p.version() {
		d.Fail("version %d without any of its fields", version)
	}
	return p, named(d.Done(), "pending entry")
}

// ParsePendingHead is ParsePending for the fields up to Index, which costs far less.
func ParsePendingHead(value []byte) (p Pending, err error) {
	d := juno.NewDecoder(value)
	p.readHead(d, value)
	return p, named(d.Err(), "pending entry")
}

// HasEnded reports whether the value of a pending entry has a final state. It looks at no other
// field.
func HasEnded(value []byte) bool {
	return len(value) > 1 && StatePending < State(value[1]) && State(value[1]) <= StateExpired
}

func (p *Pending) readHead(d *juno.Decoder, value []byte) (version uint8) {
	version = takeVersion(d, value, pendingWeightsVersion, "pending entry")
	p.State, p.Scheduled, p.Holder = State(d.U8()), d.Bool(), d.Name()
	if p.State < StatePending || p.State > StateExpired {
		d.Fail("state %d", p.State)
	}
	p.Index = juno.Index(d.Uvarint())
	return version
}

// named prefixes an error with the name of the value that was decoded. It returns nil for nil.
func named(err error, what string) error {
	if err != nil {
		return fmt.Errorf("%s: %w", what, err)
	}
	return nil
}

// Held has the sums of the debits and of the credits of one account in one currency. Under
// HeldPrefix they are summed over the open pending entries, and under FuturePrefix over the entries
// that are dated ahead.
type Held struct{ Debits, Credits juno.Amount }

// Of returns the sum of one side.
func (h *Held) Of(debit bool) *juno.Amount {
	if debit {
		return &h.Debits
	}
	return &h.Credits
}

// AppendHeld appends the canonical bytes of h: version (1), debits and credits (amounts).
func AppendHeld(b []byte, h Held) []byte {
	return juno.AppendAmount(juno.AppendAmount(append(b, pendingVersion), h.Debits), h.Credits)
}

// ParseHeld reads what AppendHeld wrote. An absent element, nil, holds nothing.
func ParseHeld(value []byte) (h Held, err error) {
	if value == nil {
		return h, nil
	}
	d := juno.NewDecoder(value)
	d.Version(pendingVersion, "pending sums")
	h.Debits, h.Credits = d.Amount(), d.Amount()
	return h, named(d.Done(), "pending sums")
}
