//go:build linux

package chaos

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"juno/internal/test/testenv"
)

const fullDisk = 400 << 20 // bytes of the disk that fills up

// TestFullDisk fills the disk of a node, once nearly and once to the last byte. The node has to end
// and to say why, to refuse to start while there is no room, and to go on when there is. The others
// serve clients meanwhile.
func TestFullDisk(t *testing.T) {
	testenv.Long(t)
	disk := t.TempDir()
	size := fmt.Sprintf("size=%d", fullDisk)
	testenv.Privileged(t, "mount a tmpfs", syscall.Mount("tmpfs", disk, "tmpfs", 0, size))
	t.Cleanup(func() { // after the node has ended
		if err := syscall.Unmount(disk, 0); err != nil {
			t.Error(err)
		}
	})
	besieged(t, build(t), 0, func(ctx context.Context, w *town, l *load) {
		n := w.nodes[len(w.nodes)-1]
		if err := n.kill(); err != nil {
			t.Fatal(err)
		}
		path := filepath.Join(disk, "books")
		if err := n.copyTo(path); err != nil {
			t.Fatal(err)
		}
		n.path = path
		for _, left := range []int64{64 << 20, 0} {
			if err := n.start(); err != nil {
				t.Fatal(err)
			}
			if err := w.well(ctx, l); err != nil {
				t.Fatal(err)
			}
			n.fill(t, filepath.Join(disk, "ballast"), left)
		}
		if err := n.start(); err != nil {
			t.Fatal(err)
		}
		if err := w.well(ctx, l); err != nil {
			t.Fatal(err)
		}
	})
}

// fill leaves so many bytes of a node's disk free, until the node has ended and was refused once.
func (n *instance) fill(t *testing.T, ballast string, left int64) {
	t.Helper()
	before := n.saidBytes()
	if err := weigh(ballast, left); err != nil {
		t.Fatal(err)
	}
	n.complains(t, before, n.wait())
	before = n.saidBytes()
	n.complains(t, before, n.start())
	if err := os.Remove(ballast); err != nil {
		t.Fatal(err)
	}
}

// complains wants a process that has ended for want of room to have said so.
func (n *instance) complains(t *testing.T, before int64, err error) {
	t.Helper()
	said := n.said(before)
	if _, ended := errors.AsType[*exec.ExitError](err); !ended {
		t.Fatalf("%s goes on without room on its disk: %v, %s", n.id, err, said)
	}
	full := strings.Contains(said, "disk full") || strings.Contains(said, "no space left")
	if !full || !strings.Contains(said, n.path) {
		t.Errorf("%s ended with %v, and names neither its directory nor the reason: %s", n.id, err,
			said)
	}
}

// weigh makes a file so big that its disk has so many bytes left.
func weigh(path string, left int64) error {
	f, err := os.Create(path)
	if err != nil {
		return err
	}
	defer f.Close()
	size := int64(0)
	for {
		var disk syscall.Statfs_t
		if err := syscall.Statfs(path, &disk); err != nil {
			return err
		}
		more := int64(disk.Bavail)*disk.Bsize - left
		if more <= 0 {
			return nil
		}
		// Another one may write meanwhile: then there is less to take.
		if err := syscall.Fallocate(int(f.Fd()), 0, size, more); err == nil {
			size += more
		} else if !errors.Is(err, syscall.ENOSPC) {
			return err
		}
	}
}
