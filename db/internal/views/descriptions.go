package views

import (
	"juno"
	"juno/internal/command/cost"
	"juno/internal/command/describe"
	"juno/internal/command/journal"
)

// description returns the value of the column log.description for an entry. reader is nil unless
// the reader is limited. Such a reader learns no other client's name, and gets "" for every entry
// that can end pending entries, because those may belong to any client.
func (v *View) description(e *juno.Entry, reader *limitedView) (string, error) {
	signers := *v.l.signers.Load()
	c := describe.Context{
		Genesis: v.l.options.Genesis, Members: v.l.MembershipAt(e.Index - 1),
		Client: func(key juno.KeyID) string {
			if reader != nil {
				return reader.client(signers[key])
			}
			return signers[key]
		},
	}
	if !cost.IsStep(e.Type) {
		return describe.Entry(e, c), nil
	} else if reader != nil {
		return "", nil
	}
	step, err := v.entryAt(depthOps, e.Index)
	if err != nil {
		return "", err
	}
	for i := range step.statements {
		target := step.statements[i].Target
		name := journal.Name{Reference: target.Reference, Client: target.Client}
		c.Ended = append(c.Ended, describe.Ended{Name: name})
	}
	for i := range step.moves {
		ended := &c.Ended[step.moves[i].Place]
		for line := range step.moves[i].Postings() {
			ended.Paid = append(ended.Paid, line.Posting)
		}
	}
	return describe.Entry(e, c), nil
}
