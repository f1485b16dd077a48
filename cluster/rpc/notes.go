package rpc

import (
	"juno"
	"juno/internal/query"
)

// warningsMax bounds the warnings of an answer.
const warningsMax = 16

// Notes say why a query result may be misleading. For example, a node whose log begins at a
// snapshot lacks the older entries, so a query of the history omits them. Notes are the unverified
// claim of one node. They are not signed, because releases that agree on the rows may differ in
// their notes.
//
// Body: Lacks (uvarint), warnings (count, then a text each).
type Notes struct {
	Lacks    juno.Index // the result omits the entries up to this index; 0 if it is complete
	Warnings []string
}

// notesOf returns the notes of a result that has been read to its end, or nil if it has none.
func notesOf(answer juno.Rows) *Notes {
	rows := query.Wrap(answer)
	warnings := rows.Warnings()
	if rows.Lacks() == 0 && len(warnings) == 0 {
		return nil
	}
	return &Notes{rows.Lacks(), warnings[:min(len(warnings), warningsMax)]}
}

func (n *Notes) appendTo(b []byte) []byte {
	b = juno.AppendUvarint(juno.AppendUvarint(b, uint64(n.Lacks)), uint64(len(n.Warnings)))
	for _, text := range n.Warnings {
		b = juno.AppendText(b, clip(text))
	}
	return b
}

// decodeNotedEnd reads a response of KindNotedEnd, which is an End followed by its Notes.
func decodeNotedEnd(d *juno.Decoder) *End {
	e := decodeEnd(d)
	e.Notes = &Notes{Lacks: juno.Index(d.Uvarint())}
	for range d.Count(warningsMax) {
		e.Notes.Warnings = append(e.Notes.Warnings, d.Text(textBytesMax))
	}
	return e
}

// decodeNotedQuery reads a request of KindNotedQuery. Its body is the body of a KindQuery.
func decodeNotedQuery(d *juno.Decoder) *Query {
	q := decodeQuery(d)
	q.Noted = true
	return q
}
