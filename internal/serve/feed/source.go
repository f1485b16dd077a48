package feed

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"

	"juno"
	"juno/internal/directory/lineage"
	"juno/internal/text/redact"
)

// Source is a gateway that the entries are read from.
type Source struct {
	URL    string // http://127.0.0.1:7180
	Token  string // empty if the gateway requires none
	Client *http.Client
}

const (
	// lineBytesMax is above the longest entry as JSON, all of it escaped.
	lineBytesMax = 16 << 20
	// refusalBytesMax limits how much of the body of an error response is read.
	refusalBytesMax = 4096
)

// ErrOther means that the cursor comes from another ledger, or another history, than the source
// serves.
var ErrOther = errors.New("this is not the log that the cursor comes from")

// permanentError is an error that a retry cannot fix.
type permanentError struct{ error }

// Unwrap is for errors.Is.
func (e permanentError) Unwrap() error { return e.error }

// stream is an open response of the gateway, which has the entries from some index on.
type stream struct {
	ledger  string
	head    juno.Index // the newest entry when the response began
	warning string     // the gateway's warning that its head may be stale, or empty
	// writers says which copy of the ledger has written which entries; see Message.ID.
	writers lineage.Writers
	body    io.ReadCloser
	lines   *bufio.Reader
	source  *Source
	ctx     context.Context // of the request
	cancel  context.CancelCauseFunc
}

// entry is one line of the stream, with the fields that the feed checks.
type entry struct {
	Index    juno.Index `json:"index"`
	Hash     string     `json:"hash"`
	PrevHash string     `json:"prev_hash"`
	Limited  bool       `json:"limited"` // the token has a scope, and gets no hashes
	line     []byte     // with its line feed
}

// open requests the entries from the cursor on. It always follows the log, even for Options.Once,
// because the gateway limits the number of entries in any other request.
func (s *Source) open(ctx context.Context, at *cursor) (*stream, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	r := &stream{source: s, ctx: ctx, cancel: cancel}
	defer r.watchSilence()()
	path := fmt.Sprintf("/v1/entries?from=%d&follow=1", at.Next)
	if at.Journal != "" {
		path += "&journal=" + at.Journal
	}
	if at.Pending != "" {
		path += "&pending=" + at.Pending
	}
	if at.Balances {
		path += "&balances=1"
	}
	response, err := s.get(ctx, path)
	if err != nil {
		defer r.close()
		return nil, cmp.Or(context.Cause(ctx), err)
	}
	r.body, r.ledger = response.Body, response.Header.Get("Juno-Ledger")
	if response.StatusCode != http.StatusOK {
		defer r.close()
		err := refusal("read the log", s.URL, response)
		if !transient(response) {
			err = permanentError{err}
		}
		return nil, err
	}
	head, _, _ := strings.Cut(response.Header.Get("Juno-Head"), "/")
	number, err := strconv.ParseUint(head, 10, 64)
	if err != nil {
		r.close()
		return nil, permanentError{fmt.Errorf("%s is no gateway of Juno: Juno-Head is %.40q, want "+
			"INDEX/HASH", redact.URL(s.URL), response.Header.Get("Juno-Head"))}
	}
	r.head = juno.Index(number)
	r.warning = juno.Clean(response.Header.Get("Juno-Warning"))
	r.writers = lineage.Parse(response.Header.Get(lineage.Header))
	r.lines = bufio.NewReaderSize(r.body, 256<<10)
	return r, nil
}

// get asks the gateway for lines of JSON.
func (s *Source) get(ctx context.Context, path string) (*http.Response, error) {
	url := strings.TrimSuffix(s.URL, "/") + path
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return nil, permanentError{redact.Error(err)}
	}
	request.Header.Set("Accept", "application/x-ndjson")
	if s.Token != "" {
		request.Header.Set("Authorization", "Bearer "+s.Token)
	}
	response, err := s.Client.Do(request)
	if err != nil {
		return nil, redact.Error(err)
	}
	return response, nil
}

// transient reports whether a request failed and may succeed later.
func transient(response *http.Response) bool {
	return response.StatusCode >= 500 || response.StatusCode == http.StatusTooManyRequests
}

func (r *stream) close() {
	r.cancel(nil)
	if r.body != nil {
		_ = r.body.Close()
	}
}

// next returns the next entry, or io.EOF.
func (r *stream) next() (*entry, error) {
	for {
		line, err := r.line()
		if err != nil {
			return nil, cmp.Or(context.Cause(r.ctx), err)
		}
		if len(line) == 1 {
			continue // An empty line only shows that the gateway is alive.
		}
		e := &entry{line: line}
		if err := json.Unmarshal(line, e); err != nil || e.Index == 0 ||
			e.Hash == "" && !e.Limited {
			return nil, permanentError{fmt.Errorf("this is no entry: %.100q (%w)", line, err)}
		}
		return e, nil
	}
}

// line returns the next line with its line feed. It watches for a hanging gateway only if it may
// have to wait.
func (r *stream) line() ([]byte, error) {
	if !r.waiting() {
		defer r.watchSilence()()
	}
	var line []byte
	for {
		part, err := r.lines.ReadSlice('\n')
		line = append(line, part...)
		switch {
		case err == nil:
			return line, nil
		case len(line) > lineBytesMax:
			return nil, permanentError{fmt.Errorf("a line of more than %d bytes", lineBytesMax)}
		case errors.Is(err, io.EOF) && len(line) > 0:
			return nil, io.ErrUnexpectedEOF
		case !errors.Is(err, bufio.ErrBufferFull):
			return nil, err
		}
	}
}

// waiting reports whether another entry has already arrived.
func (r *stream) waiting() bool {
	there, _ := r.lines.Peek(r.lines.Buffered())
	return bytes.IndexByte(bytes.TrimLeft(there, "\n"), '\n') > 0
}

// refusal describes an unsuccessful response from address, whose secrets the response may quote.
func refusal(what, address string, response *http.Response) error {
	text, _ := io.ReadAll(io.LimitReader(response.Body, refusalBytesMax))
	says := redact.Text(strings.TrimSpace(string(text)), address)
	if to, err := response.Location(); err == nil {
		// The body of a redirect usually repeats its target.
		says = "it points to " + redact.URL(to.String()) + ", which is not followed"
	}
	return &retryAfterError{
		fmt.Errorf("%s: %s: %.300s", what, response.Status, juno.Clean(says)),
		retryAfter(response.Header),
	}
}
