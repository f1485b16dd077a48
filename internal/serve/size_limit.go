package serve

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"juno"
	"juno/internal/access/budget"
	"juno/internal/access/scope"
	"juno/internal/command/journal"
	"juno/internal/command/replay"
	"juno/internal/query"
	"juno/internal/serve/backend"
	"juno/internal/write/submit"
)

const (
	// measureEvery is how long a book trusts the last measurement of its files.
	measureEvery = time.Second
	// A retry under a reference is an entry of the log too. So that retries cannot fill the disk, a
	// full book takes retryBurstBytes of them, and then retryBytesPerSecond. Each command counts as
	// its text and retryEntryBytes.
	retryBurstBytes, retryBytesPerSecond, retryEntryBytes = 64 << 20, 4 << 10, 256
	// atomicTriedMax is how many commands of an atomic batch are searched for a repeated one.
	atomicTriedMax = 1000
)

// duplicateCodes refuse a command because an earlier one has used its reference, id, key or name.
var duplicateCodes = []juno.Code{
	juno.CodeReference, juno.CodeID, juno.CodeExists, journal.CodeKeyReused,
}

// sizeLimit enforces the setting size_bytes_max on the writes of a book's ports. The entries that
// the ledger appends itself, for example at deadlines, do not pass through it. The zero value has
// no limit.
type sizeLimit struct {
	// disk measures the book's files. It is nil if the ledger is remote.
	disk backend.Disk

	mu sync.Mutex
	// bytesMax is the limit in force, in bytes, or 0 for none. written is the setting as it was
	// last read. The two differ only if a test has set bytesMax.
	bytesMax, written int64

	// measured is the time of the last measurement, and full says that it exceeded the limit.
	measured time.Time
	full     bool
	// retriesUntil is the state of the rate limit for retries. It is the time by which the retries
	// that were admitted so far would have been sent at retryBytesPerSecond.
	retriesUntil time.Time
}

// readSetting takes the limit from the book's settings as they are now. While the file is invalid,
// the last limit stays.
func (s *sizeLimit) readSetting() {
	now, err := s.disk.Directory().Settings(os.LookupEnv)
	if err == nil && now.SizeBytesMax != s.written {
		s.bytesMax, s.written = now.SizeBytesMax, now.SizeBytesMax
	}
}

// freeBytes returns how much the book may still grow, or -1 if it has no limit.
func (s *sizeLimit) freeBytes() int64 {
	s.mu.Lock()
	s.readSetting()
	bytesMax := s.bytesMax
	s.mu.Unlock()
	if bytesMax == 0 {
		return -1
	}
	bytes, _ := backend.IsFull(s.disk, bytesMax)
	return max(bytesMax-bytes, 0)
}

// checkSize refuses a write if the book is full, unless the write is a retry. A retry passes if the
// log has its request numbers, or if it repeats an earlier write and admitRetry lets it pass. The
// sender of a retry must be able to learn that the first attempt has paid.
func (b *book) checkSize(ctx context.Context, sent submission) error {
	bytesMax, full := b.isFull()
	if !full {
		return nil
	}
	if err := sent.unpack(); err != nil {
		return err
	}
	// The queries below run without the limits of the caller's token. Their rows do not reach the
	// caller, who gets only the outcome of the write or the refusal.
	ctx = scope.Lift(ctx)
	if b.isLogged(ctx, &sent) {
		return nil // the ledger answers it without a new entry
	}
	repeats, err := b.repeats(ctx, &sent)
	if err != nil || repeats && b.size.admitRetry(sent.texts, time.Now()) {
		return err
	}
	b.budget.Refusals[budget.Size].Add(1)
	subject := "the ledger"
	if b.name != "" {
		subject = fmt.Sprintf("book %q", b.name)
	}
	refusal := &budget.Refusal{
		Limit: budget.Size,
		Hint:  "Nothing was sent. Ask whoever runs the gateway to raise the limit.",
		Message: fmt.Sprintf("%s has reached its size limit of %d MiB (size_bytes_max)", subject,
			bytesMax>>20),
	}
	if repeats {
		refusal.Hint = "This repeats an earlier write. Too many retries have come; send it later."
	}
	return refusal
}

