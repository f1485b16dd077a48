package demo

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/node"
)

// sampleBooks has one command on each line, after its commit time and the name of its client. The
// word "refused" precedes a command that must be refused, and the command "rotate" replaces the
// client's key. Lines that begin with # are comments.
//
//go:embed sample_books.txt
var sampleBooks string

// createSampleBooks creates the ledger of docs/books/AUDIT.md. Audit queries depend on commit
// times, so the ledger runs on a clock that shows the time of each line.
func createSampleBooks(ctx context.Context, path string) error {
	return createBooks(ctx, path, sampleBooks)
}

// createBooks creates a ledger from lines in the format of sampleBooks.
func createBooks(ctx context.Context, path, lines string) (err error) {
	created := time.Date(2024, time.September, 1, 0, 0, 0, 0, time.UTC).UnixMilli()
	_, err = datadir.Create(path, datadir.Options{
		Clients: []string{"cora", "ben", "sam"}, Created: juno.Millis(created),
	})
	if err != nil {
		return err
	}
	// The entries are old on purpose, so a later write is no leap of the clock.
	settings := []byte("clock_trusted_until = 9999-01-01\n")
	if err := os.WriteFile(filepath.Join(path, "juno.conf"), settings, 0o600); err != nil {
		return err
	}
	var clock atomic.Int64
	clock.Store(created)
	ledger, err := node.Open(path, node.Options{
		Clock: func() juno.Millis { return juno.Millis(clock.Load()) },
	})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, ledger.Close()) }()
	for line := range strings.Lines(lines) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		stamp, rest, _ := strings.Cut(strings.TrimSpace(line), " ")
		at, err := time.Parse("2006-01-02T15:04Z07:00", stamp)
		if err != nil {
			return err
		}
		clock.Store(at.UnixMilli())
		name, text, _ := strings.Cut(rest, " ")
		if err := submitSample(ctx, ledger, name, text); err != nil {
			return fmt.Errorf("sample command of %s: %w", stamp, err)
		}
	}
	return nil
}

// submitSample submits the command of one line, and checks that it has the planned outcome.
func submitSample(ctx context.Context, ledger *node.Ledger, name, text string) error {
	client, err := ledger.Client(name)
	if err != nil {
		return err
	}
	if text == "rotate" {
		outcome, err := client.Rotate(ctx)
		return errors.Join(err, outcome.Err)
	}
	text, refused := strings.CutPrefix(text, "refused ")
	outcomes, err := client.SubmitEach(ctx, []string{text}, juno.Single, nil)
	if err != nil {
		return err
	}
	outcome := outcomes[0]
	if outcome.Err == nil && (outcome.Result.Status == juno.StatusOK) == refused {
		return fmt.Errorf("unexpected result %q", outcome.Result.Message)
	}
	return outcome.Err
}
