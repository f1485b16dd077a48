package gateway

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"time"

	"juno/internal/typed"
)

const (
	batchRoute = "POST /v1/batches"
	// batchBodyBytesMax leaves room for the JSON of the largest batch, also if it is indented.
	batchBodyBytesMax = 64 << 20
	// batchReadWithin is how long such a body may take. It is checked while it arrives, so a busy
	// gateway reads it slowly.
	batchReadWithin = 5 * time.Minute
	// entryFormat names an entry in a message, as typed.AtEntry does.
	entryFormat = "entries[%d]: %s"
)

// postAll is POST /v1/batches.
func (g *Gateway) postAll(w http.ResponseWriter, r *http.Request) error {
	_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(batchReadWithin)) // if it can
	// Many clients read no response until they have sent their whole request.
	defer func() { _, _ = io.Copy(io.Discard, r.Body) }()
	key, err := keyHeader(r)
	if err != nil {
		return err
	}
	s := submission{key: key, place: place{places: g.largeBatches}}
	defer s.place.leave()
	if err := s.readEntries(r); err != nil {
		return err
	}
	if err := g.rules.RequireAtomic(r.Context(), g.ledger.Query); err != nil {
		return err
	}
	return g.sign(w, r, &s)
}

// readEntries makes a batch of a body. It keeps the commands, and the JSON of one entry at a time.
func (s *submission) readEntries(r *http.Request) error {
	if err := cmp.Or(checkNoParameters(r), checkJSON(r)); err != nil {
		return err
	}
	body := newEntryReader(r.Body)
	if err := body.want(json.Delim('{'), "entries", json.Delim('[')); err != nil {
		return err
	}
	var all typed.Batch
	var digest batchDigest
	for body.More() {
		i := len(all.Texts)
		write, err := body.next()
		if err != nil {
			return atEntry(i, err)
		}
		if err := all.Add(write); err != nil {
			return tooLarge(err)
		}
		if err := s.place.grow(all.Size()); err != nil {
			return err
		}
		digest.add(write.Command().Text)
		if i == 0 {
			s.parsed = write.Command()
		}
	}
	if err := body.want(json.Delim(']'), json.Delim('}'), nil); err != nil {
		return err
	}
	if len(all.Texts) == 0 {
		return bad("entries: a batch has at least one", "")
	}
	s.batch, s.digest = &batch{texts: all.Texts}, digest.String()
	return nil
}

// atEntry adds to a problem which entry it is about.
func atEntry(i int, err error) error {
	p := *problemOf(err)
	p.Entry, p.Title = &i, fmt.Sprintf(entryFormat, i, p.Title)
	return &p
}

// entryReader reads the body of a batch. An entry may be as long as the body of POST /v1/journal.
type entryReader struct {
	*json.Decoder
	limit *io.LimitedReader
}

func newEntryReader(body io.Reader) entryReader {
	limit := &io.LimitedReader{R: body, N: bodyBytesMax}
	return entryReader{json.NewDecoder(limit), limit}
}

// want reads these tokens; nil is the end of the body.
func (e entryReader) want(tokens ...json.Token) error {
	for _, wanted := range tokens {
		got, err := e.Token()
		switch {
		case wanted == nil && err == io.EOF && e.limit.N > 0:
		case err != nil:
			return e.unreadable(err)
		case got != wanted || got == nil:
			return bad(`The body is to be {"entries": […]}`, describedHint)
		}
	}
	return nil
}

// next returns the command of the next entry.
func (e entryReader) next() (typed.Write, error) {
	var text json.RawMessage
	if err := e.Decode(&text); err != nil {
		return typed.Write{}, e.unreadable(err)
	}
	e.limit.N = bodyBytesMax
	var entry journalEntryJSON
	if err := decodeStrict(text, &entry, "An entry"); err != nil {
		return typed.Write{}, err
	}
	return entry.write()
}

func (e entryReader) unreadable(err error) error {
	if e.limit.N > 0 {
		return unreadable(err)
	}
	return &problem{
		Status: http.StatusRequestEntityTooLarge,
		Title:  fmt.Sprintf("An entry is longer than %d bytes", bodyBytesMax),
	}
}
