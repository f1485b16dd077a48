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

// hostOf returns the address of a site of a wan. It exists only in the wan's namespaces.
func hostOf(site int) string { return fmt.Sprint("10.94.0.", site+1) }

// wan is several sites and the network between them, each in a network namespace of its own:
//
//	site 0: eth0 --- site0 :between: site1 --- eth0 :site 1
//
// The test process copies the packets between the devices in the middle, and so delays and drops
// them: many kernels lack netem. tc limits the rate at which each site sends.
type wan struct {
	t       testing.TB
	sites   []namespace
	between namespace
	broken  atomic.Pointer[[2]int] // sites between which all packets vanish; nil: none
	delay   atomic.Int64           // each way, a time.Duration
	loss    atomic.Int64           // percent of the packets, each way
}

// namespace is the name of a network namespace.
type namespace string

var namespaces atomic.Int32

// newWAN returns a network without limits. It is removed when the test ends.
func newWAN(t testing.TB, sites int) *wan {
	testenv.Need(t, "ip", "tc")
	w := &wan{t: t, between: newNamespace(t)}
	var devices []*os.File
	for i := range sites {
		site, device := newNamespace(t), fmt.Sprint("site", i)
		_, err := w.between.run("ip", "link add %s type veth peer name eth0 netns %s", device, site)
		testenv.Privileged(t, "make a veth device", err)
		w.must(w.between.run("ip", "link set %s up", device))
		w.must(site.run("ip", "address add %s/24 dev eth0", hostOf(i)))
		// The hardware address tells relay the site. A loss is of one segment.
		w.must(site.run("ip", "link set eth0 address 02:00:00:00:00:%02x gso_max_segs 1 up", i))
		w.must(site.run("ip", "link set lo up"))
		w.must(site.run("ip", "route replace 10.94.0.0/24 dev eth0 congctl cubic"))
		w.sites, devices = append(w.sites, site), append(devices, w.packets(device))
	}
	var group sync.WaitGroup
	for i := range devices {
		group.Go(func() { w.relay(devices, i) })
	}
	t.Cleanup(func() {
		for _, device := range devices {
			_ = device.Close()
		}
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

// shape sets the rate of every uplink, and the delay and the loss in both directions.
func (w *wan) shape(megabits int, delay time.Duration, lossPercent int) {
	for _, site := range w.sites {
		_, err := site.run("tc", "qdisc replace dev eth0 root tbf rate %dmbit burst 32k "+
			"latency 100ms", megabits)
		testenv.Privileged(w.t, "limit a rate with tbf", err)
	}
	w.delay.Store(int64(delay))
	w.loss.Store(int64(lossPercent))
}

// traffic returns the bytes that a site has sent and received, with all headers.
func (w *wan) traffic(site int) (sent, received int) {
	var devices []struct {
		Stats64 struct{ TX, RX struct{ Bytes int } }
	}
	said := w.must(w.sites[site].run("ip", "-json -statistics link show eth0"))
	if err := json.Unmarshal(said, &devices); err != nil || len(devices) != 1 {
		w.t.Fatalf("statistics %s: %v", said, err)
	}
	return devices[0].Stats64.TX.Bytes, devices[0].Stats64.RX.Bytes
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

// relay copies the packets of a site until the sockets are closed.
func (w *wan) relay(devices []*os.File, from int) {
	const siteAt, broadcast = 10 + 5, 0xff // the end of the destination, after a virtio_net_hdr
	type packet struct {
		bytes []byte
		due   time.Time
	}
	queue := make(chan packet, 1<<14)
	go func() {
		defer close(queue)
		rng, buffer := rand.New(rand.NewPCG(uint64(from), 0)), make([]byte, 1<<17)
		for {
			n, err := devices[from].Read(buffer)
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
		destination, broken := int(p.bytes[siteAt]), w.broken.Load()
		for to, device := range devices {
			cut := broken != nil && (*broken == [2]int{from, to} || *broken == [2]int{to, from})
			if to != from && !cut && (destination == to || destination == broadcast) {
				_, _ = device.Write(p.bytes) // a packet may be lost
			}
		}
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
