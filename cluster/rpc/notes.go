package rpc

import (
	"juno"
	"juno/internal/query"
)

// warningsMax bounds the texts of warnings in an answer.
const warningsMax = 16

// Notes say why a query result may be misleading. For example, a node whose log begins at a
// snapshot lacks the older entries, so a query of the history omits them. Notes are the unverified
// claim of one node. They are not signed, because releases that agree on the rows may differ in
// their notes.
//
// Body: Lacks (uvarint), texts (count, then a text each). A harmless warning is the same text
// twice in a row, and any other warning is one text. A node that does not tell the two
// apart sends each text once, so none of its warnings is taken for harmless.
type Notes struct {
	Lacks    juno.Index // the result omits the entries up to this index; 0 if it is complete
	Warnings []query.Note
}

// notesOf returns the notes of a result that has been read to its end, or nil if it has none.
func notesOf(answer juno.Rows) *Notes {
	rows := query.Wrap(answer)
	warnings := rows.WarningNotes()
	if rows.Lacks() == 0 && len(warnings) == 0 {
		return nil
	}
	// The harmless warnings come last, so that they are the ones left out if there are too many.
	var doubts, harmless []query.Note
	for _, w := range warnings {
		if w.Harmless {
			harmless = append(harmless, w)
		} else {
			doubts = append(doubts, w)
		}
	}
	doubts = doubts[:min(len(doubts), warningsMax)]
	harmless = harmless[:min(len(harmless), (warningsMax-len(doubts))/2)]
	return &Notes{rows.Lacks(), append(doubts, harmless...)}
}

func (n *Notes) appendTo(b []byte) []byte {
	var texts []string
	for _, w := range n.Warnings {
		texts = append(texts, w.Text)
		if w.Harmless {
			texts = append(texts, w.Text)
		}
	}
	b = juno.AppendUvarint(juno.AppendUvarint(b, uint64(n.Lacks)), uint64(len(texts)))
	for _, text := range texts {
		b = juno.AppendText(b, clip(text))
	}
	return b
}

// decodeNotedEnd reads a response of KindNotedEnd, which is an End followed by its Notes.
func decodeNotedEnd(d *juno.Decoder) *End {
	e := decodeEnd(d)
	e.Notes = &Notes{Lacks: juno.Index(d.Uvarint())}
	for range d.Count(warningsMax) {
		w := query.Note{Text: d.Text(textBytesMax), Warning: true}
		if last := len(e.Notes.Warnings) - 1; last >= 0 && e.Notes.Warnings[last] == w {
			e.Notes.Warnings[last].Harmless = true
		} else {
			e.Notes.Warnings = append(e.Notes.Warnings, w)
		}
	}
	return e
}

// decodeNotedQuery reads a request of KindNotedQuery. Its body is the body of a KindQuery.
func decodeNotedQuery(d *juno.Decoder) *Query {
	q := decodeQuery(d)
	q.Noted = true
	return q
}
