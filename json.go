package juno

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
)

// This file has the types that encoding/json cannot round-trip by their fields. Types such as
// Outcome and Result must not get these methods: an application's struct that embeds one would
// inherit them, and silently lose its own fields.

// MarshalText returns the text of String, so an amount is a string in JSON: "12.5", "1%3".
func (a Amount) MarshalText() ([]byte, error) { return []byte(a.String()), nil }

// UnmarshalText accepts the same texts as ParseAmount.
func (a *Amount) UnmarshalText(text []byte) error {
	parsed, err := ParseAmount(string(text))
	if err == nil {
		*a = parsed
	}
	return err
}

// UnmarshalJSON reads a string, or a number without an exponent, exactly. As usual, null changes
// nothing. {} is an error: releases before 0.7.0 wrote it for every amount.
func (a *Amount) UnmarshalJSON(data []byte) error {
	switch {
	case string(data) == "null":
		return nil
	case bytes.HasPrefix(data, []byte("{")):
		return errors.New("amount: the value was lost when it was written, because Juno before " +
			`0.7.0 encoded every amount as {}: replace it with a string such as "12.50" or "0"`)
	case bytes.HasPrefix(data, []byte(`"`)):
		var text string
		if err := json.Unmarshal(data, &text); err != nil {
			return err
		}
		data = []byte(text)
	}
	return a.UnmarshalText(data)
}

// keyOpFields is a KeyOp without its methods, so that encoding it does not call MarshalJSON again.
type keyOpFields KeyOp

// keyOpJSON is the JSON form of a KeyOp. Approvals is absent for a KeyOp of version 1.
type keyOpJSON struct {
	keyOpFields
	Approvals []byte `json:",omitempty"`
}

// MarshalJSON encodes the fields, and the canonical bytes of the approvals in base64.
func (o KeyOp) MarshalJSON() ([]byte, error) {
	return json.Marshal(keyOpJSON{keyOpFields(o), []byte(o.approvals)})
}

// UnmarshalJSON reads the output of MarshalJSON.
func (o *KeyOp) UnmarshalJSON(data []byte) error {
	decoded := keyOpJSON{keyOpFields: keyOpFields(*o)}
	if err := json.Unmarshal(data, &decoded); err != nil {
		return err
	}
	if decoded.Approvals != nil {
		d := NewDecoder(decoded.Approvals)
		decoded.approvals = string(appendApprovals(nil, d.approvals(approvalsMax)))
		if err := d.Done(); err != nil {
			return fmt.Errorf("approvals of a key change: %w", err)
		}
	}
	*o = KeyOp(decoded.keyOpFields)
	return nil
}

// UnmarshalJSON reads the output of MarshalJSON. It also reads the Go field names, which
// encoding/json writes for a report that is passed by value.
func (r *NodeReport) UnmarshalJSON(data []byte) error {
	var members jsonMembers
	if err := json.Unmarshal(data, &members); err != nil {
		return err
	}
	// MarshalJSON always writes commit_index, so without it the text has the Go field names.
	if members["commit_index"] == nil {
		type plain NodeReport
		return json.Unmarshal(data, (*plain)(r))
	}
	var lists struct{ Peers, Alarms []jsonMembers }
	err := errors.Join(json.Unmarshal(data, &lists), members.decode(r.fields()))
	r.Peers, r.Alarms = nil, nil
	for i, peer := range lists.Peers {
		r.Peers = append(r.Peers, PeerReport{})
		err = errors.Join(err, peer.decode(r.Peers[i].fields()))
	}
	for i, alarm := range lists.Alarms {
		r.Alarms = append(r.Alarms, AlarmReport{})
		err = errors.Join(err, alarm.decode(r.Alarms[i].fields()))
	}
	return err
}

// jsonMembers holds the members of an object that jsonObject.fields wrote, such as
// {"node":"node2","heard_ms":40}.
type jsonMembers map[string]json.RawMessage

// decode sets each of fields from the member of the same name, if there is one.
func (m jsonMembers) decode(fields []reportField) error {
	for _, f := range fields {
		data := m[strings.ReplaceAll(f.name, " ", "_")]
		if data == nil {
			continue
		}
		v := f.value()
		var err error
		// Booleans and numbers are JSON values of their own type. Every other field is a string,
		// which set parses.
		if _, isBool := f.at.(*bool); isBool || v.Kind == Integer {
			err = json.Unmarshal(data, f.at)
		} else {
			err = json.Unmarshal(data, &v.Text)
			f.set(&v)
		}
		if err != nil {
			return fmt.Errorf("%s of a node's report: %w", f.name, err)
		}
	}
	return nil
}
