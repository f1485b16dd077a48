package journal

import (
	"crypto/sha256"
	"fmt"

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

// Reference is what the state keeps under a client's reference.
type Reference struct {
	Index      juno.Index // of the command that used it
	Time       juno.Millis
	Statement  int // place in the command, from 0
	ReversedBy juno.Index
	Content    Digest
	// Group is the digest of the command if that was a group. It equals Content if the reference
	// is that of the group itself, which has no postings.
	Group    *Digest
	Value    string    // of the command's result
	Postings []Posting // for Reverse
	Code     juno.Code // of a refusal, which only an idempotency key records

	// Posted is the entry that has the postings, if that is a later one than Index: the capture of
	// a scheduled payment.
	Posted juno.Index
	// Left is what Reverse can still take back, if that is not Postings: after a reversal in part,
	// and for the statements of a group that have no reference of their own.
	Left []Posting
	// Members are the references of the statements of a group that moved money.
	Members []string
	// Notice is the message of the command's result, if it was applied.
	Notice string
	// Contracted says that a contract keeps count of the refunds, so Reverse makes none.
	Contracted bool
	// Date is the accounting date, if that is not the day of Time; of a group, the latest.
	Date Date
}

// Entry returns the entry of the log that has the postings.
func (r *Reference) Entry() juno.Index { return max(r.Index, r.Posted) }

// Reversible returns the postings that no reversal has taken back, without those of members.
func (r *Reference) Reversible() []Posting {
	switch {
	case r.ReversedBy != 0:
		return nil
	case len(r.Left) > 0:
		return r.Left
	}
	return r.Postings
}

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

const referenceVersion, referenceExtendedVersion = 1, 2

// codeBytesMax bounds the code of a refusal.
const codeBytesMax = 32

// AppendReference appends the canonical bytes of r: version (1), index, time, statement, reversed
// by (uvarint each), content (20), in a group (1; if set, its digest (20)), value (text), postings
// (count, then account (text), debit (1), amount, currency (text)), and for a refusal its code
// (text). Version 2, of a reference that has any of these, has after the version: posted (uvarint),
// left (as the postings), members (count, then texts), notice (text), contracted (1) and date
// (uvarint).
func AppendReference(b []byte, r *Reference) []byte {
	if r.extended() {
		b = juno.AppendUvarint(append(b, referenceExtendedVersion), uint64(r.Posted))
		b = juno.AppendText(encodeNames(encodePostings(b, r.Left), r.Members), r.Notice)
		b = juno.AppendUvarint(juno.AppendBool(b, r.Contracted), uint64(r.Date))
	} else {
		b = append(b, referenceVersion)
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
	for n := d.Count(d.Rest()); n > 0 && d.Err() == nil; n-- {
		all = append(all, Posting{
			Account: d.Name(), Debit: d.Bool(), Amount: d.Amount(), Currency: currency(d),
		})
	}
	return all
}

// ParseReference reads what AppendReference wrote.
func ParseReference(value []byte) (r Reference, err error) {
	d := juno.NewDecoder(value)
	if len(value) > 0 && value[0] == referenceExtendedVersion {
		d.Version(referenceExtendedVersion, "reference")
		r.Posted, r.Left = juno.Index(d.Uvarint()), decodePostings(d)
		for n := d.Count(d.Rest()); n > 0 && d.Err() == nil; n-- {
			r.Members = append(r.Members, d.Name())
		}
		r.Notice, r.Contracted = d.Text(juno.ResultTextBytesMax), d.Bool()
		r.Date = optionalDate(d)
		if !r.extended() {
			d.Fail("version 2 without any of its fields")
		}
	} else {
		d.Version(referenceVersion, "reference")
	}
	r.Index, r.Time = juno.Index(d.Uvarint()), juno.Millis(d.Uvarint())
	r.Statement, r.ReversedBy = d.Count(juno.CommandTextBytesMax), juno.Index(d.Uvarint())
	if copy(r.Content[:], d.Fixed(len(r.Content))); d.Bool() {
		r.Group = new(Digest)
		copy(r.Group[:], d.Fixed(len(r.Group)))
	}
	r.Value, r.Postings = d.Text(juno.ResultTextBytesMax), decodePostings(d)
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
