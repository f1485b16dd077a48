package feed

import (
	"bytes"
	"encoding/json"
	"fmt"
)

// body returns the bytes of a message and their media type: its lines, or one JSON value in the
// structure that Standard Webhooks recommends. Both depend on the entries alone, so a message that
// is sent again has the same bytes.
func (m *Message) body(asJSON bool) (body []byte, mediaType string, err error) {
	if !asJSON {
		return m.Lines, "application/x-ndjson", nil
	}
	entries := bytes.Split(bytes.TrimSuffix(m.Lines, []byte("\n")), []byte("\n"))
	var last struct {
		Time string `json:"time"`
	}
	if err := json.Unmarshal(entries[len(entries)-1], &last); err != nil {
		return nil, "", permanentError{fmt.Errorf("entry %d: %w", m.Last, err)}
	}
	at, _ := json.Marshal(last.Time) // a string always encodes
	ledger, _ := json.Marshal(m.Ledger)
	return fmt.Appendf(nil, `{"type":"juno.entries","timestamp":%s,"data":{"ledger":%s,`+
		`"first":%d,"last":%d,"entries":[%s]}}`, at, ledger, m.First, m.Last,
		bytes.Join(entries, []byte(","))), "application/json", nil
}
