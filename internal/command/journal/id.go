package journal

import (
	"cmp"
	"fmt"

	"juno"
	"juno/internal/command/syntax"
)

// CheckID returns why a text cannot be an Entry.ID: a name that no other payment can have.
func CheckID(id string) error { return cmp.Or(juno.CheckName(id), syntax.CheckID(id)) }

func (s *scanner) id() string {
	id := s.name("an id")
	if err := CheckID(id); err != nil {
		s.fail(juno.CodeSyntax, "the id %q: %v", id, err)
	}
	return id
}

// IDPrefix begins the key of an IDUse in the state; the id follows. These keys come after those of
// all references, since no name has the second byte.
const IDPrefix = string(ReferenceKind) + "\xff"

// AppendIDKey appends the key of an IDUse.
func AppendIDKey(b []byte, id string) []byte { return append(append(b, IDPrefix...), id...) }

// IDUse is the statement that has an id.
type IDUse struct {
	Index     juno.Index
	Statement int // place in the command, from 0
}

const idUseVersion = 1

// AppendIDUse appends the canonical bytes of u: version (1), index (uvarint), statement (uvarint).
func AppendIDUse(b []byte, u IDUse) []byte {
	b = juno.AppendUvarint(append(b, idUseVersion), uint64(u.Index))
	return juno.AppendUvarint(b, uint64(u.Statement))
}

// ParseIDUse reads what AppendIDUse wrote.
func ParseIDUse(value []byte) (IDUse, error) {
	d := juno.NewDecoder(value)
	d.Version(idUseVersion, "id")
	u := IDUse{Index: juno.Index(d.Uvarint()), Statement: d.Count(juno.CommandTextBytesMax)}
	if err := d.Done(); err != nil {
		return IDUse{}, fmt.Errorf("id: %w", err)
	}
	return u, nil
}
