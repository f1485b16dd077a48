package feed

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"

	"juno"
	"juno/internal/text/redact"
)

// mayOmitCapture reports whether the line of an entry has no postings although the entry can
// capture a pending entry, which moves money. A Capture command can do that. So can the entries
// without a command that the ledger writes itself, a no-op or the start of a term, in which
// scheduled payments become due.
func (e *entry) mayOmitCapture() bool {
	return e.Journal == nil && (e.Command.Kind == "Capture" ||
		e.Type == juno.EntryNoop.String() || e.Type == juno.EntryTermStart.String())
}

// checkCaptures fails if the line of an entry lacks a capture or a scheduled payment. A gateway of
// release 0.3.0 omits both. Its queries run on the nodes, however, which may be newer, so the table
// journal shows whether the entry has moved money.
func (s *Source) checkCaptures(ctx context.Context, e *entry) error {
	if !e.mayOmitCapture() {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, silentMax)
	defer cancel()
	response, err := s.get(ctx, "/v1/query?sql="+url.QueryEscape(fmt.Sprintf(
		"SELECT 'posted' AS found FROM journal WHERE log_index = %d LIMIT 1", e.Index)))
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if transient(response) {
		return refusal("query the journal", s.URL, response)
	}
	// Nodes that have no table journal refuse the query, and have no captures either.
	rows, err := io.ReadAll(io.LimitReader(response.Body, refusalBytesMax))
	if response.StatusCode != http.StatusOK || !bytes.Contains(rows, []byte(`"posted"`)) {
		return err
	}
	return permanentError{fmt.Errorf("entry %d moved money, and %s omits its postings: upgrade "+
		"that gateway, and start the feed again", e.Index, redact.URL(s.URL))}
}
