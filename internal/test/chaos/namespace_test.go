//go:build linux

package chaos

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"juno/internal/test/testenv"
)

// Addresses in the two sites of a wan. They exist only in its namespaces.
const nearHost, farHost = "10.94.0.1", "10.94.0.4"

// wan is two sites and the link between them, in three network namespaces of their own:
//
//	near: eth0 --- near :between: far --- eth0 :far
//
// The test process copies the packets between the two devices in the middle, and so delays and
// drops them: many kernels lack netem. tc limits the rate towards the far site.
type wan struct {
	t                  testing.TB
	near, between, far namespace
	delay              atomic.Int64 // each way, a time.Duration
	loss               atomic.Int64 // percent of the packets, each way
}

// namespace is the name of a network namespace.
type namespace string

var namespaces atomic.Int32

// newWAN returns a link without limits. It is removed when the test ends.
func newWAN(t testing.TB) *wan {
	testenv.Need(t, "ip", "tc")
	w := &wan{t: t, near: newNamespace(t), between: newNamespace(t), far: newNamespace(t)}
	for _, s := range []struct {
		site         namespace
		device, host string
	}{{w.near, "near", nearHost}, {w.far, "far", farHost}} {
		_, err := w.between.run("ip", "link add %s type veth peer name eth0 netns %s", s.device,
			s.site)
		testenv.Privileged(t, "make a veth device", err)
		w.must(w.between.run("ip", "link set %s up", s.device))
		w.must(s.site.run("ip", "address add %s/24 dev eth0", s.host))
		w.must(s.site.run("ip", "link set eth0 gso_max_segs 1 up")) // a loss is of one segment
		w.must(s.site.run("ip", "link set lo up"))
	}
	near, far := w.packets("near"), w.packets("far")
	var group sync.WaitGroup
	group.Go(func() { w.relay(near, far, 1) })
	group.Go(func() { w.relay(far, near, 2) })
	t.Cleanup(func() {
		_, _ = near.Close(), far.Close()
		group.Wait()
	})
	return w
}

func newNamespace(t testing.TB) namespace {
	name := fmt.Sprintf("juno-%d-%d", os.Getpid(), namespaces.Add(1))
	_, err := output(exec.Command("ip", "netns", "add", name))
	testenv.Privileged(t, "make a network namespace", err)
	t.Cleanup(func() {
		if _, err := output(exec.Command("ip", "netns", "delete", name)); err != nil {
			t.Error(err)
		}
	})
	return namespace(name)
}

// shape sets the rate towards the far site, and the delay and the loss in both directions.
func (w *wan) shape(megabits int, delay time.Duration, lossPercent int) {
	_, err := w.between.run("tc", "qdisc replace dev far root tbf rate %dmbit burst 64k "+
		"latency 100ms", megabits)
	testenv.Privileged(w.t, "limit a rate with tbf", err)
	w.delay.Store(int64(delay))
	w.loss.Store(int64(lossPercent))
}

// received returns the bytes that have reached the far site, with all headers.
func (w *wan) received() int {
	var devices []struct {
		Stats64 struct{ RX struct{ Bytes int } }
	}
	said := w.must(w.far.run("ip", "-json -statistics link show eth0"))
	if err := json.Unmarshal(said, &devices); err != nil || len(devices) != 1 {
		w.t.Fatalf("statistics %s: %v", said, err)
	}
	return devices[0].Stats64.RX.Bytes
}

func (w *wan) must(said []byte, err error) []byte {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
	return said
}

// packets returns a socket for all packets of a device in the middle.
func (w *wan) packets(device string) *os.File {
	fd := -1
	err := w.between.enter(func() error {
		of, err := net.InterfaceByName(device)
		if err != nil {
			return err
		}
		const kind = unix.SOCK_RAW | unix.SOCK_NONBLOCK | unix.SOCK_CLOEXEC
		if fd, err = unix.Socket(unix.AF_PACKET, kind, 0); err != nil {
			return err
		}
		for _, o := range [][3]int{
			{unix.SOL_PACKET, unix.PACKET_VNET_HDR, 1}, // veth leaves checksums uncomputed
			{unix.SOL_PACKET, unix.PACKET_IGNORE_OUTGOING, 1},
			{unix.SOL_SOCKET, unix.SO_RCVBUFFORCE, 8 << 20},
			{unix.SOL_SOCKET, unix.SO_SNDBUFFORCE, 8 << 20},
		} {
			if err := unix.SetsockoptInt(fd, o[0], o[1], o[2]); err != nil {
				return err
			}
		}
		all := binary.NativeEndian.Uint16(binary.BigEndian.AppendUint16(nil, unix.ETH_P_ALL))
		return unix.Bind(fd, &unix.SockaddrLinklayer{Protocol: all, Ifindex: of.Index})
	})
	testenv.Privileged(w.t, "open a packet socket", err)
	return os.NewFile(uintptr(fd), device)
}

// relay copies packets until the sockets are closed.
func (w *wan) relay(from, to *os.File, seed uint64) {
	type packet struct {
		bytes []byte
		due   time.Time
	}
	queue := make(chan packet, 1<<14)
	go func() {
		defer close(queue)
		rng, buffer := rand.New(rand.NewPCG(seed, 0)), make([]byte, 1<<17)
		for {
			n, err := from.Read(buffer)
			if err != nil {
				return
			}
			if rng.Int64N(100) >= w.loss.Load() {
				due := time.Now().Add(time.Duration(w.delay.Load()))
				queue <- packet{append([]byte(nil), buffer[:n]...), due}
			}
		}
	}()
	for p := range queue {
		pause(context.Background(), time.Until(p.due))
		_, _ = to.Write(p.bytes) // it fails where tbf drops the packet
	}
}

// command returns a command that runs in the namespace.
func (n namespace) command(program string, args ...string) *exec.Cmd {
	return exec.Command("ip", append([]string{"netns", "exec", string(n), program}, args...)...)
}

// run runs ip or tc on the devices of the namespace.
func (n namespace) run(program, format string, args ...any) ([]byte, error) {
	words := strings.Fields("-netns " + string(n) + " " + fmt.Sprintf(format, args...))
	return output(exec.Command(program, words...))
}

// enter calls f on a thread in the namespace. The sockets that f opens stay there.
func (n namespace) enter(f func() error) error {
	done := make(chan error)
	go func() {
		runtime.LockOSThread() // for good, so that the thread ends with the goroutine
		handle, err := os.Open("/var/run/netns/" + string(n))
		if err == nil {
			err = unix.Setns(int(handle.Fd()), unix.CLONE_NEWNET)
			_ = handle.Close()
		}
		if err == nil {
			err = f()
		}
		done <- err
	}()
	return <-done
}

// dial connects to an IP address and port from within the namespace.
func (n namespace) dial(ctx context.Context, network, address string) (conn net.Conn, err error) {
	err = n.enter(func() (err error) {
		conn, err = new(net.Dialer).DialContext(ctx, network, address)
		return err
	})
	return conn, err
}

func output(cmd *exec.Cmd) ([]byte, error) {
	said, err := cmd.CombinedOutput()
	if err != nil {
		err = fmt.Errorf("%.200s: %w: %s", cmd, err, said[max(0, len(said)-1000):])
	}
	return said, err
}
