package backend

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"juno"
	"juno/cluster/rpc"
	"juno/datadir"
	"juno/internal/serve/socket"
)

// A standby runs no node, so it has a socket of its own, in a folder of its directory. Any frame
// there asks for a promotion, which needs no signature: whoever can open the socket can read the
// node's key too. The reply is one of the following bytes, and then the text of the error.
const (
	promotionDone byte = iota
	promotionRefused
	promotionUnknown
)

const standbyFolder = "standby"

// promoteAcceptingKeys is the frame of juno promote --accept-unusable-keys.
const promoteAcceptingKeys = "promote --accept-unusable-keys"

// promotionRequest is one waiting call of juno promote.
type promotionRequest struct {
	acceptKeys bool
	reply      func(error)
}

// ErrNoStandby means that no gateway follows an archive in a directory.
var ErrNoStandby = errors.New("no standby runs in the directory")

// listenForPromotion passes the requests for a promotion to a channel, until ctx ends. The caller
// then calls stop.
func listenForPromotion(
	ctx context.Context, path string, requests chan<- promotionRequest,
) (stop func(), _ error) {
	folder := filepath.Join(path, standbyFolder)
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return nil, err
	}
	unlisten, err := socket.Listen(folder, func(_ juno.PublicKey, got []byte, reply func([]byte)) {
		request := promotionRequest{
			acceptKeys: string(got) == promoteAcceptingKeys,
			reply:      func(err error) { reply(encodePromotion(err)) },
		}
		select {
		case requests <- request:
		case <-ctx.Done():
		}
	})
	return func() {
		unlisten()
		_ = os.Remove(folder) // an empty folder does no harm
	}, err
}

func encodePromotion(err error) []byte {
	switch {
	case err == nil:
		return []byte{promotionDone}
	case errors.Is(err, juno.ErrUnknown):
		return append([]byte{promotionUnknown}, err.Error()...)
	}
	return append([]byte{promotionRefused}, err.Error()...)
}

// HasStandby reports whether a gateway follows an archive in a directory.
func HasStandby(path string) bool {
	conn, err := socket.Dial(filepath.Join(path, standbyFolder), juno.PublicKey{}, func([]byte) {})
	if err == nil {
		conn.Close()
	}
	return err == nil
}

// PromoteRunning asks the standby that runs in a directory to take over. It returns ErrNoStandby if
// there is none, or if it has ended without a reply, as it does when it becomes the primary.
func PromoteRunning(ctx context.Context, path string, acceptKeys bool) error {
	replies := make(chan []byte, 1)
	conn, err := socket.Dial(filepath.Join(path, standbyFolder), juno.PublicKey{},
		func(frame []byte) { replies <- frame })
	if err != nil {
		return ErrNoStandby
	}
	defer conn.Close()
	request := "promote"
	if acceptKeys {
		request = promoteAcceptingKeys
	}
	conn.Send([]byte(request))
	select {
	case <-ctx.Done():
		return fmt.Errorf("%w: the standby goes on with the promotion", juno.ErrUnknown)
	case <-conn.Ended:
		return ErrNoStandby
	case reply := <-replies:
		if len(reply) == 0 || reply[0] == promotionDone {
			return nil
		}
		return promotionError{string(reply[1:]), reply[0] == promotionUnknown}
	}
}

// promotionError is the error of a promotion in another process.
type promotionError struct {
	text    string
	unknown bool
}

// Error implements error.
func (e promotionError) Error() string { return e.text }

// Is serves errors.Is.
func (e promotionError) Is(target error) bool { return e.unknown && target == juno.ErrUnknown }

// RunningPrimary returns the last entry of the node that runs in a directory. It fails unless that
// node has confirmed that no standby has replaced it.
func RunningPrimary(ctx context.Context, dir *datadir.Directory) (juno.Index, error) {
	conn, err := dialOwnNode(dir)
	if err != nil {
		return 0, err
	}
	defer conn.close()
	at, err := askNode[*rpc.Positioned](ctx, conn, &rpc.Position{}, ConnectWithin)
	if err != nil {
		return 0, err
	}
	return at.Reading.At.Index, nil
}
