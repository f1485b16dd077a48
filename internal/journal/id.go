package journal

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"juno"
)

// ordinalMark separates the id of a statement from the number of one of its further payments.
const ordinalMark = "#"

// CheckID returns why a text cannot be an Entry.ID. An id is a name that no other payment can have:
// it is neither a position, such as 17.0, nor does it end in # and a number.
func CheckID(id string) error {
	if err := juno.CheckName(id); err != nil {
		return err
	}
	if index, number, _ := strings.Cut(id, "."); isDigits(index) && isDigits(number) {
		return errors.New("it looks like a position in the log, which names payments without an id")
	}
	if StatementID(id) != id {
		return errors.New("# and a number at its end name the further payments of a statement")
	}
	return nil
}

func isDigits(text string) bool { return text != "" && strings.Trim(text, "0123456789") == "" }

// PaymentID returns the id of the n-th payment, from 0, of a statement with an id: ID, ID#2, ID#3.
func PaymentID(id string, n int) string {
	if n == 0 {
		return id
	}
	return id + ordinalMark + strconv.Itoa(n+1)
}

// StatementID returns the id that PaymentID was given.
func StatementID(payment string) string {
	if i := strings.LastIndex(payment, ordinalMark); i >= 0 && isDigits(payment[i+1:]) {
		return payment[:i]
	}
	return payment
}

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
