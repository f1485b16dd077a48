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
}

// ReferenceKind is the first byte of the key of a Reference in the state.
const ReferenceKind = 'n'

// AppendReferenceKey appends the key of a Reference: kind, reference, 0, client. Without a client
// it is the prefix of the keys of all clients that used the reference.
func AppendReferenceKey(b []byte, reference, client string) []byte {
	return append(append(append(append(b, ReferenceKind), reference...), 0), client...)
}

const referenceVersion = 1

// codeBytesMax bounds the code of a refusal.
const codeBytesMax = 32

// AppendReference appends the canonical bytes of r: version (1), index, time, statement, reversed
// by (uvarint each), content (20), in a group (1; if set, its digest (20)), value (text), postings
// (count, then account (text), debit (1), amount, currency (text)), and for a refusal its code
// (text).
func AppendReference(b []byte, r *Reference) []byte {
	b = juno.AppendUvarint(append(b, referenceVersion), uint64(r.Index))
	b = juno.AppendUvarint(juno.AppendUvarint(b, uint64(r.Time)), uint64(r.Statement))
	b = append(juno.AppendUvarint(b, uint64(r.ReversedBy)), r.Content[:]...)
	if b = juno.AppendBool(b, r.Group != nil); r.Group != nil {
		b = append(b, r.Group[:]...)
	}
	b = juno.AppendUvarint(juno.AppendText(b, r.Value), uint64(len(r.Postings)))
	for i := range r.Postings {
		p := &r.Postings[i]
		b = juno.AppendAmount(juno.AppendBool(juno.AppendText(b, p.Account), p.Debit), p.Amount)
		b = juno.AppendText(b, p.Currency)
	}
	if r.Code != "" {
		b = juno.AppendText(b, string(r.Code))
	}
	return b
}

// ParseReference reads what AppendReference wrote.
func ParseReference(value []byte) (r Reference, err error) {
	d := juno.NewDecoder(value)
	d.Version(referenceVersion, "reference")
	r.Index, r.Time = juno.Index(d.Uvarint()), juno.Millis(d.Uvarint())
	r.Statement, r.ReversedBy = d.Count(juno.CommandTextBytesMax), juno.Index(d.Uvarint())
	if copy(r.Content[:], d.Fixed(len(r.Content))); d.Bool() {
		r.Group = new(Digest)
		copy(r.Group[:], d.Fixed(len(r.Group)))
	}
	r.Value = d.Text(juno.ResultTextBytesMax)
	for n := d.Count(d.Rest()); n > 0 && d.Err() == nil; n-- {
		r.Postings = append(r.Postings, Posting{
			Account: d.Name(), Debit: d.Bool(), Amount: d.Amount(), Currency: currency(d),
		})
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
