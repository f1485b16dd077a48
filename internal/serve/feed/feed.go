package feed

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"juno"
	"juno/internal/directory/lineage"
	"juno/internal/sys/vfs"
	"juno/internal/text/redact"
)

// Options configure a feed. Source, To and Cursor are required.
type Options struct {
	Source Source
	To     Sink
	// Cursor is the file that stores the position of the feed. It advances only past confirmed
	// entries, so two feeds that share a file repeat entries, and skip none.
	Cursor string
	// From is where to begin if there is no such file yet; 0: the first entry.
	From juno.Index
	// EntriesMax is how many entries a message has at most. Default: 100.
	EntriesMax int
	// Balances adds to each line the balances that its entry has left.
	Balances bool
	// Once ends the feed when it has delivered all entries that existed at its start.
	Once bool
	// Warn receives warnings, such as the first, second, fourth and eighth failure of an operation
	// that the feed retries. It may be nil.
	Warn func(string)
	// PauseMin and PauseMax are the first and the longest pause before a retry.
	// Jitter shortens each pause by up to half. Defaults: 100 ms and a minute. A server's
	// Retry-After is honoured up to PauseMax if that is set, and otherwise up to an hour.
	PauseMin, PauseMax time.Duration
}

// Sink is a receiver of entries, such as a webhook.
type Sink interface {
	// Send returns nil once the receiver has confirmed the message. The message still belongs to
	// the caller, who may send it again.
	Send(ctx context.Context, m *Message) error
	// Close ends the connection. A message that was sent and not confirmed may have arrived.
	Close() error
}

// Message is a range of consecutive entries.
type Message struct {
	Ledger      string // its id
	First, Last juno.Index
	Lines       []byte // one line of JSON for each entry

	// writers says which copy of the ledger has written which entries; see ID.
	writers lineage.Writers
}

// ID identifies the message, also when it is sent again. A standby that takes over a ledger may
// write other entries at indexes that were used before. So if such a copy wrote the message's last
// entry, the id also names that copy.
func (m *Message) ID() string {
	id := fmt.Sprintf("%s-%d-%d", m.Ledger, m.First, m.Last)
	if w, ok := m.writers.Of(m.Last); ok {
		id += fmt.Sprintf("-%016x", w.ID)
	}
	return id
}

const (
	entriesMaxDefault = 100
	// messageBytesMax limits a message, unless a single entry is longer. By default, NATS accepts
	// no message above 1 MiB.
	messageBytesMax = 256 << 10
)

// feed is the state of a running feed.
type feed struct {
	Options
	fsys   vfs.FS
	at     *cursor
	stream *stream    // nil if the next read has to connect first
	ahead  *entry     // an entry that was read, and is in no message yet
	head   juno.Index // the newest entry when the feed began
	// headStale is true if the gateway has warned that there may be entries after head, while
	// entries up to head were still to be delivered.
	headStale bool
	// others are the gateways to try after Source, in order.
	others []Source
}

// Run delivers entries until ctx ends, which is no error, or until a failure is permanent. With
// Options.Once it also ends when it has delivered the entries.
func Run(ctx context.Context, o Options) error { return RunWithSources(ctx, o, nil) }

// RunWithSources is Run with further gateways of the same ledger, which are tried in turn when one
// fails.
func RunWithSources(ctx context.Context, o Options, others []Source) error {
	if o.EntriesMax <= 0 {
		o.EntriesMax = entriesMaxDefault
	}
	if o.Warn == nil {
		o.Warn = func(string) {}
	}
	f := &feed{Options: o, fsys: vfs.OS{}, others: slices.Clone(others)}
	var err error
	if f.at, err = readCursor(f.fsys, o.Cursor, o.From); err != nil {
		return err
	}
	defer f.disconnect()
	for {
		err := f.step(ctx)
		switch {
		case errors.Is(err, errDelivered):
			return nil
		case ctx.Err() != nil:
			return nil
		case err != nil:
			return err
		}
	}
}

// errDelivered ends a feed with Options.Once that has delivered all its entries.
var errDelivered = errors.New("everything is delivered")

// step reads and delivers one message.
func (f *feed) step(ctx context.Context) error {
	var m *Message
	var hash string
	err := f.try(ctx, "read", func() (err error) {
		m, hash, err = f.gather(ctx)
		return f.failOver(err)
	})
	if err != nil {
		return err
	}
	// Store the range before sending, so that after a crash the same message is sent again.
	f.at.Ledger, f.at.Until = m.Ledger, m.Last+1
	if err := f.at.write(f.fsys, f.Cursor); err != nil {
		return err
	}
	err = f.try(ctx, "send", func() error { return f.To.Send(ctx, m) })
	if err != nil {
		return err
	}
	f.at.Next, f.at.Until, f.at.Hash = m.Last+1, 0, hash
	return f.at.write(f.fsys, f.Cursor)
}

// failOver moves to the next gateway after a read that failed and will be tried again. It returns
// the error, with the addresses if there are several. The cursor and the hash chain are the same at
// every gateway, so no entry is skipped.
func (f *feed) failOver(err error) error {
	if err == nil || len(f.others) == 0 || isFinal(err) {
		return err
	}
	failed := f.Source
	f.Source, f.others = f.others[0], append(f.others[1:], failed)
	return fmt.Errorf("%s: %w; trying %s", redact.URL(failed.URL), err, redact.URL(f.Source.URL))
}

// disconnect closes the stream, so that the next read begins at the cursor.
func (f *feed) disconnect() {
	if f.stream != nil {
		f.stream.close()
	}
	f.stream, f.ahead = nil, nil
}

