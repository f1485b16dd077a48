package feed

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"

	"juno"
	"juno/internal/storage/lineage"
	"juno/internal/text/redact"
)

// Source is a gateway that the entries are read from.
type Source struct {
	URL    string // http://127.0.0.1:7180
	Token  string // empty: it wants none
	Client *http.Client
}

const (
	// silentMax is how long a gateway may say nothing: it writes an empty line every 15 seconds.
	silentMax = 50 * time.Second
	// lineBytesMax is above the longest entry as JSON, all of it escaped.
	lineBytesMax = 16 << 20
	// refusalBytesMax bounds what is read of an answer that is none.
	refusalBytesMax = 4096
)

// ErrOther: the ledger at the source is not the one that the cursor comes from.
var ErrOther = errors.New("this is not the log that the cursor comes from")

// permanentError is one that trying again does not mend.
type permanentError struct{ error }

// Unwrap is for errors.Is.
func (e permanentError) Unwrap() error { return e.error }

// reading is one answer of the gateway: the entries from one on.
type reading struct {
	ledger  string
	head    juno.Index // the newest entry when the answer began
	journal string     // the parameter journal, if the gateway knows it
	pending string     // likewise
	warning string     // the gateway's warning that its head may be stale, or empty
	writers lineage.Writers
	body    io.ReadCloser
	lines   *bufio.Reader
	alive   *time.Timer
	cancel  context.CancelFunc
}

// entry is one entry, and what the chain says of it.
type entry struct {
	Index    juno.Index `json:"index"`
	Hash     string     `json:"hash"`
	PrevHash string     `json:"prev_hash"`
	Limited  bool       `json:"limited"` // the token has a scope, and gets no hashes
	line     []byte     // with its line feed

	Type    string                `json:"type"`
	Command struct{ Kind string } `json:"command"`
	Journal []struct{}            `json:"journal"`
}

// open begins to read. The answer has no end: one that does not follow the log has a limit.
func (s *Source) open(ctx context.Context, at *cursor) (*reading, error) {
	ctx, cancel := context.WithCancel(ctx)
	r := &reading{cancel: cancel, alive: time.AfterFunc(silentMax, cancel)}
	path := fmt.Sprintf("/v1/entries?from=%d&follow=1", at.Next)
	if at.Journal != "" {
		path += "&journal=" + at.Journal
	}
	if at.Pending != "" {
		path += "&pending=" + at.Pending
	}
	answer, err := s.get(ctx, path)
	if err != nil {
		r.close()
		return nil, err
	}
	r.body, r.ledger = answer.Body, answer.Header.Get("Juno-Ledger")
	if answer.StatusCode != http.StatusOK {
		defer r.close()
		err := refusal("read the log", s.URL, answer)
		if !transient(answer) {
			err = permanentError{err}
		}
		return nil, err
	}
	head, _, _ := strings.Cut(answer.Header.Get("Juno-Head"), "/")
	number, err := strconv.ParseUint(head, 10, 64)
	if err != nil {
		r.close()
		return nil, permanentError{fmt.Errorf("%s is no gateway of Juno: Juno-Head is %.40q, want "+
			"INDEX/HASH", redact.URL(s.URL), answer.Header.Get("Juno-Head"))}
	}
	r.head, r.journal = juno.Index(number), answer.Header.Get("Juno-Journal")
	r.warning = juno.Clean(answer.Header.Get("Juno-Warning"))
	r.pending = answer.Header.Get("Juno-Pending")
	r.writers = lineage.Parse(answer.Header.Get(lineage.Header))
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
	answer, err := s.Client.Do(request)
	if err != nil {
		return nil, redact.Error(err)
	}
	return answer, nil
}

// transient reports whether a request failed and may succeed later.
func transient(answer *http.Response) bool {
	return answer.StatusCode >= 500 || answer.StatusCode == http.StatusTooManyRequests
}

func (r *reading) close() {
	r.alive.Stop()
	r.cancel()
	if r.body != nil {
		_ = r.body.Close()
	}
}

// next returns the next entry, or io.EOF.
func (r *reading) next() (*entry, error) {
	for {
		line, err := r.line()
		r.alive.Reset(silentMax)
		if err != nil {
			return nil, err
		}
		if len(line) == 1 {
			continue // it only says that it is alive
		}
		e := &entry{line: line}
		if err := json.Unmarshal(line, e); err != nil || e.Index == 0 ||
			e.Hash == "" && !e.Limited {
			return nil, permanentError{fmt.Errorf("this is no entry: %.100q (%w)", line, err)}
		}
		return e, nil
	}
}

func (r *reading) line() ([]byte, error) {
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

// waiting reports whether there is another entry that need not be waited for.
func (r *reading) waiting() bool {
	there, _ := r.lines.Peek(r.lines.Buffered())
	return bytes.IndexByte(bytes.TrimLeft(there, "\n"), '\n') > 0
}

// refusal describes an unsuccessful response from address, whose secrets the response may quote.
func refusal(what, address string, answer *http.Response) error {
	text, _ := io.ReadAll(io.LimitReader(answer.Body, refusalBytesMax))
	says := redact.Text(strings.TrimSpace(string(text)), address)
	if to, err := answer.Location(); err == nil {
		// The body of a redirect usually repeats its target.
		says = "it points to " + redact.URL(to.String()) + ", which is not followed"
	}
	return &laterError{
		fmt.Errorf("%s: %s: %.300s", what, answer.Status, juno.Clean(says)),
		retryAfter(answer.Header),
	}
}
