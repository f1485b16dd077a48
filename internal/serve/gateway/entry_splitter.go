package gateway

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	"io"
	"strings"
)

// entrySplitter finds where each entry of a batch ends, several times as fast as package json. It
// produces no error messages: at anything but a well-formed object, package json takes over again.
type entrySplitter struct {
	tokens *jsontext.Decoder
	rest   io.Reader // the bytes that tokens has not buffered yet
	begun  bool      // an entry has been read
}

// newEntrySplitter takes a body over from a decoder that has just read the opening bracket of the
// entries. unread is the reader of that decoder.
func newEntrySplitter(from *json.Decoder, unread io.Reader) *entrySplitter {
	rest := io.MultiReader(strings.NewReader("["), from.Buffered(), unread)
	// Repeated keys and invalid text are checked when the entry is decoded.
	tokens := jsontext.NewDecoder(rest, jsontext.AllowDuplicateNames(true),
		jsontext.AllowInvalidUTF8(true))
	_, _ = tokens.ReadToken() // the bracket above
	return &entrySplitter{tokens: tokens, rest: rest}
}

// next returns the JSON of the next entry, which is valid until the following call. It returns nil
// if no object follows: at the end of the entries, or at a syntax error or a failed read.
func (s *entrySplitter) next() json.RawMessage {
	if s.tokens.PeekKind() != '{' {
		return nil
	}
	text, err := s.tokens.ReadValue()
	if err != nil {
		return nil
	}
	s.begun = true
	return json.RawMessage(text)
}

// handBack returns a decoder that continues after the last entry of next, as if it had read the
// body from its start. It also meets a failed read again, because a request's body repeats errors.
func (s *entrySplitter) handBack() *json.Decoder {
	// The new decoder first reads a made-up beginning, and its tokens are skipped. That leaves it
	// inside the list of entries, where it expects a comma only if an entry has been read.
	start, tokens := `{"entries":[`, 3
	if s.begun {
		start, tokens = `{"entries":[{}`, 5
	}
	buffered := bytes.NewReader(s.tokens.UnreadBuffer())
	d := json.NewDecoder(io.MultiReader(strings.NewReader(start), buffered, s.rest))
	for range tokens {
		_, _ = d.Token() // of start
	}
	return d
}