// isFull reports whether the files of the book exceed its limit, and logs when that changes. It
// also returns that limit.
func (b *book) isFull() (bytesMax int64, full bool) {
	s := &b.size
	if s.disk == nil {
		return 0, false
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if time.Since(s.measured) < measureEvery {
		return s.bytesMax, s.full
	}
	// A change of the setting applies without a restart, because juno status also uses the value in
	// the file to report a book as full.
	s.readSetting()
	bytes, full := backend.IsFull(s.disk, s.bytesMax)
	wasFull := s.full
	s.measured, s.full = time.Now(), full
	switch {
	case s.full && !wasFull:
		b.options.Log.Warn("the ledger exceeds size_bytes_max, so new writes are refused",
			"event", "size_exceeded", "bytes", bytes, "bytes_max", s.bytesMax)
	case wasFull && !s.full:
		b.options.Log.Info("the ledger is within size_bytes_max again",
			"event", "size_within", "bytes", bytes, "bytes_max", s.bytesMax)
	}
	return s.bytesMax, s.full
}

// admitRetry reports whether the log may take these commands of a retry, and counts them if so.
func (s *sizeLimit) admitRetry(texts []string, now time.Time) bool {
	bytes := retryEntryBytes * len(texts)
	for _, text := range texts {
		bytes += len(text)
	}
	duration := func(bytes int) time.Duration {
		return time.Duration(bytes) * time.Second / retryBytesPerSecond
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	// owed is how long the backlog of retries, with this one, would take at the steady rate.
	owed := max(s.retriesUntil.Sub(now), 0) + duration(bytes)
	if owed > duration(retryBurstBytes) {
		return false
	}
	s.retriesUntil = now.Add(owed)
	return true
}

// unpack fills in the fields texts and atomic from the payload, if the submission has one.
func (s *submission) unpack() error {
	if s.payload == nil {
		return nil
	}
	payloads := [][]byte{s.payload}
	if submit.IsSignedBatch(s.payload) {
		batch, err := submit.ParseSignedBatch(s.payload)
		if err != nil {
			return err
		}
		payloads, s.atomic = batch.Commands, submit.IsAtomic(s.payload)
	}
	for _, payload := range payloads {
		c, err := juno.ParseCommand(payload)
		if err != nil {
			return fmt.Errorf("%w: %w", juno.ErrMalformed, err)
		}
		s.texts = append(s.texts, c.Text)
	}
	return nil
}

// isLogged reports whether the log is known to have all request numbers of a submission.
func (b *book) isLogged(ctx context.Context, s *submission) bool {
	if s.first == 0 {
		return false
	}
	count, err := backend.OneInteger(ctx, b.backend, juno.Query{
		Text: "SELECT count(*) FROM commands WHERE client = ? " +
			"AND request_id >= ? AND request_id < ?",
		Args: juno.Args(juno.TextValue(s.client), juno.IntegerValue(int64(s.first)),
			juno.IntegerValue(int64(s.first)+int64(len(s.texts)))),
	})
	return err == nil && count == int64(len(s.texts))
}

// repeats reports whether a submission can pay nothing new, which is so if all its commands repeat
// earlier ones. The ledger refuses an atomic batch that mixes a repeated payment with new ones, so
// one repeated command decides for such a batch.
func (b *book) repeats(ctx context.Context, s *submission) (bool, error) {
	texts := s.texts
	if s.atomic {
		texts = texts[:min(len(texts), atomicTriedMax)]
	}
	for _, text := range texts {
		repeated, err := b.isRepeated(ctx, s.client, text)
		// The first repeated command decides an atomic batch, and the first new command any other.
		if err != nil || repeated == s.atomic {
			return repeated, err
		}
	}
	return !s.atomic, nil
}

// isRepeated runs a command as a trial, which commits nothing. It reports whether the command would
// get the outcome of an earlier one, or be refused with one of duplicateCodes. A reference stays
// used for ever, so the result still holds when the command is executed.
func (b *book) isRepeated(ctx context.Context, client, text string) (bool, error) {
	rows, err := b.backend.Query(ctx, juno.Query{
		Text: "SELECT what, item FROM trial WHERE command = ? AND signers = ? " +
			"AND what IN ('status', 'code', 'value', 'gas')",
		Args: juno.Args(juno.TextValue(text), juno.TextValue(client)),
	})
	if err != nil {
		return false, err
	}
	defer rows.Close()
	var lines [][]juno.Value
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		lines = append(lines, []juno.Value{
			juno.TextValue(strings.Clone(row[0].Text)), juno.TextValue(strings.Clone(row[1].Text)),
		})
	}
	result := query.TrialResult(lines)
	_, isReplay := replay.First(&result)
	return isReplay || slices.Contains(duplicateCodes, result.Code), rows.Err()
}
