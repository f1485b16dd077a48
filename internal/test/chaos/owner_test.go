//go:build linux

package chaos

import (
	"encoding/binary"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// inodeOf returns the inode of the socket at the client's end of a TCP connection on this machine;
// empty if it is gone.
func inodeOf(client, server *net.TCPAddr) string {
	if inode, err := askInode(client, server); err == nil {
		return inode
	}
	return readInode(client, server)
}

// askInode asks the kernel for one socket (sock_diag(7)). On a busy machine the table in /proc
// takes so long that the nodes would give their connections up.
func askInode(client, server *net.TCPAddr) (string, error) {
	const (
		protocol = 4  // NETLINK_INET_DIAG
		byFamily = 20 // SOCK_DIAG_BY_FAMILY
		header   = syscall.NLMSG_HDRLEN
		inode    = header + 68 // where it is in an inet_diag_msg
	)
	fd, err := syscall.Socket(syscall.AF_NETLINK, syscall.SOCK_RAW|syscall.SOCK_CLOEXEC, protocol)
	if err != nil {
		return "", err
	}
	defer func() { _ = syscall.Close(fd) }()
	order := binary.NativeEndian
	b := make([]byte, header+56) // an inet_diag_req_v2
	order.PutUint32(b, uint32(len(b)))
	order.PutUint16(b[4:], byFamily)
	order.PutUint16(b[6:], syscall.NLM_F_REQUEST)
	request := b[header:]
	request[0], request[1] = syscall.AF_INET, syscall.IPPROTO_TCP
	order.PutUint32(request[4:], ^uint32(0)) // in any state
	binary.BigEndian.PutUint16(request[8:], uint16(client.Port))
	binary.BigEndian.PutUint16(request[10:], uint16(server.Port))
	copy(request[12:], client.IP.To4())
	copy(request[28:], server.IP.To4())
	order.PutUint64(request[48:], ^uint64(0)) // whatever its cookie
	kernel := &syscall.SockaddrNetlink{Family: syscall.AF_NETLINK}
	if err := syscall.Sendto(fd, b, 0, kernel); err != nil {
		return "", err
	}
	answer := make([]byte, 4096)
	n, _, err := syscall.Recvfrom(fd, answer, 0)
	if err != nil {
		return "", err
	}
	if n < inode+4 || order.Uint16(answer[4:]) != byFamily {
		return "", errors.New("the kernel does not tell")
	}
	return fmt.Sprint(order.Uint32(answer[inode:])), nil
}

// readInode finds the socket in /proc/net/tcp.
func readInode(client, server *net.TCPAddr) string {
	table, err := os.ReadFile("/proc/self/net/tcp")
	if err != nil {
		return ""
	}
	local, remote := endOf(client), endOf(server)
	for row := range strings.Lines(string(table)) {
		// Columns: number, local, remote, state, queues, timer, retransmits, uid, timeout, inode.
		columns := strings.Fields(row)
		if len(columns) > 9 && columns[1] == local && columns[2] == remote {
			return columns[9]
		}
	}
	return ""
}

// endOf is an IPv4 address and port as the kernel prints them: the address in the byte order of
// the machine, which is little-endian on all that this runs on.
func endOf(a *net.TCPAddr) string {
	ip := a.IP.To4()
	return fmt.Sprintf("%02X%02X%02X%02X:%04X", ip[3], ip[2], ip[1], ip[0], a.Port)
}

// holds reports whether a process has the socket open.
func holds(pid int, inode string) bool {
	dir := fmt.Sprintf("/proc/%d/fd", pid)
	names, err := os.ReadDir(dir)
	if err != nil {
		return false
	}
	for _, n := range names {
		target, err := os.Readlink(filepath.Join(dir, n.Name()))
		if err == nil && target == "socket:["+inode+"]" {
			return true
		}
	}
	return false
}

// TestInode asks for the socket of a connection in both ways.
func TestInode(t *testing.T) {
	l, err := net.Listen("tcp4", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	c, err := net.Dial("tcp4", l.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	from, to := c.LocalAddr().(*net.TCPAddr), c.RemoteAddr().(*net.TCPAddr)
	read := readInode(from, to)
	if !holds(os.Getpid(), read) {
		t.Errorf("this process does not hold socket %q", read)
	}
	if asked, err := askInode(from, to); err != nil {
		t.Logf("only /proc tells: %v", err)
	} else if asked != read {
		t.Errorf("the kernel says socket %s, /proc says %s", asked, read)
	}
}
