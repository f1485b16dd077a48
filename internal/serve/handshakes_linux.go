package serve

import (
	"net"

	"golang.org/x/sys/unix"
)

// stopHandshakes makes a listener drop the first packet of each new connection. When the client
// sends that packet again, it finds the listener closed. Closing the listener at once would reset
// the connections in its backlog, which may have sent their requests already.
func stopHandshakes(l net.Listener) {
	// The filter drops the TCP segments whose flags have SYN, and keeps all others. flagsAt is the
	// offset of the flags in the TCP header. A filter returns the number of bytes to keep.
	const flagsAt, syn, keep, drop = 13, 0x02, 1<<32 - 1, 0
	filter := []unix.SockFilter{
		{Code: unix.BPF_LD | unix.BPF_B | unix.BPF_ABS, K: flagsAt},
		{Code: unix.BPF_JMP | unix.BPF_JSET | unix.BPF_K, K: syn, Jf: 1},
		{Code: unix.BPF_RET | unix.BPF_K, K: drop},
		{Code: unix.BPF_RET | unix.BPF_K, K: keep},
	}
	tcp, ok := l.(*net.TCPListener)
	if !ok {
		return
	}
	if raw, err := tcp.SyscallConn(); err == nil {
		_ = raw.Control(func(fd uintptr) { // without the filter, a reset is only more likely
			_ = unix.SetsockoptSockFprog(int(fd), unix.SOL_SOCKET, unix.SO_ATTACH_FILTER,
				&unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]})
		})
	}
}
