package postgres

import (
	"context"
	"fmt"

	"juno"
	"juno/internal/sql/dialect"
)

// The setting juno.request applies to one write. This file resets it even if that write failed or
// had no rows. Otherwise the next payment would use the number, and a retry of the first write
// could be mistaken for that payment and not be executed.

// numbering is what the session knows of juno.request besides its value.
type numbering struct {
	// writing is true while the current message is about a write, or about a text that could not be
	// parsed and so may be one. An error then counts as a failed write.
	writing bool
	// tried is the number that a write of this transaction was to use. failed is true if that write
	// has failed.
	tried  juno.RequestID
	failed bool
	// lost is the number that was reset because its write failed, or 0. It is kept for checkLost,
	// until the next write, or until the client sets or resets juno.request.
	lost juno.RequestID
}

// noteWrite records that a write was to use the current juno.request, if that is set, and whether
// the write has failed.
func (s *session) noteWrite(failed bool) {
	if s.settings.request != 0 {
		s.numbering.tried, s.numbering.failed = s.settings.request, failed
	}
}

// endNumber resets juno.request at the end of a transaction in which a write was to use it but did
// not, because the write failed or had no rows. Inside a block it does nothing.
func (s *session) endNumber() {
	n := &s.numbering
	if n.tried == 0 || s.inBlock() {
		return
	}
	if n.tried == s.settings.request {
		s.settings = s.settings.with(settingRequest, "")
		if n.failed {
			n.lost = n.tried
			s.notice("WARNING", "01000", fmt.Sprintf("juno.request = %d has ended with the "+
				"statement that failed", n.lost), "SET it again for the corrected statement.")
		}
	}
	n.tried = 0
}

// checkLost refuses the next write after a numbered write has failed without using its number, if
// that number is already in the log. The next write may be the corrected retry, and would pay again
// without its number.
func (s *session) checkLost(ctx context.Context) error {
	lost := s.numbering.lost
	if lost == 0 {
		return nil
	}
	_, index, err := s.tx.Logged(ctx, lost)
	if err != nil {
		return err
	}
	s.numbering.lost = 0
	if index == 0 {
		return nil
	}
	return fail("23505", "request number %d of the statement that failed was used by entry %d, "+
		"so this one may be a repetition", lost, index).advise(fmt.Sprintf("If it is, SET "+
		"juno.request = %d first. Otherwise send it again.", lost))
}

// isWrite reports whether a statement is an INSERT, a CALL or a COPY FROM, or executes one.
func (s *session) isWrite(c *dialect.Statement) bool {
	if named := s.statements[c.Name]; c.Verb == dialect.Execute && named != nil {
		c = named.statement
	}
	return c.Verb == dialect.Insert || c.Verb == dialect.Call ||
		c.Verb == dialect.Copy && c.Copy.From
}
