package peer

import (
	"encoding/binary"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"

	"golang.org/x/sys/unix"
)

// socketID is struct inet_diag_sockid of sock_diag(7). Its ports are in big-endian order.
type socketID struct {
	Port, RemotePort       [2]byte
	Address, RemoteAddress [16]byte
	Interface              uint32
	Cookie                 uint64
}

// request is a netlink message with a struct inet_diag_req_v2.
type request struct {
	Header                 unix.NlMsghdr
	Family, Protocol, _, _ uint8
	States                 uint32
	ID                     socketID
}

// socket is struct inet_diag_msg, which describes one socket.
type socket struct {
	_, State, _, _ uint8
	_              socketID
	_, _, _        uint32
	User, Inode    uint32
}

const (
	stateListen   = 10 // TCP_LISTEN
	loopbackIndex = 1  // the index of the interface lo, in every network namespace
	anyCookie     = 1<<64 - 1
)

// Check fails if User cannot tell other users from root and the user of this process, as in a
// sandbox that forbids netlink sockets. It looks up a socket of its own.
func Check() error {
	if err := checkNamespace(os.DirFS("/proc"), os.Geteuid()); err != nil {
		return err
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	defer l.Close()
	nobody := netip.AddrPortFrom(netip.IPv4Unspecified(), 0)
	found, err := find(l.Addr().(*net.TCPAddr).AddrPort(), nobody)
	if err == nil && int(found.User) != os.Geteuid() {
		return errors.New("the kernel reports the wrong user for a socket")
	}
	return err
}

// User returns the id of the user who has opened the other end of a connection on loopback.
func User(conn net.Conn) (int, error) {
	tcp, isTCP := conn.(*net.TCPConn)
	if !isTCP {
		return -1, ErrUnknown
	}
	found, err := find(tcp.RemoteAddr().(*net.TCPAddr).AddrPort(),
		tcp.LocalAddr().(*net.TCPAddr).AddrPort())
	switch {
	case errors.Is(err, unix.ENOENT):
		return -1, ErrUnknown
	case err != nil:
		return -1, err
	// A socket that its process has closed has no inode, and is reported as root's. If the socket
	// is gone, the kernel returns any listener on its port instead.
	case found.Inode == 0 || found.State == stateListen:
		return -1, ErrUnknown
	// After a reset, another user's new connection could have the same addresses.
	case !isConnected(tcp):
		return -1, ErrUnknown
	}
	return int(found.User), nil
}

func isConnected(conn *net.TCPConn) (connected bool) {
	raw, err := conn.SyscallConn()
	return err == nil && raw.Control(func(fd uintptr) {
		_, err := unix.Getpeername(int(fd))
		connected = err == nil
	}) == nil && connected
}

// find asks the kernel for the TCP socket that has the addresses own and remote.
func find(own, remote netip.AddrPort) (found socket, _ error) {
	r := request{
		Header: unix.NlMsghdr{Type: unix.SOCK_DIAG_BY_FAMILY, Flags: unix.NLM_F_REQUEST},
		Family: unix.AF_INET6, Protocol: unix.IPPROTO_TCP,
		ID: socketID{Interface: loopbackIndex, Cookie: anyCookie},
	}
	if own.Addr().Unmap().Is4() {
		r.Family = unix.AF_INET
	}
	r.Header.Len = uint32(binary.Size(r))
	binary.BigEndian.PutUint16(r.ID.Port[:], own.Port())
	binary.BigEndian.PutUint16(r.ID.RemotePort[:], remote.Port())
	copy(r.ID.Address[:], own.Addr().Unmap().AsSlice())
	copy(r.ID.RemoteAddress[:], remote.Addr().Unmap().AsSlice())
	message, err := binary.Append(nil, binary.NativeEndian, r)
	if err == nil {
		message, err = exchange(message)
	}
	if err == nil {
		_, err = binary.Decode(message, binary.NativeEndian, &found)
	}
	if err != nil {
		return found, fmt.Errorf("ask the kernel through netlink: %w", err)
	}
	return found, nil
}

// exchange sends a message to the kernel, and returns the body of its response. The kernel responds
// before the send returns, so no call waits.
func exchange(message []byte) ([]byte, error) {
	const kind = unix.SOCK_DGRAM | unix.SOCK_CLOEXEC | unix.SOCK_NONBLOCK
	fd, err := unix.Socket(unix.AF_NETLINK, kind, unix.NETLINK_SOCK_DIAG)
	if err != nil {
		return nil, err
	}
	defer unix.Close(fd)
	kernel := &unix.SockaddrNetlink{Family: unix.AF_NETLINK}
	if err := unix.Sendto(fd, message, 0, kernel); err != nil {
		return nil, err
	}
	response := make([]byte, 1024)
	n, from, err := unix.Recvfrom(fd, response, 0)
	if err != nil {
		return nil, err
	}
	var header unix.NlMsghdr
	at, err := binary.Decode(response[:n], binary.NativeEndian, &header)
	if sender, ok := from.(*unix.SockaddrNetlink); err != nil || !ok || sender.Pid != kernel.Pid {
		return nil, unix.EBADMSG
	}
	if header.Type != unix.SOCK_DIAG_BY_FAMILY {
		// The body of an error begins with the negative error number.
		return nil, unix.Errno(-int32(binary.NativeEndian.Uint32(response[at:])))
	}
	return response[at:n], nil
}
