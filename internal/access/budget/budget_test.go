package budget

import (
	"errors"
	"testing"

	"juno"
)

func begin(t *testing.T, c *Client) *Account {
	a := &Account{}
	a.Begin(c, TotalBytesDefault/2, nil)
	t.Cleanup(a.End)
	return a
}

// TestMemoryLimits fills each limit to its last byte, and asks for one more.
func TestMemoryLimits(t *testing.T) {
	eve := NewClient()
	first, second, other := begin(t, eve), begin(t, eve), begin(t, NewClient())
	for _, c := range []struct {
		limit   string
		account *Account
		mib     int64
		busy    bool
	}{
		{"statement", first, 128, false},
		{"client", second, 160 - 128, true},
		{"process", other, 256 - 160, true},
	} {
		if err := c.account.Take(c.mib << 20); err != nil {
			t.Fatalf("up to the limit of the %s: %v", c.limit, err)
		}
		if err := c.account.Take(1); err == nil || errors.Is(err, juno.ErrBusy) != c.busy {
			t.Errorf("beyond the limit of the %s: %v", c.limit, err)
		}
	}
	first.End()
	first.Drop(1 << 20)
	if got, want := Used(), int64(128<<20); got != want {
		t.Errorf("%d bytes in use after a statement has ended, want %d", got, want)
	}
	if err := second.Take(96 << 20); err != nil {
		t.Errorf("what that statement had: %v", err)
	}
}
