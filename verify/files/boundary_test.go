package files

import "testing"

func TestDefaultStateMemory(t *testing.T) {
	if got, want := new(Options).memoryLeft(nil), int64(4<<30); got != want {
		t.Errorf("got %d bytes, want %d", got, want)
	}
}
