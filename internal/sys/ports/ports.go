package ports

import (
	"fmt"
	"math/rand/v2"
	"net"
	"strconv"
	"sync"
)

const (
	// from and to bound the ports that are used: above the well-known services, and below the
	// ephemeral ports. An ephemeral port could be taken by a connection before the node listens on
	// it.
	from = 10_000
	to   = 30_000
	// blockPorts is how many ports a process takes at a time. It listens on the first one as long
	// as it runs, so that no other process takes the same block.
	blockPorts = 200
	blocks     = (to - from) / blockPorts
	// tries limits the attempts to find free ports.
	tries = 100
)

// mine holds the blocks of this process. The ports of a block are given out in ascending order.
var mine struct {
	sync.Mutex
	// first has the first port of each block, and locks has the listeners on these ports.
	first []int
	locks []net.Listener
	block int // the position in first of the current block
	used  int // how many of its ports are used
}

// Free returns a loopback address whose port is the first of n consecutive free ports. They are not
// reserved, but later calls return other ports until all have been given out.
func Free(n int) (string, error) {
	if n >= blockPorts {
		return "", fmt.Errorf("find %d free ports in a row: at most %d are given out", n,
			blockPorts-1)
	}
	mine.Lock()
	defer mine.Unlock()
	for range tries {
		if (len(mine.first) == 0 || mine.used+n > blockPorts) && !nextBlock() {
			break
		}
		first := mine.first[mine.block] + mine.used
		mine.used += n
		if allFree(first, n) {
			return net.JoinHostPort("127.0.0.1", strconv.Itoa(first)), nil
		}
	}
	return "", fmt.Errorf("find %d free ports from %d to %d: none", n, from, to)
}

// nextBlock takes a block that no process has, or the oldest one of this process again.
func nextBlock() bool {
	// The first port of a block is its lock, and is not given out.
	mine.used = 1
	random := rand.IntN(blocks)
	for i := range blocks {
		first := from + (random+i)%blocks*blockPorts
		l, err := listen(first)
		if err != nil {
			continue
		}
		mine.block = len(mine.first)
		mine.first, mine.locks = append(mine.first, first), append(mine.locks, l)
		return true
	}
	if len(mine.first) == 0 {
		return false
	}
	mine.block = (mine.block + 1) % len(mine.first)
	return true
}

func allFree(first, n int) bool {
	for port := first; port < first+n; port++ {
		l, err := listen(port)
		if err != nil || release(l.(*net.TCPListener)) != nil {
			return false
		}
	}
	return true
}

func listen(port int) (net.Listener, error) {
	return net.Listen("tcp", net.JoinHostPort("127.0.0.1", strconv.Itoa(port)))
}
