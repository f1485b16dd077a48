package feed

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"juno"
	"juno/internal/sys/vfs"
)

// patience bounds what these tests wait for.
const patience = time.Minute

// entriesDefault is how many entries an answer has that does not follow the log. Those of a real
// gateway have 1000.
const entriesDefault = 50

// books is a log behind a gateway. cmd/juno has a test with real ones.
type books struct {
	t       *testing.T
	gateway *httptest.Server
	cursor  string

	mu     sync.Mutex
	hashes []string // hashes[i] is that of entry i
	grown  chan struct{}
	ledger string
}

func newBooks(t *testing.T) *books {
	t.Helper()
	b := &books{
		t: t, cursor: filepath.Join(t.TempDir(), "cursor"), hashes: []string{"genesis"},
		grown: make(chan struct{}), ledger: "aaaa",
	}
	b.gateway = httptest.NewServer(b)
	t.Cleanup(func() { b.gateway.CloseClientConnections(); b.gateway.Close() })
	return b
}

// grow appends entries.
func (b *books) grow(n int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for range n {
		before := b.hashes[len(b.hashes)-1]
		b.hashes = append(b.hashes, fmt.Sprintf("%x", sha256.Sum256([]byte(before))))
	}
	close(b.grown)
	b.grown = make(chan struct{})
}

// ServeHTTP is GET /v1/entries.
func (b *books) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	b.mu.Lock()
	head := len(b.hashes) - 1
	w.Header().Set("Juno-Ledger", b.ledger)
	b.mu.Unlock()
	w.Header().Set("Juno-Head", fmt.Sprintf("%d/abcd", head))
	from, err := strconv.Atoi(r.URL.Query().Get("from"))
	if err != nil || r.URL.Path != "/v1/entries" {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	journal := ""
	if r.URL.Query().Get("journal") == "all" {
		journal = `,"journal":[]`
	}
	if r.URL.Query().Get("pending") == "all" {
		journal += `,"pending_changes":[]`
	}
	if r.URL.Query().Get("balances") == "1" {
		journal += `,"balances":[]`
	}
	follow := r.URL.Query().Get("follow") != ""
	for end := from + entriesDefault; ; {
		b.mu.Lock()
		hashes, grown := b.hashes, b.grown
		b.mu.Unlock()
		for ; from < len(hashes) && (follow || from < end); from++ {
			fmt.Fprintf(w, `{"index":%d,"hash":%q,"prev_hash":%q%s}`+"\n", from, hashes[from],
				hashes[from-1], journal)
		}
		if !follow {
			return
		}
		fmt.Fprintln(w) // it is alive
		_ = http.NewResponseController(w).Flush()
		select {
		case <-grown:
		case <-r.Context().Done():
			return
		}
	}
}

// options are those of a feed that is quick to try again.
func (b *books) options(to Sink) Options {
	return Options{
		Source: Source{URL: b.gateway.URL, Client: b.gateway.Client()}, To: to, Cursor: b.cursor,
		EntriesMax: 7, Once: true, PauseMin: time.Millisecond, PauseMax: 4 * time.Millisecond,
		Warn: func(text string) { b.t.Log(text) },
	}
}

// run delivers everything that there is.
func (b *books) run(to Sink) {
	b.t.Helper()
	ctx, cancel := context.WithTimeout(b.t.Context(), patience)
	defer cancel()
	if err := Run(ctx, b.options(to)); err != nil || ctx.Err() != nil {
		b.t.Fatalf("feed: %v, %v", err, ctx.Err())
	}
}

// kept is what a receiver has: messages by their id, and the newest entry.
type kept struct {
	mu     sync.Mutex
	ids    map[string]string
	newest juno.Index
	again  int             // messages that came more than once
	took   chan juno.Index // is told of every message that came; may be nil
}

// take takes a message in. It wants the entries in order, and without a gap.
func (k *kept) take(id string, lines []byte) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.ids == nil {
		k.ids = make(map[string]string)
	}
	if before, known := k.ids[id]; known {
		k.again++
		if before != string(lines) {
			return fmt.Errorf("message %s has come with other bytes", id)
		}
		return nil
	}
	k.ids[id] = string(lines)
	for line := range bytes.Lines(lines) {
		var e struct{ Index juno.Index }
		if err := json.Unmarshal(line, &e); err != nil {
			return err
		}
		if e.Index != k.newest+1 {
			return fmt.Errorf("entry %d came behind %d", e.Index, k.newest)
		}
		k.newest = e.Index
	}
	if k.took != nil {
		k.took <- k.newest
	}
	return nil
}

// hook is a webhook that behaves badly in turn.
type hook struct {
	kept
	t     *testing.T
	turn  atomic.Int32                                   // of messages
	moods []func(w http.ResponseWriter, r *http.Request) // before it takes a message
	stuck chan struct{}
}

func (h *hook) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if turn := int(h.turn.Add(1)); turn <= len(h.moods) {
		h.moods[turn-1](w, r)
		return
	}
	lines, err := io.ReadAll(r.Body)
	if err == nil {
		err = h.take(r.Header.Get("Webhook-Id"), lines)
	}
	if err != nil {
		h.t.Error(err)
	}
	w.WriteHeader(http.StatusNoContent)
}

