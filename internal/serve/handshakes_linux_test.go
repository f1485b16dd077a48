package serve

import (
	"io"
	"net"
	"testing"
	"time"
)

func TestBacklogOutlivesTheLastHandshake(t *testing.T) {
	w := &world{T: t}
	l, err := new(Server).listen("127.0.0.1:0", nil)
	w.must(err)
	defer l.Close()
	early, err := net.Dial("tcp", l.Addr().String())
	w.must(err)
	stopHandshakes(l)
	if late, err := net.DialTimeout("tcp", l.Addr().String(), 50*time.Millisecond); err == nil {
		t.Errorf("a new connection was made (%v)", late.Close())
	}
	_, err = io.WriteString(early, "request")
	w.must(err)
	w.must(early.Close())
	accepted, err := l.Accept()
	w.must(err)
	defer accepted.Close()
	if got, err := io.ReadAll(accepted); string(got) != "request" {
		t.Errorf("the waiting connection gives %q, %v", got, err)
	}
}
