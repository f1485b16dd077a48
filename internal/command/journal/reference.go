package journal

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"juno"
)

// Digest identifies the content of an entry or a group.
type Digest [20]byte

// DigestOf returns the first bytes of the SHA-256 of what AppendContent appended.
func DigestOf(content []byte) Digest {
	sum := sha256.Sum256(content)
	return Digest(sum[:len(Digest{})])
}

// Digest returns what the ledger compares when the reference of the entry is used again.
func (st *Statement) Digest() Digest { return DigestOf(st.AppendContent(nil)) }

// Reference is the record that the state keeps under a client's reference. It serves to answer a
// retry with the first result, and to reverse the entry later. A group, an idempotency key and an
// entry with only an id have such a record too.
type Reference struct {
	Index      juno.Index // the command that used the reference
	Time       juno.Millis
	Statement  int        // place in the command, from 0
	ReversedBy juno.Index // the command that reversed the entry, or 0
	Content    Digest
	// Group is the digest of the command if that was a group. It equals Content if the reference
	// belongs to the group itself, which has no postings. It is nil in the record of an idempotency
	// key, or of an entry without a reference.
	Group    *Digest
	Value    string    // the command's value, or the statement's if this is a later reference
	Postings []Posting // kept for a later Reverse
	Code     juno.Code // the code of a refusal, which only an idempotency key records

	// Posted is the log entry that has the postings, if that is later than Index, as for the
	// capture of a scheduled payment.
	Posted juno.Index
	// Left is what Reverse can still take back, if that differs from Postings. It is set in two
	// cases:
	//
	//   - After a partial reversal, or after a reversal was itself reversed. Since juno.RulesHold
	//     it then has one posting for each of Lines. Under earlier rules it has one sum for each
	//     side.
	//   - For a group. It then covers the statements that are not in Members.
	Left []Posting
	// Members are the stored names of the statements of a group that moved money.
	Members []string
	// Notice is the message of the command's result, if it was applied.
	Notice string
	// Contracted says that the payment was made through a contract that counts its refunds. Reverse
	// refuses such an entry, because that count would miss the reversal.
	Contracted bool
	// Date is the accounting date, if that is not the commit day of the postings (see Entry). It is
	// set since juno.RulesAtomic. For a group it is the latest date.
	Date Date

	// Refunds name the earlier entries from which this entry's postings took money back, since
	// juno.RulesHold.
	Refunds []Refund
	// Unnamed has the original postings of a group's statements that are not in Members. Until the
	// group's first reversal they are in Left. Since juno.RulesHold, that reversal copies them here
	// before it changes Left.
	Unnamed []Posting

	// Weights has the weight of each side of Postings (weights.go), after a refund with prorata.
	Weights []juno.Amount
}

// Refund says that the Lines [From, To) of an entry took money back from an earlier one.
type Refund struct {
	Name     // with a stored name
	From, To int
}

// Lines returns the postings of an entry. For a group, it returns the postings of the statements
// that are not in Members.
func (r *Reference) Lines() []Posting {
	switch {
	case len(r.Postings) > 0:
		return r.Postings
	case len(r.Unnamed) > 0:
		return r.Unnamed
	}
	return r.Left
}

// Entry returns the index of the log entry that has the postings.
func (r *Reference) Entry() juno.Index { return max(r.Index, r.Posted) }

// Reversible returns the postings that no reversal has taken back, not counting the postings of
// Members.
func (r *Reference) Reversible() []Posting {
	switch {
	case r.ReversedBy != 0:
		return nil
	case len(r.Left) > 0:
		return r.Left
	}
	return r.Postings
}

// extended reports whether r has any of the fields that version 2 adds.
func (r *Reference) extended() bool {
	return r.Posted != 0 || r.Contracted || r.Date != 0 ||
		len(r.Left)+len(r.Members)+len(r.Notice) > 0
}

// ReferenceKind is the first byte of the key of a Reference in the state.
const ReferenceKind = 'n'

// AppendReferenceKey appends the key of a Reference: kind, reference, 0, client. Without a client
// it is the prefix of the keys of all clients that used the reference.
func AppendReferenceKey(b []byte, reference, client string) []byte {
	return append(append(append(append(b, ReferenceKind), reference...), 0), client...)
}

const referenceVersion, referenceExtendedVersion, referenceRefundsVersion = 1, 2, 3

const referenceWeightsVersion = 4

// version returns the lowest version that has all fields of r.
func (r *Reference) version() uint8 {
	switch {
	case len(r.Weights) > 0:
		return referenceWeightsVersion
	case len(r.Refunds)+len(r.Unnamed) > 0:
		return referenceRefundsVersion
	case r.extended():
		return referenceExtendedVersion
	}
	return referenceVersion
}

// takeVersion reads the first byte of a value from d, and returns it. d fails unless it is a
// version from 1 to newest. what names the value for the error.
func takeVersion(d *juno.Decoder, value []byte, newest uint8, what string) uint8 {
	version := newest
	if len(value) > 0 {
		version = min(max(value[0], 1), newest)
	}
	d.Version(version, what)
	return version
}

// codeBytesMax bounds the code of a refusal.
const codeBytesMax = 32