func (h *hook) open() (*Webhook, *httptest.Server) {
	h.stuck = make(chan struct{})
	s := httptest.NewServer(h)
	h.t.Cleanup(func() { close(h.stuck); s.Close() })
	return &Webhook{URL: s.URL, Timeout: patience, Client: s.Client()}, s
}

// TestWebhook: one that fails and lies gets every entry in the end, in order.
func TestWebhook(t *testing.T) {
	b := newBooks(t)
	b.grow(50)
	elsewhere := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		t.Error("a message went elsewhere")
	}))
	defer elsewhere.Close()
	h := &hook{t: t}
	h.moods = []func(http.ResponseWriter, *http.Request){
		func(w http.ResponseWriter, _ *http.Request) {
			w.WriteHeader(http.StatusInternalServerError)
		},
		func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Retry-After", "999999999999999999")
			w.WriteHeader(http.StatusTooManyRequests)
		},
		func(w http.ResponseWriter, r *http.Request) { // it asks to send everything to a stranger
			http.Redirect(w, r, elsewhere.URL, http.StatusTemporaryRedirect)
		},
		func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }, // it hangs up
		func(w http.ResponseWriter, r *http.Request) { // it keeps the message, and says it does not
			lines, err := io.ReadAll(r.Body)
			if err == nil {
				err = h.take(r.Header.Get("Webhook-Id"), lines)
			}
			if err != nil {
				t.Error(err)
			}
			w.WriteHeader(http.StatusBadGateway)
		},
	}
	to, _ := h.open()
	b.run(to)
	if h.newest != 50 || h.again != 1 {
		t.Errorf("up to %d, want 50; %d came again, want 1", h.newest, h.again)
	}
	b.grow(3)
	b.run(to)
	b.run(to)
	if h.newest != 53 || h.again != 1 {
		t.Errorf("up to %d, want 53; %d came again, want 1", h.newest, h.again)
	}
}

// TestSilentWebhook: one that does not answer is asked again.
func TestSilentWebhook(t *testing.T) {
	b := newBooks(t)
	b.grow(50)
	h := &hook{t: t}
	h.moods = []func(http.ResponseWriter, *http.Request){
		func(_ http.ResponseWriter, r *http.Request) {
			select {
			case <-h.stuck:
			case <-r.Context().Done():
			}
		},
	}
	to, _ := h.open()
	to.Timeout = 200 * time.Millisecond // a busy machine may need longer, and tries again
	b.run(to)
	if h.newest != 50 {
		t.Errorf("up to %d, want 50", h.newest)
	}
}

// unread is a connection whose other end confirms before it has read.
type unread struct{}

func (unread) RoundTrip(*http.Request) (*http.Response, error) {
	return &http.Response{
		StatusCode: http.StatusOK, Body: http.NoBody, Header: http.Header{},
	}, nil
}

func TestUnreadIsNotConfirmed(t *testing.T) {
	to := &Webhook{URL: "http://hook", Client: &http.Client{Transport: unread{}}}
	if err := to.Send(t.Context(), &Message{Lines: []byte("{}\n")}); err == nil {
		t.Error("it was confirmed")
	}
}

func TestSignature(t *testing.T) {
	h := http.Header{}
	w := &Webhook{Secret: []byte("secret")}
	m := &Message{Ledger: "ab", First: 3, Last: 9, Lines: []byte("{}\n")}
	if err := w.sign(h, m.ID(), m.Lines, time.Unix(1_700_000_000, 0)); err != nil {
		t.Fatal(err)
	}
	if got, want := h.Get("Webhook-Id"), "ab-3-9"; got != want {
		t.Errorf("id %s, want %s", got, want)
	}
	// printf 'ab-3-9.1700000000.{}\n' | openssl dgst -sha256 -hmac secret -binary | base64
	want := "v1,0EUoFFCYzdVmjFW4ghyDrfpVKm0fwZ2QwpsxSyu9BMU="
	if got := h.Get("Webhook-Signature"); got != want {
		t.Errorf("signature %s, want %s", got, want)
	}
}

// crash is a sink that loses the confirmation, and the process with it.
type crash struct {
	Sink
	stop context.CancelFunc
	left int
}

func (c *crash) Send(ctx context.Context, m *Message) error {
	if err := c.Sink.Send(ctx, m); err != nil {
		return err
	}
	if c.left--; c.left < 0 {
		c.stop()
		return errors.New("nobody heard of that")
	}
	return nil
}

// TestCrash ends a feed between sending and remembering: the next one sends the same message again,
// though there are more entries by now.
func TestCrash(t *testing.T) {
	b := newBooks(t)
	h := &hook{t: t}
	to, _ := h.open()
	for i := range 5 {
		b.grow(4 + i)
		ctx, stop := context.WithCancel(t.Context())
		if err := Run(ctx, b.options(&crash{to, stop, i % 2})); err != nil {
			t.Fatal(err)
		}
		stop()
	}
	b.run(to)
	if h.newest != 30 || h.again == 0 {
		t.Errorf("up to %d, want 30; %d came again", h.newest, h.again)
	}
}

