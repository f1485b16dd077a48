package transaction

import (
	"juno"
	"juno/internal/command"
	"juno/internal/write/submit"
)

// Commands is a statement as the commands of an atomic batch.
type Commands struct {
	Texts []string
	First command.Parsed // Texts[0] with its fields
	Rows  []int          // the first row of each command, from 0
}

// Split returns the same commands as Whole, but separately instead of as a group.
func Split(w *juno.Write) (c Commands, err error) {
	var b buffer
	if err := b.add(w, defaults{}); err != nil || b.count == 0 {
		return c, err
	}
	if err := checkEach(b.items); err != nil {
		return c, err
	}
	c.First = b.items[0].command()
	for _, it := range b.items {
		c.Texts, c.Rows = append(c.Texts, it.Text), append(c.Rows, it.rows[0])
	}
	return c, nil
}

// CheckGrowing refuses a statement that cannot become one atomic batch, before all of its rows are
// in memory. textBytes is the size of its Texts.
func CheckGrowing(w *juno.Write, textBytes int) error {
	// The rows of one entry each repeat its reference and its memo, and the command has them once.
	// So use a low estimate of the size: a quarter of the text, but at least 16 bytes for each
	// posting. The number of commands is not known yet.
	if w.Into == "postings" {
		return submit.CheckAtomic(0, max(16*len(w.Texts), textBytes/4))
	}
	return submit.CheckAtomic(len(w.Texts), textBytes)
}