// gather reads the next message, and also returns the chain hash of its last entry. It waits for
// the first entry, and adds only the further entries that have already arrived. For a message that
// is sent again, it waits for all its entries.
func (f *feed) gather(ctx context.Context) (m *Message, hash string, err error) {
	defer func() {
		if err != nil {
			f.disconnect()
		}
	}()
	if err := f.connect(ctx); err != nil {
		return nil, "", err
	}
	if f.at.Ledger != "" && f.stream.ledger != f.at.Ledger {
		if err := f.carryOver(); err != nil {
			return nil, "", err
		}
	}
	// A message that is sent again keeps its form, so the option takes effect only after that.
	if f.at.Until == 0 && f.at.Balances != f.Balances {
		f.at.Balances = f.Balances
		f.disconnect()
		return f.gather(ctx)
	}
	if f.deliveredAll() {
		return nil, "", errDelivered
	}
	m, hash = &Message{Ledger: f.stream.ledger, First: f.at.Next, Last: f.at.Next - 1}, f.at.Hash
	m.writers = f.stream.writers
	for f.more(m) {
		e := f.ahead
		if f.ahead = nil; e == nil {
			if e, err = f.stream.next(); err != nil {
				return f.ended(m, hash, err)
			}
		}
		// Check the index and the hash chain. The hash is unknown for a new cursor, and a token
		// with a scope gets none.
		if e.Index != m.Last+1 || hash != "" && !e.Limited && e.PrevHash != hash {
			return nil, "", permanentError{fmt.Errorf("%w: entry %d follows %.16s, want entry %d "+
				"behind %.16s; after a restore, begin a new cursor with --from and the entry "+
				"after the restored one", ErrOther, e.Index, e.PrevHash, m.Last+1, hash)}
		}
		// The size limit does not apply to the first entry, or to a message that is sent again.
		if len(m.Lines) > 0 && f.at.Until == 0 && len(m.Lines)+len(e.line) > messageBytesMax {
			f.ahead = e
			break
		}
		m.Lines, m.Last, hash = append(m.Lines, e.line...), e.Index, e.Hash
	}
	return m, hash, nil
}

// connect opens a stream from the gateway, unless one is open.
func (f *feed) connect(ctx context.Context) (err error) {
	// A feed with Options.Once must not end at a stale head. So it connects again and asks for the
	// next entry, which a node that has lost its cluster refuses.
	if f.headStale && f.deliveredAll() {
		f.disconnect()
		f.head, f.headStale = 0, false
	}
	if f.stream != nil {
		return nil
	}
	if f.stream, err = f.Source.open(ctx, f.at); err != nil {
		return err
	}
	// The head is kept when the feed reconnects, unless it is 0 or was reset above.
	if f.head != 0 {
		return nil
	}
	// A gateway warns if its node may be behind. A feed with Options.Once then delivers the entries
	// up to this head, and connects again to see whether there are more.
	f.head = f.stream.head
	f.headStale = f.stream.warning != "" && f.at.Next <= f.head
	// The gateway has accepted the wait for the next entry in spite of its warning, as a standby
	// does. The feed ends here, so its user has to know.
	if f.stream.warning != "" && f.deliveredAll() {
		f.Warn(f.stream.warning)
	}
	return nil
}

// deliveredAll reports whether a feed that runs once has passed its head.
func (f *feed) deliveredAll() bool { return f.Once && f.at.Until == 0 && f.at.Next > f.head }

// carryOver moves the cursor to the source's ledger, if that ledger's next entry follows the
// cursor's hash. This happens after a recovery: a recovered ledger has another id, but the same
// hash chain up to the entry at which it was recovered.
func (f *feed) carryOver() (err error) {
	ledger := juno.Clean(f.stream.ledger)
	if f.at.Hash != "" && f.stream.head >= f.at.Next {
		if f.ahead, err = f.stream.next(); err != nil {
			return err
		}
	}
	if e := f.ahead; e == nil || e.Index != f.at.Next || e.PrevHash != f.at.Hash {
		return permanentError{fmt.Errorf("%w: %s is of ledger %s, want %s or a ledger that "+
			"continues its entry %d", ErrOther, redact.URL(f.Source.URL), ledger, f.at.Ledger,
			f.at.Next-1)}
	}
	f.Warn(fmt.Sprintf("ledger %s continues ledger %s: the feed goes on with entry %d", ledger,
		f.at.Ledger, f.at.Next))
	if f.at.Until > 0 {
		f.Warn(fmt.Sprintf("entries %d to %d of ledger %s were sent and not confirmed: the "+
			"recovery may have replaced them", f.at.Next, f.at.Until-1, f.at.Ledger))
	}
	f.at.Ledger, f.at.Until = f.stream.ledger, 0
	return nil
}

// more reports whether another entry belongs to a message. A message that is sent again must have
// the same entries as before.
func (f *feed) more(m *Message) bool {
	if f.at.Until > 0 {
		return m.Last+1 < f.at.Until
	}
	return m.Last < m.First ||
		int(m.Last-m.First)+1 < f.EntriesMax && (f.ahead != nil || f.stream.waiting())
}

// ended returns the result of gather when reading the stream has returned err. After a regular end,
// the entries that were read are delivered, unless they are only a part of a message that must be
// sent again.
func (f *feed) ended(m *Message, hash string, err error) (*Message, string, error) {
	if errors.Is(err, io.ErrUnexpectedEOF) {
		return nil, "", fmt.Errorf("the gateway has broken off its answer: %w", err)
	}
	if err != io.EOF {
		return nil, "", err
	}
	f.disconnect()
	if m.Last >= m.First && f.at.Until == 0 {
		return m, hash, nil
	}
	return nil, "", errors.New("the gateway has ended its answer")
}
