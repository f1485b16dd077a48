package journal

import (
	"bytes"
	"cmp"

	"juno"
)

// Place is the position of a pending entry in the queue of deadlines, which the state keeps under
// QueuePrefix. It consists of the deadline, and of the log index and the place of the statement
// that set it. The zero value is none.
type Place struct {
	Time      juno.Millis
	Index     juno.Index
	Statement int
}

// Compare orders places as the queue does, and as their keys sort.
func (p Place) Compare(q Place) int {
	return cmp.Or(cmp.Compare(p.Time, q.Time), cmp.Compare(p.Index, q.Index),
		cmp.Compare(p.Statement, q.Statement))
}

// AppendPlace appends time (8), index (8) and statement (4).
func AppendPlace(b []byte, p Place) []byte {
	b = juno.AppendU64(juno.AppendU64(b, uint64(p.Time)), uint64(p.Index))
	return juno.AppendU32(b, uint32(p.Statement))
}

// ReadPlace reads what AppendPlace wrote.
func ReadPlace(d *juno.Decoder) Place {
	p := Place{juno.Millis(d.U64()), juno.Index(d.U64()), int(d.U32())}
	if p.Time <= 0 {
		d.Fail("deadline %d", p.Time)
	}
	return p
}

// AppendQueueKey appends the key of a deadline, whose value is a Name.
func AppendQueueKey(b []byte, p Place) []byte { return AppendPlace(append(b, QueuePrefix...), p) }

// ParseQueueKey reads what AppendQueueKey wrote.
func ParseQueueKey(key []byte) (Place, error) {
	d := juno.NewDecoder(bytes.TrimPrefix(key, []byte(QueuePrefix)))
	p := ReadPlace(d)
	return p, named(d.Done(), "key of a deadline")
}

// Name identifies an entry by its reference and its client.
//
// It is also the value of an element in the queue of deadlines. That element is not removed when
// its entry ends early or gets another deadline. It is skipped when the ledger reaches it in the
// queue.
type Name struct{ Reference, Client string }

// AppendName appends the canonical bytes of q: version (1), reference and client (texts).
func AppendName(b []byte, q Name) []byte {
	return juno.AppendText(juno.AppendText(append(b, pendingVersion), q.Reference), q.Client)
}

// ParseName reads what AppendName wrote.
func ParseName(value []byte) (Name, error) {
	d := juno.NewDecoder(value)
	d.Version(pendingVersion, "deadline")
	q := Name{d.Name(), d.Name()}
	return q, named(d.Done(), "deadline")
}
