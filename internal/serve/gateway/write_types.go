package gateway

import (
	"bytes"
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strings"

	"juno/internal/command"
	"juno/internal/write/typed"
)

// writeJSON is the body of a typed write, or an entry of a batch.
type writeJSON interface {
	// write converts the body to a command. Its error is a mistake in the JSON fields. A command
	// that is invalid in itself is reported by the result's method Err instead.
	write() (typed.Write, error)
}

// writeTypes maps each value of the field type in a batch's entries to a constructor of its empty
// body. Most routes for single writes use the same names.
var writeTypes = map[string]func() writeJSON{
	"post":         func() writeJSON { return &journalEntryJSON{} },
	"reverse":      func() writeJSON { return &reversalJSON{} },
	"refund":       func() writeJSON { return &refundJSON{} },
	"tag":          func() writeJSON { return &tagJSON{} },
	"post_pending": func() writeJSON { return &newPendingJSON{} },
	"capture":      func() writeJSON { return &settlementJSON{verb: typed.Capture} },
	"adjust":       func() writeJSON { return &settlementJSON{verb: typed.Adjust} },
	"void":         func() writeJSON { return &settlementJSON{verb: typed.Void} },
	"open_account": func() writeJSON { return &newAccountJSON{} },
	"set_account":  func() writeJSON { return &namedChangeJSON{} },
	"command":      func() writeJSON { return &textJSON{} },
}

// writing returns the route that submits one write of a type.
func (g *Gateway) writing(typeName string) func(http.ResponseWriter, *http.Request) error {
	return func(w http.ResponseWriter, r *http.Request) error {
		body := writeTypes[typeName]()
		if err := readStrict(r, body); err != nil {
			return err
		}
		return g.signTyped(w, r, body)
	}
}

// validWrite returns the command of a body, if it has a valid one. keyed says that the request has
// an Idempotency-Key.
func validWrite(body writeJSON, keyed bool) (typed.Write, error) {
	write, err := body.write()
	if err != nil {
		return write, err
	}
	if err := checkIdentified(body, keyed); err != nil {
		return write, err
	}
	if c, ok := body.(conditional); ok {
		conditions, err := c.conditions()
		if err != nil {
			return write, err
		}
		write = write.Expect(conditions)
	}
	return write, write.Err()
}

// decodeEntry decodes an entry of a batch.
func decodeEntry(text json.RawMessage) (writeJSON, error) {
	typeName, text, err := cutType(text)
	if err != nil {
		return nil, err
	}
	body := writeTypes[typeName]()
	return body, decodeStrict(text, body, "An entry")
}

// cutType returns the field type of an entry, which is "post" by default, and the JSON of the other
// fields.
func cutType(text json.RawMessage) (typeName string, rest json.RawMessage, err error) {
	var fields map[string]json.RawMessage
	if bytes.Contains(text, []byte(`"type"`)) { // most journal entries are decoded only once
		err = decodeStrict(text, &fields, "An entry")
	}
	given, found := fields["type"]
	if err != nil || !found {
		return "post", text, err
	}
	if json.Unmarshal(given, &typeName) != nil || writeTypes[typeName] == nil {
		names := slices.Sorted(maps.Keys(writeTypes))
		return "", nil, bad("type: want one of "+strings.Join(names, ", "), "")
	}
	delete(fields, "type")
	rest, err = json.Marshal(fields)
	return typeName, rest, err
}

// textJSON is an entry of a batch that has the text of a command instead of typed fields.
type textJSON struct {
	Text string `json:"text"`
}

func (j *textJSON) write() (typed.Write, error) {
	write := typed.Text(j.Text)
	if write.Command().HasKey() {
		return write, bad(command.ErrKeyed.Error(), "")
	}
	return write, nil
}