// AppendReference appends the canonical bytes of r. They begin with the version (1), which is the
// lowest one that has all fields of r. Up to four sections follow:
//
//   - From version 4 on: weights (count, then amounts).
//   - From version 3 on: unnamed (as the postings) and refunds (count, then reference and client
//     (texts), from and to (uvarint each)).
//   - From version 2 on: posted (uvarint), left (as the postings), members (count, then texts),
//     notice (text), contracted (1) and date (uvarint).
//   - Always: index, time, statement, reversed by (uvarint each), content (20), in a group (1; if
//     set, its digest (20)), value (text), postings (count, then account (text), debit (1), amount,
//     currency (text)), and for a refusal its code (text).
func AppendReference(b []byte, r *Reference) []byte {
	version := r.version()
	b = append(b, version)
	if version >= referenceWeightsVersion {
		b = encodeAmounts(b, r.Weights)
	}
	if version >= referenceRefundsVersion {
		b = juno.AppendUvarint(encodePostings(b, r.Unnamed), uint64(len(r.Refunds)))
		for _, of := range r.Refunds {
			b = juno.AppendText(juno.AppendText(b, of.Reference), of.Client)
			b = juno.AppendUvarint(juno.AppendUvarint(b, uint64(of.From)), uint64(of.To))
		}
	}
	if version >= referenceExtendedVersion {
		b = juno.AppendUvarint(b, uint64(r.Posted))
		b = juno.AppendText(encodeNames(encodePostings(b, r.Left), r.Members), r.Notice)
		b = juno.AppendUvarint(juno.AppendBool(b, r.Contracted), uint64(r.Date))
	}
	b = juno.AppendUvarint(b, uint64(r.Index))
	b = juno.AppendUvarint(juno.AppendUvarint(b, uint64(r.Time)), uint64(r.Statement))
	b = append(juno.AppendUvarint(b, uint64(r.ReversedBy)), r.Content[:]...)
	if b = juno.AppendBool(b, r.Group != nil); r.Group != nil {
		b = append(b, r.Group[:]...)
	}
	b = encodePostings(juno.AppendText(b, r.Value), r.Postings)
	if r.Code != "" {
		b = juno.AppendText(b, string(r.Code))
	}
	return b
}

func encodePostings(b []byte, postings []Posting) []byte {
	b = juno.AppendUvarint(b, uint64(len(postings)))
	for i := range postings {
		p := &postings[i]
		b = juno.AppendAmount(juno.AppendBool(juno.AppendText(b, p.Account), p.Debit), p.Amount)
		b = juno.AppendText(b, p.Currency)
	}
	return b
}

func decodePostings(d *juno.Decoder) (all []Posting) {
	n := d.Count(d.Rest())
	// The count may be damaged, so memory is reserved only for the usual debit and credit.
	all = slices.Grow(all, min(n, 2))
	for ; n > 0 && d.Err() == nil; n-- {
		all = append(all, Posting{
			Account: d.Name(), Debit: d.Bool(), Amount: d.Amount(), Currency: currency(d),
		})
	}
	return all
}

// ParseReference reads what AppendReference wrote.
func ParseReference(value []byte) (r Reference, err error) {
	d := juno.NewDecoder(value)
	r.readHead(d, value)
	r.readGroupAndValue(d)
	r.Postings = decodePostings(d)
	for _, of := range r.Refunds {
		if of.From > of.To || of.To > len(r.Lines()) {
			d.Fail("a refund of the postings [%d,%d) of %d", of.From, of.To, len(r.Lines()))
		}
	}
	if d.Err() == nil && d.Rest() > 0 {
		if r.Code = juno.Code(d.Text(codeBytesMax)); r.Code == "" {
			d.Fail("empty code")
		}
	}
	if err := d.Done(); err != nil {
		return r, fmt.Errorf("reference: %w", err)
	}
	return r, nil
}

// ParseReferenceHead is ParseReference for the fields up to Content, which costs far less.
func ParseReferenceHead(value []byte) (r Reference, err error) {
	d := juno.NewDecoder(value)
	r.readHead(d, value)
	return r, named(d.Err(), "reference")
}

// ParseReferenceOutline is ParseReference for the fields before Postings. It also reports whether
// there are any postings.
func ParseReferenceOutline(value []byte) (r Reference, hasPostings bool, err error) {
	d := juno.NewDecoder(value)
	r.readHead(d, value)
	r.readGroupAndValue(d)
	hasPostings = d.Count(d.Rest()) > 0
	return r, hasPostings, named(d.Err(), "reference")
}

// readGroupAndValue decodes the fields between Content and Postings.
func (r *Reference) readGroupAndValue(d *juno.Decoder) {
	if d.Bool() {
		r.Group = new(Digest)
		copy(r.Group[:], d.Fixed(len(r.Group)))
	}
	r.Value = d.Text(juno.ResultTextBytesMax)
}

// readHead decodes the fields up to Content. value is the whole input of d.
func (r *Reference) readHead(d *juno.Decoder, value []byte) {
	version := takeVersion(d, value, referenceWeightsVersion, "reference")
	if version >= referenceWeightsVersion {
		r.Weights = decodeAmounts(d)
	}
	if version >= referenceRefundsVersion {
		r.Unnamed = decodePostings(d)
		for n := d.Count(d.Rest()); n > 0 && d.Err() == nil; n-- {
			r.Refunds = append(r.Refunds, Refund{
				Name{decodeStoredName(d), d.Name()}, d.Count(len(value)), d.Count(len(value)),
			})
		}
	}
	if version >= referenceExtendedVersion {
		r.Posted, r.Left = juno.Index(d.Uvarint()), decodePostings(d)
		for n := d.Count(d.Rest()); n > 0 && d.Err() == nil; n-- {
			r.Members = append(r.Members, decodeStoredName(d))
		}
		r.Notice, r.Contracted = d.Text(juno.ResultTextBytesMax), d.Bool()
		r.Date = optionalDate(d)
	}
	if version != r.version() {
		d.Fail("version %d without any of its fields", version)
	}
	r.Index, r.Time = juno.Index(d.Uvarint()), juno.Millis(d.Uvarint())
	r.Statement, r.ReversedBy = d.Count(juno.CommandTextBytesMax), juno.Index(d.Uvarint())
	copy(r.Content[:], d.Fixed(len(r.Content)))
}
