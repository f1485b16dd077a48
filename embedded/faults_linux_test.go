//go:build amd64 || arm64

package embedded

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/sysfault"
	"juno/internal/test/testenv"
	"juno/verify/files"
)

// faultPayments is how many payments there are before the process, and how many it makes.
const faultPayments = 20

func faultTexts(from, to int) (texts []string) {
	for i := from; i < to; i++ {
		const pay = `Post ref "%d" debit "bank" 1 USD, credit "shop" 1 USD`
		texts = append(texts, fmt.Sprintf(pay, i))
	}
	return texts
}

const faultAcknowledged = "the payments are acknowledged"

// TestFaultyProcess starts a ledger, pays, takes a snapshot that replaces an older one, and closes.
func TestFaultyProcess(t *testing.T) {
	dir, err := sysfault.Attach()
	if err != nil {
		t.Fatal(err)
	}
	if dir == "" {
		t.Skip("is run by TestFaultMatrix")
	}
	sysfault.Phase("start")
	l, err := Open(dir, Options{})
	if err != nil {
		t.Fatal(err)
	}
	sysfault.Phase("pay")
	c, err := l.Client("alice")
	if err != nil {
		t.Fatal(err)
	}
	outcomes, err := c.Submit(t.Context(), faultTexts(0, 2*faultPayments), juno.Batch, nil)
	for _, o := range outcomes {
		err = errors.Join(err, o.Err)
	}
	if err == nil {
		fmt.Println(faultAcknowledged)
		sysfault.Phase("snapshot")
		_, err = l.Snapshot(t.Context(), nil)
	}
	sysfault.Phase("close")
	if err := errors.Join(err, l.Close()); err != nil {
		t.Fatal(err)
	}
}

// TestFaultMatrix fails each file system call of a whole node, bbolt's among them. Afterwards no
// payment is lost or made twice, and every snapshot verifies.
func TestFaultMatrix(t *testing.T) {
	testenv.Long(t)
	fixture := newLedger(t, false, "alice")
	l := open(t, fixture)
	must(t, l, "alice", "CreateCurrency USD 2", `Group { Open "bank" floor none; Open "shop" }`)
	for i := range l.settings.SnapshotsKept {
		must(t, l, "alice", faultTexts(i, faultPayments)...)
		if _, err := l.Snapshot(t.Context(), nil); err != nil {
			t.Fatal(err)
		}
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	s := sysfault.Scenario{Test: "TestFaultyProcess", Fixture: fixture, Check: checkAfterFault}
	reached := s.Matrix(t)
	for _, call := range []string{"open", "mmap", "write", "fsync", "rename"} {
		place := sysfault.Place{Phase: "snapshot", Call: call, File: "snapshots/#.state.part"}
		if !reached[place] {
			t.Errorf("no call failed at %v", place)
		}
	}
}

func checkAfterFault(t *testing.T, dir string, o *sysfault.Outcome) {
	const balance = "SELECT balance FROM accounts WHERE name = 'shop'"
	all := fmt.Sprint(2 * faultPayments)
	l := open(t, dir)
	paid := strings.TrimSpace(query(t, l, balance))
	if strings.Contains(o.Output, faultAcknowledged) && paid != all {
		t.Errorf("%s were acknowledged, and %s are paid", all, paid)
	}
	submitTexts(t, l, "alice", juno.Batch, faultTexts(0, 2*faultPayments)...)
	if paid := strings.TrimSpace(query(t, l, balance)); paid != all {
		t.Errorf("%s are paid after a retry, want %s", paid, all)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	v, err := files.Directory(t.Context(), dir, files.Options{})
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range v.Findings {
		if !f.OK {
			t.Errorf("%+v", f)
		}
	}
}
