package socket

import (
	"bytes"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"juno"
	"juno/cluster/rpc"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// echo answers a frame with the first byte of the client's key before it.
func echo(client juno.PublicKey, frame []byte, reply func([]byte)) {
	reply(append([]byte{client[0]}, frame...))
}

func longDirectory(t *testing.T) string {
	dir := filepath.Join(t.TempDir(), strings.Repeat("long", 40))
	must(t, os.Mkdir(dir, 0o700))
	return dir
}

func TestConnectionEndsWithItsServer(t *testing.T) {
	t.Parallel()
	dir := longDirectory(t)
	stop, err := Listen(dir, echo)
	must(t, err)
	frames := make(chan []byte, 1)
	dial := func() *Conn {
		c, err := Dial(dir, juno.PublicKey{7}, func(frame []byte) { frames <- frame })
		must(t, err)
		t.Cleanup(c.Close)
		return c
	}
	c := dial()
	long := bytes.Repeat([]byte{1}, rpc.FrameBytesMax-1)
	if !c.Send(long) || !bytes.Equal(<-frames, append([]byte{7}, long...)) {
		t.Error("the longest frame did not come back")
	}
	if c.Send(make([]byte, rpc.FrameBytesMax+1)) {
		t.Error("a frame past the limit was taken")
	}
	stop()
	<-c.Ended
	if c.Up() || c.Send([]byte("lost")) {
		t.Error("a frame was taken without a server")
	}
	if left, _ := os.ReadDir(dir); len(left) != 0 {
		t.Errorf("the server left %v", left)
	}
	stop, err = Listen(dir, echo)
	must(t, err)
	defer stop()
	dial().Send([]byte("again"))
	if got, want := string(<-frames), "\x07again"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestListenReplacesOnlyWhatWasASocket(t *testing.T) {
	t.Parallel()
	dir := longDirectory(t)
	path := filepath.Join(dir, Name)
	// The way of systems without /proc leaves a socket as a crash does: the link is gone at Close.
	var crashed net.Listener
	must(t, byLink(dir, func(address string) (err error) {
		crashed, err = net.Listen("unix", address)
		return err
	}))
	must(t, crashed.Close())
	_, err := os.Lstat(path)
	must(t, err)
	if _, err := Dial(dir, juno.PublicKey{}, nil); err == nil ||
		!strings.Contains(err.Error(), path) {
		t.Errorf("dial a stale socket: %v", err)
	}
	stop, err := Listen(dir, echo)
	must(t, err)
	info, err := os.Lstat(path)
	must(t, err)
	if runtime.GOOS == "linux" && info.Mode().Perm() != 0o600 {
		t.Errorf("mode %v, want 0600", info.Mode())
	}
	stop()
	must(t, os.WriteFile(path, []byte("notes"), 0o600))
	if _, err := Listen(dir, echo); err == nil || !strings.Contains(err.Error(), "move it away") {
		t.Errorf("listen in the place of a user's file: %v", err)
	}
}
