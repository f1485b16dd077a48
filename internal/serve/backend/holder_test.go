package backend

import (
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"sync"
	"testing"

	"juno"
	"juno/cluster/rpc"
	"juno/datadir"
	"juno/internal/node/nodeport"
	"juno/internal/serve/socket"
)

// holdUntilCommand holds a directory, and ends at the first command without answering it: before
// it takes the command in, or after it has executed it.
func holdUntilCommand(t *testing.T, path string, executes bool) (ended <-chan error) {
	ledger, err := OpenLedger(Options{Err: io.Discard}, path)
	if err != nil {
		t.Fatal(err)
	}
	port := &sharedPort{Port: nodeport.New(ledger, ledger.Report, func(error) {})}
	port.node = NewLocal(ledger)
	port.server = rpc.NewServer(rpc.ServerConfig{
		Cluster: port.Genesis().ID(), Node: ledger.NodeID(), Key: ledger.NodeKey, Ledger: port,
	})
	reached, closed := make(chan struct{}), make(chan error, 1)
	reach := sync.OnceFunc(func() { close(reached) })
	stop, err := socket.Listen(path, func(key juno.PublicKey, frame []byte, reply func([]byte)) {
		_, request, _ := rpc.ParseRequest(frame)
		if _, submits := request.(*rpc.Submit); submits && !executes {
			reach()
			return
		}
		port.server.Serve(key, frame, func(frame []byte) {
			_, response, _ := rpc.ParseResponse(frame)
			if _, answers := response.(*rpc.Answers); answers {
				reach()
				return
			}
			reply(frame)
		})
	})
	if err != nil {
		t.Fatal(err)
	}
	go func() {
		<-reached
		stop()
		port.server.Close()
		closed <- ledger.Close()
	}()
	return closed
}

func TestCommandOutlivesTheHolder(t *testing.T) {
	t.Parallel()
	for name, executes := range map[string]bool{"lost": false, "executed": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			check := func(err error) {
				t.Helper()
				if err != nil {
					t.Fatal(err)
				}
			}
			path, o := filepath.Join(t.TempDir(), "books"), Options{Err: t.Output()}
			_, err := datadir.Create(path, datadir.Options{Clients: []string{"bank"}})
			check(err)
			ended := holdUntilCommand(t, path, executes)
			s, err := OpenSession(o, path, "")
			check(err)
			defer func() { check(s.Close()) }()
			// A second execution of the first would be refused. The session sends the next itself.
			for i, text := range []string{"CreateAccount a", "CreateAccount b"} {
				all, err := s.SubmitEach(t.Context(), []string{text}, juno.Single, nil)
				check(err)
				if got := all[0]; got.Err != nil || got.Replayed || got.Result.Code != "" {
					t.Errorf("%s: %+v", text, got)
				}
				count := juno.Query{Text: "SELECT count(*) FROM commands"}
				n, err := OneInteger(t.Context(), s, count)
				if check(err); n != int64(i+1) {
					t.Errorf("after %s the log has %d commands", text, n)
				}
			}
			check(<-ended)
		})
	}
}

func TestABusySessionYieldsToAService(t *testing.T) {
	t.Parallel()
	path, o := filepath.Join(t.TempDir(), "books"), Options{Err: t.Output()}
	_, errCreate := datadir.Create(path, datadir.Options{Clients: []string{"bank"}})
	s, err := OpenSession(o, path, "")
	if err = errors.Join(errCreate, err); err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	started := make(chan error, 1)
	serve := sync.OnceFunc(func() {
		AskForLock(path)
		ledger, err := OpenLedger(o, path)
		if err == nil {
			var stop func()
			stop, err = Share(ledger, func(error) {})
			t.Cleanup(func() { stop(); _ = ledger.Close() })
		}
		started <- err
	})
	for n, last := 0, false; !last; n++ {
		last = len(started) > 0
		text := fmt.Sprint("CreateAccount a", n)
		all, err := s.SubmitEach(t.Context(), []string{text}, juno.Single, nil)
		if err != nil || all[0].Err != nil || all[0].Result.Code != "" {
			t.Fatalf("command %d: %+v, %v", n, all, err)
		}
		go serve()
	}
	if err := <-started; err != nil {
		t.Error(err)
	}
}
