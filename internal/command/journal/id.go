package journal

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"strings"

	"juno"
	"juno/internal/command/syntax"
)

// CheckID returns an error unless a text can be an Entry.ID. An id must be a name, and must not
// look like an id that the ledger derives for another payment.
func CheckID(id string) error { return cmp.Or(juno.CheckName(id), syntax.CheckID(id)) }

func (s *scanner) id() string {
	id := s.name("an id")
	if err := CheckID(id); err != nil {
		s.fail(juno.CodeSyntax, "the id %q: %v", id, err)
	}
	return id
}

// reversed takes the reference or the id of the entry that a Reverse names.
func (s *scanner) reversed(e *Entry) {
	if !s.takeWord("id") {
		e.Reverses = s.name("the reference of the entry to reverse")
		return
	}
	s.uses(reversalByID)
	// An id that consists of digits needs no quotes. For any other, go back and take a name.
	e.ReversesID = s.word()
	if e.ReversesID == "" || strings.Trim(e.ReversesID, "0123456789") != "" {
		s.at = s.token
		e.ReversesID = s.name("the id of the entry to reverse")
	}
	if err := CheckID(e.ReversesID); err != nil {
		s.fail(juno.CodeSyntax, "want the id that an entry was given, not %.80q: %v; name the "+
			"entry by its reference, as in Reverse \"REFERENCE\" index 17", e.ReversesID, err)
	}
}

// IDMark begins the stored name of an entry that has an id but no reference. Since juno.RulesHold
// the state keeps such an entry as a Reference under IDMark and the id, except that since
// juno.RulesParties it keeps a capture under its CaptureName. No name contains this byte.
const IDMark = "\x02"

// StoredName returns the name of the entry's Reference: its reference, or else IDMark and its id.
// It is empty if the entry has neither.
func (e *Entry) StoredName() string {
	if e.Reference != "" || e.ID == "" {
		return e.Reference
	}
	return IDMark + e.ID
}

// CapturesPrefix returns the common prefix of the stored names of a pending entry's captures. Since
// juno.RulesParties, a capture without a reference of its own is stored under such a name.
func CapturesPrefix(pending Name) string {
	digest := DigestOf(AppendName(nil, pending))
	return IDMark + base64.RawURLEncoding.EncodeToString(digest[:]) + "#"
}

// CaptureName returns the stored name of a capture without a reference, given its log index and its
// place in the command. The name ends in # and a number, which CheckID forbids, so it cannot equal
// the stored name of an id.
func CaptureName(pending Name, index juno.Index, statement int) string {
	return fmt.Sprintf("%s%d#%d", CapturesPrefix(pending), uint64(index), statement)
}

// VisibleName returns a stored name if it is a reference, and "" if it was made from an id or is a
// CaptureName.
func VisibleName(stored string) string {
	if strings.HasPrefix(stored, IDMark) {
		return ""
	}
	return stored
}

func decodeStoredName(d *juno.Decoder) string {
	name := d.Text(len(IDMark) + juno.NameBytesMax)
	if err := juno.CheckName(strings.TrimPrefix(name, IDMark)); err != nil {
		d.Fail("%v", err)
	}
	return name
}

// IDPrefix begins the key of an IDUse in the state; the id follows. These keys sort after the keys
// of all references, because no name contains the byte 0xff.
const IDPrefix = string(ReferenceKind) + "\xff"

// AppendIDKey appends the key of an IDUse.
func AppendIDKey(b []byte, id string) []byte { return append(append(b, IDPrefix...), id...) }

// IDUse records which statement has used an id.
type IDUse struct {
	Index     juno.Index
	Statement int // place in the command, from 0
	// Name has the statement's client, and its reference if it has one. It is set since
	// juno.RulesHold. For a capture without a reference, it has the CaptureName since
	// juno.RulesParties.
	Name
}

const idUseVersion, idUseNamedVersion = 1, 2

// AppendIDUse appends the canonical bytes of u: version (1), index (uvarint), statement (uvarint).
// Version 2 has the client and the reference (texts) after the version.
func AppendIDUse(b []byte, u IDUse) []byte {
	if u.Client == "" {
		b = append(b, idUseVersion)
	} else {
		b = juno.AppendText(juno.AppendText(append(b, idUseNamedVersion), u.Client), u.Reference)
	}
	return juno.AppendUvarint(juno.AppendUvarint(b, uint64(u.Index)), uint64(u.Statement))
}

// ParseIDUse reads what AppendIDUse wrote.
func ParseIDUse(value []byte) (u IDUse, _ error) {
	d := juno.NewDecoder(value)
	if takeVersion(d, value, idUseNamedVersion, "id") == idUseNamedVersion {
		u.Client, u.Reference = d.Name(), d.Text(juno.NameBytesMax)
	}
	u.Index, u.Statement = juno.Index(d.Uvarint()), d.Count(juno.CommandTextBytesMax)
	if err := d.Done(); err != nil {
		return IDUse{}, fmt.Errorf("id: %w", err)
	}
	return u, nil
}
