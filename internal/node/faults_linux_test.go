//go:build amd64 || arm64

package node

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

// faultTexts makes a hold beside each payment. The second half of the payments captures or tags
// the holds of the first, which the process reads from a file.
func faultTexts(from, to int) (texts []string) {
	for i := from; i < to; i++ {
		const pay = `Post ref "%d" debit "bank" 1 USD, credit "shop" 1 USD`
		const hold = `Post ref "h%d" pending for 7 days debit "bank" 1 USD, credit "hotel" 1 USD`
		texts = append(texts, fmt.Sprintf(pay, i), fmt.Sprintf(hold, i))
		if i >= faultPayments {
			sequel := []string{`Capture "h%d" ref "c%[1]d"`, `Tag "h%d" "k" "v"`}[i%2]
			texts = append(texts, fmt.Sprintf(sequel, i-faultPayments))
		}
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
	outcomes, err := c.SubmitEach(t.Context(), faultTexts(0, 2*faultPayments), juno.Batch, nil)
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
// payment, hold or capture is lost or made twice, and every snapshot verifies.
func TestFaultMatrix(t *testing.T) {
	testenv.Long(t)
	fixture := newLedger(t, false, "alice")
	l := open(t, fixture)
	must(t, l, "alice", "CreateCurrency USD 2",
		`Group { Open "bank" floor none; Open "shop"; Open "hotel" }`)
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
	for _, call := range []string{"open", "write", "fsync", "rename"} {
		place := sysfault.Place{Phase: "snapshot", Call: call, File: "state/#-#.pen.tmp"}
		if !reached[place] {
			t.Errorf("no call failed at %v", place)
		}
	}
}

// checkFaultAnswers requires that each command of faultTexts was applied once.
func checkFaultAnswers(t *testing.T, l *Ledger, when string) {
	const captured, held = faultPayments / 2, 2*faultPayments - faultPayments/2
	for text, want := range map[string]int{
		"balance FROM accounts WHERE name = 'shop'":              2 * faultPayments,
		"balance FROM accounts WHERE name = 'hotel'":             captured,
		"pending_debits FROM accounts WHERE name = 'bank'":       held,
		"count(*) FROM pending_entries WHERE state = 'pending'":  held,
		"count(*) FROM pending_entries WHERE state = 'captured'": captured,
		"count(*) FROM pending_entries WHERE tags LIKE '%v%'":    faultPayments - captured,
	} {
		if got := strings.TrimSpace(query(t, l, "SELECT "+text)); got != fmt.Sprint(want) {
			t.Errorf("%s: %s is %s, want %d", when, text, got, want)
		}
	}
}

func checkAfterFault(t *testing.T, dir string, o *sysfault.Outcome) {
	l := open(t, dir)
	if strings.Contains(o.Output, faultAcknowledged) {
		checkFaultAnswers(t, l, "after the acknowledgement")
	}
	submitTexts(t, l, "alice", juno.Batch, faultTexts(0, 2*faultPayments)...)
	checkFaultAnswers(t, l, "after a retry")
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
