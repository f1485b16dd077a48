package gateway

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"math"
	"net/http"
	"time"

	"juno/internal/write/submit"
	"juno/internal/write/typed"
)

const (
	batchRoute = "POST /v1/batches"
	// batchBodyBytesMax limits the body of a batch, including any indentation of its JSON.
	batchBodyBytesMax = 64 << 20
	// batchReadWithin is how long such a body may take. It is checked while it arrives, so a busy
	// gateway reads it slowly.
	batchReadWithin = 5 * time.Minute
	// entryFormat names an entry in a message, as typed.AtEntry does.
	entryFormat = "entries[%d]: %s"
)

// postAll is POST /v1/batches, which applies all entries of a batch atomically.
func (g *Gateway) postAll(w http.ResponseWriter, r *http.Request) error {
	key, err := keyHeader(r)
	if err != nil {
		return err
	}
	s := submission{key: key, place: g.newPlace(r)}
	defer s.place.leave()
	if err := s.readBatch(r); err != nil {
		return err
	}
	if s.signed != nil {
		return g.relayBatch(w, r, s.signed)
	}
	if err := g.requireRules(r.Context()); err != nil {
		return err
	}
	return g.sign(w, r, &s)
}

// readBatch reads a body of either form into s.
func (s *submission) readBatch(r *http.Request) error {
	switch body, field, err := openBatch(r); {
	case err != nil:
		return err
	case field == "entries":
		return s.readEntries(body)
	case field == "batch":
		return s.readSigned(body, submit.IsAtomic, "atomic batch")
	}
	return errBatchForm
}

// openBatch reads the body of a batch up to the name of its field.
func openBatch(r *http.Request) (entryReader, json.Token, error) {
	body := newEntryReader(r.Body)
	body.keyed = r.Header.Get("Idempotency-Key") != ""
	if err := cmp.Or(checkWriteParameters(r), checkJSON(r)); err != nil {
		return body, nil, err
	}
	if err := body.want(json.Delim('{')); err != nil {
		return body, nil, err
	}
	field, err := body.Token()
	if err != nil {
		return body, nil, body.unreadable(err)
	}
	return body, field, nil
}

var errBatchForm = bad(`The body is to be {"entries": […]} or {"batch": "…"}`, describedHint)

// readSigned reads a batch that its client has signed. isKind checks that it is the kind of batch
// that the route takes, and kind names that kind in the error.
func (s *submission) readSigned(body entryReader, isKind func([]byte) bool, kind string) error {
	in := &placedReader{Reader: body.limit.R, place: &s.place}
	// The signed batch is one JSON string, so the limit for one entry is lifted. The route's limit
	// for the body remains.
	body.limit.R, body.limit.N = in, math.MaxInt64
	err := body.Decode(&s.signed)
	if err != nil {
		err = unreadable(err)
	} else {
		err = body.want(json.Delim('}'), nil)
	}
	if err == nil && !isKind(s.signed) {
		return bad("batch: want a signed "+kind+" in base64", describedHint)
	}
	return cmp.Or(in.refusal, err)
}

// placedReader reserves memory for the bytes that it has read, and takes a slot for large batches
// once they exceed largeBatchBytes.
type placedReader struct {
	io.Reader
	place   *place
	bytes   int
	refusal error
}

// Read implements io.Reader.
func (p *placedReader) Read(b []byte) (int, error) {
	if p.refusal = p.place.grow(p.bytes); p.refusal != nil {
		return 0, p.refusal
	}
	n, err := p.Reader.Read(b)
	p.bytes += n
	return n, err
}

// readEntries makes an atomic batch of entries.
func (s *submission) readEntries(body entryReader) error {
	var digest batchDigest
	all, err := body.entries(&s.place, func(i int, write typed.Write) (typed.Write, error) {
		if s.key != "" { // only a key is signed with the digest
			digest.add(write.Command().Text)
		}
		if i == 0 {
			s.parsed = write.Command()
		}
		return write, nil
	})
	if err != nil {
		return err
	}
	s.batch, s.digest = &batch{texts: all.Texts}, digest.String()
	return nil
}

