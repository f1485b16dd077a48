package audit

import (
	"errors"
	"testing"
)

func TestMemoryBoundary(t *testing.T) {
	fill := func(m *Memory) error { return m.Put([]byte("key"), make([]byte, 1000)) }
	unlimited := NewMemory(0)
	if err := fill(unlimited); err != nil {
		t.Fatal(err)
	}
	need := unlimited.Bytes()
	at, above := fill(NewMemory(need)), fill(NewMemory(need-1))
	if at != nil || !errors.Is(above, ErrMemory) {
		t.Errorf("with %d bytes: %v; with one less: %v", need, at, above)
	}
}