// TestOnceLong: a log is longer than one answer of a gateway, and grows meanwhile. A feed that runs
// once ends with what was there when it began.
func TestOnceLong(t *testing.T) {
	const entries = 2*entriesDefault + 34
	b := newBooks(t)
	b.grow(entries)
	h := &hook{t: t}
	to, _ := h.open()
	for range 2 { // the second time there is nothing to do
		b.run(to)
		if h.newest != entries {
			t.Fatalf("up to %d, want %d", h.newest, entries)
		}
	}
	b.run(&growing{to, b})
	b.grow(1)
	b.run(&growing{to, b})
	if h.newest < entries+1 || h.newest > entries+20 {
		t.Errorf("up to %d, want about %d", h.newest, entries+1)
	}
}

// growing is a receiver in a ledger that has another entry for each message.
type growing struct {
	Sink
	b *books
}

func (g *growing) Send(ctx context.Context, m *Message) error {
	g.b.grow(1)
	return g.Sink.Send(ctx, m)
}

// TestFollow: what is new is delivered while the feed runs, and a gateway may go away meanwhile.
func TestFollow(t *testing.T) {
	b := newBooks(t)
	h := &hook{t: t}
	h.took = make(chan juno.Index, 100)
	to, _ := h.open()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	o := b.options(to)
	o.Once = false
	ended := make(chan error, 1)
	go func() { ended <- Run(ctx, o) }()
	for i := range 10 {
		b.grow(3)
		for upto := juno.Index(0); upto < juno.Index(3*i+3); {
			select {
			case upto = <-h.took:
			case <-ctx.Done():
				t.Fatalf("up to %d after %d", upto, 3*i+3)
			}
		}
		if i == 5 {
			b.gateway.CloseClientConnections()
		}
	}
	cancel()
	if err := <-ended; err != nil {
		t.Error(err)
	}
}

// TestOtherLog: a cursor of another ledger, or of another history, is not gone on with.
func TestOtherLog(t *testing.T) {
	b := newBooks(t)
	b.grow(5)
	h := &hook{t: t}
	to, _ := h.open()
	b.run(to)
	b.hashes = []string{"another genesis"}
	b.grow(5)
	b.grow(2)
	if err := Run(t.Context(), b.options(to)); !errors.Is(err, ErrOther) {
		t.Errorf("another history: %v", err)
	}
	text, err := os.ReadFile(b.cursor)
	if err != nil {
		t.Fatal(err)
	}
	text = bytes.Replace(text, []byte(`"ledger":"`), []byte(`"ledger":"00`), 1)
	if err := os.WriteFile(b.cursor, text, 0o600); err != nil {
		t.Fatal(err)
	}
	if err := Run(t.Context(), b.options(to)); !errors.Is(err, ErrOther) {
		t.Errorf("another ledger: %v", err)
	}
	for _, text := range []string{
		"", "{}", `{"ledger":"a","next":0}`, `{"ledger":"a","next":4,"until":3}`,
	} {
		if err := os.WriteFile(b.cursor, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		if err := Run(t.Context(), b.options(to)); err == nil {
			t.Errorf("cursor %q was taken", text)
		}
	}
}

// A cursor goes on in a recovered ledger only if that has kept the cursor's entry.
func TestRecoveredLedger(t *testing.T) {
	for _, c := range []struct {
		head, after int // of the recovery, and the entries after it
		want        error
	}{{5, 1, nil}, {7, 3, nil}, {4, 1, ErrOther}, {4, 9, ErrOther}, {1, 1, ErrOther}} {
		b := newBooks(t)
		b.grow(5)
		h := &hook{t: t}
		to, _ := h.open()
		b.run(to)
		b.grow(2)
		b.mu.Lock()
		b.ledger, b.hashes = "bbbb", append(b.hashes[:c.head+1:c.head+1], "recovery")
		b.mu.Unlock()
		b.grow(c.after - 1)
		got := &received{}
		if err := Run(t.Context(), b.options(got)); !errors.Is(err, c.want) {
			t.Errorf("recovery after entry %d: %v, want %v", c.head, err, c.want)
		}
		want := cursor{Ledger: "aaaa", Next: 6}
		if c.want == nil {
			want = cursor{Ledger: "bbbb", Next: juno.Index(c.head + c.after + 1)}
		}
		at, err := readCursor(vfs.OS{}, b.cursor, 0)
		if err != nil || at.Ledger != want.Ledger || at.Next != want.Next {
			t.Errorf("recovery after entry %d: cursor %+v, %v, want %+v", c.head, at, err, want)
		}
	}
}

func TestOpen(t *testing.T) {
	for _, address := range []string{
		"", "ftp://a", "nats://127.0.0.1", "nats://127.0.0.1/a.>", "%",
	} {
		if s, err := Open(address, Access{}, nil); err == nil {
			t.Errorf("%q is %T", address, s)
		}
	}
}
