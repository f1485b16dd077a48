package testcluster

import (
	"context"
	"errors"
	"io"
	"os"
	"testing"
	"time"

	"juno"
)

func TestDelayAndPartition(t *testing.T) { Run(t, testDelayAndPartition) }

func testDelayAndPartition(t *testing.T) {
	n, address := NetworkOf(t), Address(t, 1)
	n.assign(Address(t, 1), 1)
	n.assign(address, 2)
	l, errListen := n.Listen(address)
	near, err := n.Dial(t.Context(), 1, address)
	if err := errors.Join(errListen, err); err != nil {
		t.Fatal(err)
	}
	far, _ := l.Accept()
	n.Delay(1, 2, time.Hour)
	began, b := time.Now(), make([]byte, 1)
	_, _ = io.WriteString(near, "abc")
	if _, err := far.Read(b); err != nil || time.Since(began) != time.Hour {
		t.Errorf("a delayed read: %v after %v", err, time.Since(began))
	}
	n.Partition([]juno.NodeID{2}, []juno.NodeID{1})
	_, _ = near.Close(), far.SetDeadline(time.Now().Add(2*time.Hour))
	if _, err := far.Read(b); !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Errorf("a read across a partition: %v", err)
	}
	_ = far.SetDeadline(time.Time{})
	time.AfterFunc(time.Hour, n.Heal)
	if rest, err := io.ReadAll(far); string(rest) != "bc" || err != nil {
		t.Errorf("after the partition: %q, %v", rest, err)
	}
}

func TestPartitionOfUnknownNode(t *testing.T) {
	defer func() {
		if recover() == nil {
			t.Error("a node that does not exist is cut off")
		}
	}()
	newNetwork().Partition([]juno.NodeID{9}, []juno.NodeID{Clients})
}

func TestSettle(t *testing.T) { Run(t, testSettle) }

func testSettle(t *testing.T) {
	at := juno.Pos{Index: 5}
	settled := Progress{Committed: 5, Certified: 5, Executed: at}
	for _, other := range []Progress{
		settled,
		{Committed: 6, Certified: 6, Executed: at},
		{Committed: 5, Certified: 4, Executed: at},
		{Committed: 5, Certified: 5, Executed: at, State: juno.Hash{1}},
		{Committed: 5, Certified: 5, Executed: juno.Pos{Index: 5, Hash: juno.Hash{1}}},
	} {
		head, err := Settle(t.Context(), []Progress{settled, other},
			func(_ context.Context, p Progress) (Progress, error) { return p, nil })
		if (err == nil && head == 5) != (other == settled) {
			t.Errorf("beside %+v: entry %d, %v", other, head, err)
		}
	}
}
