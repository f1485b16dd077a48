package node

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"syscall"
	"testing"

	"juno"
	"juno/datadir"
	"juno/db"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
	"juno/wal"
)

var loopDevices = flag.Bool("loop", false, "run the tests that mount loop devices; they need root")

// volume is ext4 on a loop device whose sparse image is on a small tmpfs, like a thin volume. When
// the tmpfs is full, writes succeed and syncs fail.
type volume struct {
	t         *testing.T
	pool, dir string
}

func newVolume(t *testing.T) *volume {
	if !*loopDevices {
		t.Skip("needs -loop: see make test-devices")
	}
	v := &volume{t: t, pool: t.TempDir(), dir: t.TempDir()}
	testenv.Privileged(t, "mount a tmpfs", syscall.Mount("tmpfs", v.pool, "tmpfs", 0, "size=64m"))
	t.Cleanup(func() { v.run("umount", "--lazy", v.pool) })
	testenv.Need(t, "mount", "losetup", "mkfs.ext4", "fsfreeze")
	testenv.Privileged(t, "use a loop device", exec.Command("losetup", "--find").Run())
	v.run("truncate", "-s", "512m", v.image())
	v.run("mkfs.ext4", "-q", "-b", "4096", "-N", "512", "-J", "size=4",
		"-E", "packed_meta_blocks=1", v.image())
	// Only file data is to fail, so the blocks of the metadata get their space now.
	v.run("fallocate", "-l", "8m", v.image())
	v.mount()
	t.Cleanup(func() { v.run("umount", "--lazy", v.dir) })
	return v
}

func (v *volume) image() string { return filepath.Join(v.pool, "image") }

func (v *volume) mount() { v.run("mount", "-o", "loop", v.image(), v.dir) }

// dropCache leaves what is on the device, as a reboot does.
func (v *volume) dropCache() {
	// A client's file of request numbers can stay open for a second after its ledger is closed.
	v.run("timeout", "30", "sh", "-c", `until umount "$0"; do sleep 0.1; done`, v.dir)
	v.mount()
}

// fill takes all free space of the pool until free is called.
func (v *volume) fill() (free func()) {
	name := filepath.Join(v.pool, "filler")
	if err := os.WriteFile(name, make([]byte, 64<<20), 0o600); !errors.Is(err, syscall.ENOSPC) {
		v.t.Fatalf("fill the pool: %v", err)
	}
	return func() { v.run("rm", name) }
}

func (v *volume) run(program string, args ...string) {
	v.t.Helper()
	if out, err := exec.Command(program, args...).CombinedOutput(); err != nil {
		v.t.Fatalf("%s %q: %v: %s", program, args, err, out)
	}
}

func (v *volume) create() *datadir.Directory {
	d, err := datadir.Create(v.dir, datadir.Options{Open: true})
	if err != nil {
		v.t.Fatal(err)
	}
	return d
}

// TestDeviceFailedSync has a real sync of the log fail. A reader must not show the entry, and the
// commands of the next process must be on the device.
func TestDeviceFailedSync(t *testing.T) {
	v := newVolume(t)
	d := v.create()
	l := open(t, v.dir)
	must(t, l, "operator", "CreateAccount a")
	c, err := l.Client("operator")
	if err = errors.Join(err, l.node.Flush(context.Background())); err != nil {
		t.Fatal(err)
	}
	durable := l.Head().Index
	free := v.fill()
	outcomes, err := c.SubmitEach(context.Background(), pay(500), juno.Batch, nil)
	if err == nil {
		err = outcomes[0].Err
	}
	if !errors.Is(err, wal.ErrFailed) {
		t.Fatalf("got %v, want a failed sync", err)
	}
	free()
	_ = l.Close() // reports the failure again
	r, err := wal.OpenReadOnly(wal.Options{FS: vfs.OS{}, Dir: d.LogPath()})
	if err != nil {
		t.Fatal(err)
	}
	if got := r.LastIndex(); r.Close() != nil || got != durable {
		t.Errorf("a reader shows %d entries, the device has %d", got, durable)
	}

	l = open(t, v.dir)
	for i := range 20 {
		must(t, l, "operator", fmt.Sprint("CreateAccount b", i))
	}
	head := l.Head().Pos
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	v.dropCache()
	if got, err := open(t, v.dir).Position(head.Index); err != nil || got != head {
		t.Errorf("got %v, %v, want %v", got, err, head)
	}
}

// TestDeviceFailedStateSync has a real sync of the state fail. No later process may use that state.
func TestDeviceFailedStateSync(t *testing.T) {
	v := newVolume(t)
	v.create()
	l := open(t, v.dir)
	submitTexts(t, l, "operator", juno.Batch, pay(2000)...)
	if err := l.node.Flush(context.Background()); err != nil {
		t.Fatal(err)
	}
	free := v.fill()
	_, err := l.db().Checkpoint(context.Background())
	free()
	if err == nil {
		t.Fatal("the sync has not failed")
	}
	o := l.dbOptions()
	o.Dir = filepath.Join(t.TempDir(), "state") // the failed store keeps its lock
	v.run("cp", "-r", l.statePath(), o.Dir)
	if _, err := db.Open(o); !errors.Is(err, db.ErrDamaged) {
		t.Errorf("got %v, want a state that has to be rebuilt", err)
	}
}

// TestDeviceFrozenWrite: a write that blocks in the kernel stops no other goroutine and no garbage
// collection.
func TestDeviceFrozenWrite(t *testing.T) {
	v := newVolume(t)
	f, err := vfs.OS{}.Create(filepath.Join(v.dir, "file"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if err := vfs.SyncParked(f); err != nil {
		t.Fatal(err)
	}
	// Another process thaws when its input ends, or after 20 seconds if this one hangs.
	thaw := exec.Command("sh", "-c", `timeout 20 cat; fsfreeze -u "$0"`, v.dir)
	input, err := thaw.StdinPipe()
	if err = errors.Join(err, thaw.Start()); err != nil {
		t.Fatal(err)
	}
	defer func() { _, _ = input.Close(), thaw.Wait() }()
	v.run("fsfreeze", "-f", v.dir)
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	thread, written := make(chan int, 1), make(chan error, 1)
	go func() {
		runtime.LockOSThread()
		thread <- syscall.Gettid()
		_, err := f.WriteAt([]byte("entry"), 0)
		written <- err
	}()
	call := fmt.Sprintf("/proc/self/task/%d/syscall", <-thread)
	for blocked := false; !blocked && len(written) == 0; runtime.Gosched() {
		text, _ := os.ReadFile(call) // gone with the thread
		blocked = bytes.HasPrefix(text, fmt.Appendf(nil, "%d ", syscall.SYS_PWRITE64))
	}
	runtime.GC()
	if len(written) > 0 {
		t.Error("nothing ran until the write had ended")
	}
	if err := errors.Join(input.Close(), <-written); err != nil {
		t.Error(err)
	}
}
