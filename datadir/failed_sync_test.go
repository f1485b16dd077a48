package datadir

import (
	"context"
	"fmt"
	"testing"

	"juno/internal/sys/vfs"
)

// TestRetryAfterFailure fails each operation of a write in turn and repeats the call, as the next
// process does. What the second call returns must survive a power failure.
func TestRetryAfterFailure(t *testing.T) {
	for name, c := range map[string]struct{ write, read func(*Directory) (any, error) }{
		"client key": {
			func(d *Directory) (any, error) {
				key, _, err := d.DrawKey("alice", "alice")
				return key, err
			},
			func(d *Directory) (any, error) { return d.NextKey("alice") },
		},
		"node key": {
			func(d *Directory) (any, error) { return d.DrawNodeKey() },
			func(d *Directory) (any, error) {
				key, err := d.NextNodeKey()
				if err != nil {
					return nil, err
				}
				return key.Public(), nil
			},
		},
		"request numbers": {
			func(d *Directory) (any, error) {
				first, err := d.Reservations("alice").Reserve(context.Background(), 1, 10)
				return first + 10, err
			},
			func(d *Directory) (any, error) { return d.takenRequests("alice") },
		},
		"node number": {
			func(d *Directory) (any, error) {
				if err := d.Renumber(7); err != nil {
					return nil, err
				}
				return d.NodeID()
			},
			func(d *Directory) (any, error) { return d.NodeID() },
		},
	} {
		for n, failed := 1, true; failed; n++ {
			mem := vfs.NewMem()
			fault := vfs.NewFault(mem)
			d := create(t, fault)
			fault.FailAt(fault.Count() + n)
			_, err := c.write(d)
			failed = err != nil
			fault.FailAt(0)
			at := fmt.Sprintf("%s, operation %d failed", name, n)
			want, err := c.write(d)
			if err != nil {
				t.Fatalf("%s: %v", at, err)
			}
			d.fsys = mem.CrashClone(0)
			if got, err := c.read(d); err != nil || fmt.Sprint(got) != fmt.Sprint(want) {
				t.Errorf("%s: the power failure has taken the write back: %v", at, err)
			}
		}
	}
}
