package backend

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/cluster/unfit"
	"juno/db/sql"
	"juno/internal/node"
	"juno/internal/node/health"
	"juno/internal/recovery/takeover"
	"juno/internal/serve/feed"
	"juno/internal/serve/gateway"
	"juno/internal/test/testenv"
)

func openStandby(t *testing.T, path string) (*Standby, Signer) {
	attach := func(*node.Ledger) func() { return func() {} }
	s, err := OpenStandby(Options{Err: io.Discard}, path, attach)
	mustSucceed(t, err)
	t.Cleanup(func() { mustSucceed(t, s.Close()) })
	signer, err := s.Signer("ann")
	mustSucceed(t, err)
	return s, signer
}

// resume lets a copy take over as juno promote does, but without a hold.
func resume(t *testing.T, path string) {
	ledger, err := node.OpenFor(takeover.Promote, path, node.Options{})
	mustSucceed(t, err)
	mustSucceed(t, ledger.Close())
}

func wantPending(t *testing.T, s *Standby, want int64) {
	t.Helper()
	q := juno.Query{Text: "SELECT count(*) FROM pending_entries WHERE state = 'pending'"}
	if got, err := OneInteger(t.Context(), s, q); err != nil || got != want {
		t.Fatalf("%d pending entries, want %d: %v", got, want, err)
	}
}

func TestStandbyIsPassiveUntilItIsResumed(t *testing.T) {
	testenv.Slow(t)
	_, backup := overdueLedger(t)
	ctx, unchanged := t.Context(), keepsLog(t, backup)
	s, ann := openStandby(t, backup)
	seen, err := ann.SubmitEach(ctx, []string{"ObserveAccount a"}, juno.Single, nil)
	if err != nil || !strings.Contains(seen[0].Result.Value, "100") {
		t.Errorf("observed %+v: %v", seen, err)
	}
	if r, err := s.Report(ctx); err != nil || !health.Works(r) {
		t.Errorf("not ready: %+v, %v", r, err)
	}
	key, err := s.dir.ClientKey("ann")
	mustSucceed(t, err)
	if _, err := ann.Reserve(ctx, 1); !errors.Is(err, unfit.ErrCopy) {
		t.Errorf("a reservation: %v", err)
	}
	c := juno.Command{Text: "CreateAccount c", Request: 1000}
	c.Sign(key, juno.ClusterID{})
	if _, err := s.Carry(ctx, c.Payload()); !errors.Is(err, juno.ErrRefused) {
		t.Errorf("a command for another ledger: %v", err)
	}
	c.Sign(key, s.Genesis().ID())
	if _, err := s.Carry(ctx, c.Payload()); !errors.Is(err, unfit.ErrCopy) || !s.Verdict().Copy {
		t.Errorf("a signed write: %v, with the verdict %+v", err, s.Verdict())
	}
	wantPending(t, s, 2)
	unchanged()
	resume(t, backup)
	if s.Verdict().Copy {
		t.Error("it is still a copy")
	}
	if o, err := s.Carry(ctx, c.Payload()); err != nil || o.Result.Status != juno.StatusOK {
		t.Errorf("the first write: %+v, %v", o, err)
	}
	wantPending(t, s, 0)
}

func TestStandbyFollowsUpdatesUnderOpenQueries(t *testing.T) {
	testenv.Slow(t)
	path, backup := overdueLedger(t)
	s, _ := openStandby(t, backup)
	rows, err := s.Query(t.Context(), juno.Query{Text: "SELECT * FROM log"})
	mustSucceed(t, err)
	defer rows.Close()
	original, err := node.Open(path, node.Options{})
	mustSucceed(t, err)
	export := filepath.Join(t.TempDir(), "export")
	_, err = original.Export(t.Context(), export, true)
	mustSucceed(t, errors.Join(err, original.Close()))
	_, err = node.Import(t.Context(), export, backup, node.ImportOptions{Update: true})
	mustSucceed(t, err)
	wantPending(t, s, 0)
	if _, ok := rows.Next(); !ok || !IsPassive(backup) {
		t.Errorf("the earlier query: %v; still a backup: %t", rows.Err(), IsPassive(backup))
	}
}

type sinkFunc func(*feed.Message)

func (f sinkFunc) Send(_ context.Context, m *feed.Message) error {
	f(m)
	return nil
}

func (sinkFunc) Close() error { return nil }

func TestFeedIDsChangeWithTheTakeover(t *testing.T) {
	testenv.Slow(t)
	_, backup := overdueLedger(t)
	s, ann := openStandby(t, backup)
	last := s.Head().Index
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	sink := sinkFunc(func(m *feed.Message) {
		plain := fmt.Sprintf("%s-%d-%d", m.Ledger, m.First, m.Last)
		if (m.ID() == plain) != (m.Last <= last) {
			t.Errorf("id %s, with a takeover after entry %d", m.ID(), last)
		}
		if m.Last == last {
			resume(t, backup)
			_, err := ann.SubmitEach(ctx, []string{`Open "c"`}, juno.Single, nil)
			mustSucceed(t, err)
		} else if m.Last > last {
			cancel()
		}
	})
	cursor := filepath.Join(t.TempDir(), "cursor")
	mustSucceed(t, feed.Run(ctx, feed.Options{Source: Feed(s), To: sink, Cursor: cursor}))
}

func TestStandbyRefusesAnInsertWhateverItSelects(t *testing.T) {
	testenv.Slow(t)
	_, backup := overdueLedger(t)
	s, ann := openStandby(t, backup)
	const insert = `{"sql": "INSERT INTO accounts (name) SELECT 'x' FROM pending_entries ` +
		`WHERE state = 'voided'"}`
	for _, signer := range []gateway.Signer{nil, ann} {
		g := gateway.New(Gateway(s), gateway.Options{Sign: signer, ParseWrite: sql.ParseWrite})
		r := httptest.NewRequest("POST", "http://localhost/v1/commands", strings.NewReader(insert))
		r.Header.Set("Content-Type", "application/json")
		answer := httptest.NewRecorder()
		g.ServeHTTP(answer, r)
		refused := answer.Code == http.StatusServiceUnavailable
		if signer != nil && !refused || !IsPassive(backup) {
			t.Errorf("signer %v: status %d: %s", signer, answer.Code, answer.Body)
		}
	}
}

func TestStandbyChecksItsPresentKey(t *testing.T) {
	testenv.Slow(t)
	_, backup := overdueLedger(t)
	s, _ := openStandby(t, backup)
	check, err := NewKeyCheck(s, "ann")
	mustSucceed(t, err)
	resume(t, backup)
	node, err := s.node()
	mustSucceed(t, err)
	ann, err := node.Client("ann")
	mustSucceed(t, err)
	_, err = ann.Rotate(t.Context())
	mustSucceed(t, errors.Join(err, check.CheckKey(t.Context())))
}
