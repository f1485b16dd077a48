package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/node/witness"
	"juno/internal/sys/vfs"
	"juno/verify"
	"juno/verify/files"
)

// notary is a witness that listens, and knows a ledger.
func notary(t *testing.T, path string) (key *verify.NoteKey, setting string) {
	t.Helper()
	disk := vfs.NewMem()
	key, err := witness.Create(disk, "notary", "notary.example", verify.NoteByWitness,
		[juno.SeedBytes]byte{77})
	if err != nil {
		t.Fatal(err)
	}
	l := open(t, path)
	text, err := l.WitnessKey()
	if err != nil {
		t.Fatal(err)
	}
	known, err := verify.ParseNoteKey(text)
	if err == nil {
		err = errors.Join(witness.AddLog(disk, "notary", known), l.Close())
	}
	if err != nil {
		t.Fatal(err)
	}
	w, err := witness.Open(disk, "notary", func() juno.Millis { return 1_767_225_600_000 })
	if err != nil {
		t.Fatal(err)
	}
	s := httptest.NewServer(w.Handler(slog.New(slog.DiscardHandler)))
	t.Cleanup(s.Close)
	return key, key.String() + " " + s.URL
}

// formatOf returns the text of a receipt, and its first field.
func formatOf(t *testing.T, l *Ledger, index juno.Index) (text, format string) {
	t.Helper()
	r, err := l.Receipt(t.Context(), index)
	if err != nil {
		t.Fatal(err)
	}
	b, err := juno.FormatReceipt(r)
	if err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(string(b), `"format": "`)
	format, _, _ = strings.Cut(rest, `"`)
	return string(b), format
}

// TestKeepWitnessed has a witness cosign a ledger while it runs. Receipts of what it has not seen
// are what they were.
func TestKeepWitnessed(t *testing.T) {
	path := newLedger(t, true, "alice")
	key, setting := notary(t, path)
	l, err := Open(path, Options{Lookup: func(name string) (string, bool) {
		return setting, name == "JUNO_WITNESSES"
	}})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	seen := must(t, l, "alice", "CreateAccount a")[0].Index
	before, format := formatOf(t, l, seen)
	if format != "juno receipt 1" {
		t.Errorf("a receipt that nobody has witnessed is a %q", format)
	}

	ctx, stop := context.WithCancel(t.Context())
	answers, ended := make(chan witness.Answer, 9), make(chan struct{})
	go func() {
		defer close(ended)
		l.KeepWitnessed(ctx, func(a witness.Answer) { answers <- a })
	}()
	a := <-answers
	stop()
	<-ended
	if a.Err != nil || a.Size < seen || len(answers) > 0 {
		t.Fatalf("the witness answers %+v, and %d more", a, len(answers))
	}

	after, format := formatOf(t, l, seen)
	if format != "juno receipt 2" {
		t.Errorf("a receipt of what a witness has seen is a %q", format)
	}
	r, err := juno.ParseReceipt([]byte(after))
	if err != nil {
		t.Fatal(err)
	}
	report, err := verify.ReceiptAnyResult(r, l.Directory().Genesis.ID())
	if err != nil {
		t.Fatal(err)
	}
	wanted := &verify.Witnesses{Keys: []*verify.NoteKey{key}, Least: 1}
	if err := report.Witness(wanted); err != nil {
		t.Error(err)
	}
	r.Witnessed = nil
	if without, err := juno.FormatReceipt(r); err != nil || string(without) != before {
		t.Errorf("without what the witness says the receipt was\n%s\nand is\n%s", before, without)
	}

	later := must(t, l, "alice", "CreateAccount b")[0].Index
	if _, format := formatOf(t, l, later); format != "juno receipt 1" {
		t.Errorf("a receipt of a later entry is a %q", format)
	}
	checkpoints, err := witness.Checkpoints(vfs.OS{}, l.Directory().WitnessesPath(), l.cluster)
	if err != nil {
		t.Fatal(err)
	}
	for _, hashOnly := range []bool{false, true} {
		v, err := files.Directory(t.Context(), path, files.Options{
			Witnesses: wanted, Checkpoints: checkpoints, HashOnly: hashOnly,
		})
		if err != nil || !v.Verified() || v.Head().Index != a.Size || v.Unproven() == 0 {
			t.Errorf("the directory: %v, %v", v, err)
		}
	}
}

