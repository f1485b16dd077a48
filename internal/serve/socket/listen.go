package socket

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"sync"
	"time"

	"juno"
)

// retryPause is the time between two attempts to accept.
const retryPause = 50 * time.Millisecond

// Handler handles one frame of a client, as rpc.Server.Serve does. reply queues a frame for that
// client. It does not block, and drops the frame if it is too large or the queue is full.
type Handler func(client juno.PublicKey, frame []byte, reply func([]byte))

// Listen serves the socket of a directory until stop is called. The caller holds the directory's
// lock, so a socket that is there was left by a crash or a copy, and is replaced.
func Listen(dir string, handle Handler) (stop func(), err error) {
	path := filepath.Join(dir, Name)
	if info, err := os.Lstat(path); err == nil {
		// A program that cannot copy a socket may leave an empty file in its place.
		if info.Mode().Type() != fs.ModeSocket && (info.IsDir() || info.Size() > 0) {
			return nil, fmt.Errorf("%s is not a socket: move it away", path)
		}
		if err := os.Remove(path); err != nil {
			return nil, err
		}
	}
	var l net.Listener
	err = withAddress(dir, func(address string) (err error) {
		l, err = (&net.ListenConfig{Control: makePrivate}).Listen(context.Background(), "unix",
			address)
		return err
	})
	if err != nil {
		return nil, err
	}
	// The address may be a temporary name (see withAddress), which can lead to another file by the
	// time of Close. So stop removes the socket by its path instead.
	l.(*net.UnixListener).SetUnlinkOnClose(false)
	own, err := os.Lstat(path)
	ctx, cancel := context.WithCancel(context.Background())
	var serving sync.WaitGroup
	stop = func() {
		// The directory may have been replaced meanwhile, and another process may hold the new one.
		if now, err := os.Lstat(path); err == nil && os.SameFile(own, now) {
			// If this fails, the next holder replaces the socket.
			_ = os.Remove(path)
		}
		cancel()
		_ = l.Close()
		serving.Wait()
	}
	if err = errors.Join(err, checkPrivate(path)); err != nil {
		stop()
		return nil, err
	}
	serving.Go(func() { accept(ctx, l, &serving, handle) })
	return stop, nil
}

func accept(ctx context.Context, l net.Listener, serving *sync.WaitGroup, handle Handler) {
	for ctx.Err() == nil {
		c, err := l.Accept()
		if err == nil {
			serving.Go(func() { serve(ctx, c, handle) })
			continue
		}
		select { // the process may be out of descriptors for a while
		case <-time.After(retryPause):
		case <-ctx.Done():
		}
	}
}

// serve serves one connection. Its first frame is the client's public key.
func serve(ctx context.Context, c net.Conn, handle Handler) {
	defer c.Close()
	defer context.AfterFunc(ctx, func() { _ = c.Close() })()
	var key juno.PublicKey
	first, err := readFrame(c)
	if err != nil || len(first) != len(key) {
		return
	}
	copy(key[:], first)
	out := newQueue()
	reply := func(frame []byte) { out.put(frame) }
	_ = exchange(c, out, func(frame []byte) { handle(key, frame, reply) }) // the client has left
}
