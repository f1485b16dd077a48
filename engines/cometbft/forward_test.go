package cometbft

import (
	"bytes"
	"testing"
	"time"
)

// TestForwarded: a transaction is sent at once, and again only after its transit time, as long as
// it is in no block.
func TestForwarded(t *testing.T) {
	f := &forwarder{waits: func(all []forwarded) []forwarded { return all }}
	f.add(transactionKey{1}, []byte("small"))
	f.add(transactionKey{2}, make([]byte, 320<<10))
	begin := time.Now()
	for _, step := range []struct{ second, want int }{
		{0, 2}, {0, 0}, {1, 1}, {10, 1}, {11, 2}, {31, 1}, {32, 2},
	} {
		txs, left := f.due(begin.Add(time.Duration(step.second) * time.Second))
		if len(txs) != step.want || !left {
			t.Errorf("after %d s, %d are sent, want %d", step.second, len(txs), step.want)
		}
	}
	f.waits = func([]forwarded) []forwarded { return nil }
	if txs, left := f.due(begin.Add(time.Hour)); len(txs) > 0 || left {
		t.Errorf("%d are sent after their block, and more to come: %t", len(txs), left)
	}
}

// TestBatches: everything is sent, in its order, and no more together than peers take.
func TestBatches(t *testing.T) {
	var all, got [][]byte
	for i, size := range []int{1, forwardBytesMax - 1, 1, forwardBytesMax + 1, 5, 5} {
		all = append(all, bytes.Repeat([]byte{byte(i)}, size))
	}
	for batch := range batches(all) {
		size := 0
		for _, tx := range batch {
			size += len(tx)
		}
		if size > forwardBytesMax && len(batch) > 1 {
			t.Errorf("%d transactions of %d bytes are sent together", len(batch), size)
		}
		got = append(got, batch...)
	}
	if !bytes.Equal(bytes.Join(got, nil), bytes.Join(all, nil)) || len(got) != len(all) {
		t.Errorf("%d transactions are sent, want %d", len(got), len(all))
	}
}