// entries reads the rest of the body, and collects the write that visit returns for each entry. It
// keeps the commands, and the JSON of one entry at a time.
func (e *entryReader) entries(
	place *place, visit func(i int, write typed.Write) (typed.Write, error),
) (*typed.Batch, error) {
	if err := e.want(json.Delim('[')); err != nil {
		return nil, err
	}
	var all typed.Batch
	e.splitter = newEntrySplitter(e.Decoder, e.limit)
	for i := 0; ; i++ {
		text, err := e.next()
		if err == io.EOF {
			break
		}
		var write typed.Write
		if err == nil {
			write, err = e.command(text, place)
		}
		if err != nil {
			return nil, atEntry(i, err)
		}
		if write, err = visit(i, write); err != nil {
			return nil, err
		}
		if err := all.Add(write); err != nil {
			return nil, tooLarge(err)
		}
		if err := place.grow(all.Size()); err != nil {
			return nil, err
		}
	}
	if err := e.want(json.Delim(']'), json.Delim('}'), nil); err != nil {
		return nil, err
	}
	if len(all.Texts) == 0 {
		return nil, bad("entries: a batch has at least one", "")
	}
	return &all, nil
}

// atEntry adds to a problem which entry it is about.
func atEntry(i int, err error) error {
	p := *problemOf(err)
	p.Entry, p.Title = &i, fmt.Sprintf(entryFormat, i, p.Title)
	return &p
}

// entryReader reads the body of a batch. An entry may be as long as the body of POST /v1/journal,
// so limit is renewed after each entry.
type entryReader struct {
	*json.Decoder
	limit *io.LimitedReader
	keyed bool // the request has an Idempotency-Key

	splitter *entrySplitter // reads the body in place of the Decoder, unless it is nil
	decoder  *entryDecoder
}

func newEntryReader(body io.Reader) entryReader {
	limit := &io.LimitedReader{R: body, N: bodyBytesMax}
	return entryReader{Decoder: json.NewDecoder(limit), limit: limit, decoder: new(entryDecoder)}
}

// want reads the given tokens, and fails on any other. A nil token means the end of the body.
func (e *entryReader) want(tokens ...json.Token) error {
	for _, wanted := range tokens {
		got, err := e.Token()
		switch {
		// This is the expected end of the body. With an exhausted limit, io.EOF would only mean
		// that too much was read.
		case wanted == nil && err == io.EOF && e.limit.N > 0:
		case err != nil:
			return e.unreadable(err)
		case got != wanted || got == nil:
			return errBatchForm
		}
	}
	return nil
}

// next returns the JSON of the next entry, which is valid until the following call, or io.EOF after
// the last one.
func (e *entryReader) next() (text json.RawMessage, _ error) {
	// The faster splitter reads entries for as long as they are well-formed objects. Package json
	// then takes over, for the end of the list or for the error.
	if e.splitter != nil {
		if text = e.splitter.next(); text != nil {
			return text, nil
		}
		e.Decoder, e.splitter = e.splitter.handBack(), nil
	}
	if !e.More() {
		return nil, io.EOF
	}
	if err := e.Decode(&text); err != nil {
		return nil, e.unreadable(err)
	}
	return text, nil
}

// command returns the command of the entry that was just read.
func (e *entryReader) command(text json.RawMessage, place *place) (typed.Write, error) {
	e.limit.N = bodyBytesMax
	// The memory for parsing this entry is reserved first.
	if err := place.memory.body.Grow(place.memory.ctx, parsedFactor*len(text)); err != nil {
		return typed.Write{}, err
	}
	// The faster entryDecoder handles the usual valid entries.
	if body := e.decoder.decode(text); body != nil {
		if write, err := validWrite(body, e.keyed); err == nil {
			return write, nil
		}
	}
	// Every refusal comes from this path, because some messages quote the JSON as decodeEntry has
	// rewritten it.
	body, err := decodeEntry(text)
	if err != nil {
		return typed.Write{}, err
	}
	return validWrite(body, e.keyed)
}

// unreadable returns the problem for a failed read of the body. If the limit is used up, the cause
// is an entry that is too long.
func (e *entryReader) unreadable(err error) error {
	if e.limit.N > 0 {
		return unreadable(err)
	}
	return &problem{
		Status: http.StatusRequestEntityTooLarge,
		Title:  fmt.Sprintf("An entry is longer than %d bytes", bodyBytesMax),
	}
}
