package gateway

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
)

// A null in the body of a write most likely comes from an unset variable. It counts as an absent
// field, unless the absence would make the write do more or check less than its author has meant.

// nullable is an optional that tells null from an absent field.
type nullable struct {
	optional
	null bool
}

// UnmarshalJSONFrom implements json.UnmarshalerFrom, so that an error names the field.
func (n *nullable) UnmarshalJSONFrom(d *jsontext.Decoder) error {
	n.null = d.PeekKind() == jsontext.KindNull
	return json.UnmarshalDecode(d, &n.optional)
}

func isNull(text []byte) bool { return string(text) == "null" }

// unsetField returns the problem of a null. absence says what leaving the field out means.
func unsetField(field, absence string) *problem {
	return bad(field+": it is null", "Give a value, or leave the field out "+absence+".")
}

// forNoRetry is what it means to leave out the field that identifies a write.
const forNoRetry = "for a write that a retry executes again"

// checkIdentified refuses a payment whose reference or id is null, if nothing else would keep its
// retry from paying again. keyed says that the request has an Idempotency-Key.
func checkIdentified(body writeJSON, keyed bool) error {
	h := repeatableHeader(body)
	switch {
	case keyed || h == nil || h.Reference.given || h.ID.given:
		return nil
	case h.Reference.null:
		return unsetField("reference", forNoRetry)
	case h.ID.null:
		return unsetField("id", forNoRetry)
	}
	return nil
}

// repeatableHeader returns the header of a write that can pay each time it is sent. It returns nil
// for a write such as a reversal, which the ledger refuses the second time.
func repeatableHeader(body writeJSON) *headerJSON {
	switch b := body.(type) {
	case *journalEntryJSON:
		return &b.headerJSON
	case *refundJSON:
		return &b.headerJSON
	case *settlementJSON:
		if b.Keep || b.Force {
			return &b.headerJSON
		}
	}
	return nil
}