func TestAskWitnessesOfNobody(t *testing.T) {
	l := open(t, newLedger(t, true, "alice"))
	if _, err := l.AskWitnesses(t.Context()); !errors.Is(err, ErrNoWitnesses) {
		t.Errorf("without a witness in the settings: %v", err)
	}
	l.KeepWitnessed(t.Context(), nil) // returns
}

// TestWitnessRoundIsReported: a witness that does not know the node's key, as after a rotation, is
// a problem in the report, and the last cosignature stays.
func TestWitnessRoundIsReported(t *testing.T) {
	path := newLedger(t, false, "bank")
	key, setting := notary(t, path)
	refusing := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusForbidden)
	}))
	defer refusing.Close()
	var cosigned juno.Index
	for i, setting := range []string{setting, key.String() + " " + refusing.URL} {
		l, err := Open(path, Options{Lookup: func(name string) (string, bool) {
			return setting, name == "JUNO_WITNESSES"
		}})
		if err != nil {
			t.Fatal(err)
		}
		if i == 0 {
			cosigned = l.Head().Index
		}
		_, asked := l.AskWitnesses(t.Context())
		r, err := l.Report(t.Context())
		if err := errors.Join(asked, err, l.Close()); err != nil {
			t.Fatal(err)
		}
		if r.Witnesses != 1 || r.Cosigned != cosigned || r.CosignedAgeMillis < 0 ||
			strings.Contains(r.WitnessProblem, "status 403") != (i == 1) {
			t.Errorf("round %d: entry %d, %d ms ago, %q", i, r.Cosigned, r.CosignedAgeMillis,
				r.WitnessProblem)
		}
	}
}

// A witness that is ahead has cosigned for a peer only if this node then reaches its size.
func TestWitnessThatStaysAhead(t *testing.T) {
	path := filepath.Join(t.TempDir(), "books")
	// A ledger with an administrator is a cluster, even with one voter.
	_, err := datadir.Create(path, datadir.Options{
		Clients: []string{"bank"}, Admins: []string{"admin"}, Open: true,
	})
	if err != nil {
		t.Fatal(err)
	}
	key, _ := notary(t, path)
	var size atomic.Uint64
	ahead := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/x.tlog.size")
		w.WriteHeader(http.StatusConflict)
		fmt.Fprintln(w, size.Load())
	}))
	defer ahead.Close()
	l, err := Open(path, Options{Lookup: func(name string) (string, bool) {
		return key.String() + " " + ahead.URL, name == "JUNO_WITNESSES"
	}})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	pay := func() juno.Index {
		submitTexts(t, l, "bank", juno.Single, "transfer(000->001, 1%1)")
		return l.Head().Index
	}
	round := func(lead, cosigned juno.Index, problem bool) {
		t.Helper()
		size.Store(uint64(l.Head().Index + lead))
		_, asked := l.AskWitnesses(t.Context())
		r, err := l.Report(t.Context())
		if err := errors.Join(asked, err); err != nil {
			t.Fatal(err)
		}
		if r.Cosigned != cosigned || (r.WitnessProblem != "") != problem {
			t.Errorf("entry %d is cosigned, want %d; problem %q", r.Cosigned, cosigned,
				r.WitnessProblem)
		}
	}
	pay()
	round(1, 0, false)
	reached := pay()
	round(100, reached, false)
	pay()
	round(99, reached, true)
	round(99, reached, true)
}
