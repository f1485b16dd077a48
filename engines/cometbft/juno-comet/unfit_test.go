package main

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net/http"
	"testing"

	"juno"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// Property 28 on CometBFT: a feed outlasts a halt, and ends when its node is cut off or removed.
func TestUnfitNodeEndsItsFeed(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	w := newTown(t)
	w.gateways = map[juno.NodeID]string{1: testcluster.Address(t, 1)}
	w.Stop(1)
	w.start(0)
	w.call(t.Context(), w.client, 1, "CreateAccount sink")

	// A keep-alive line comes later than the end of the feed of an unfit node would.
	w.juno("freeze", w.dir, "--reason", "test")
	feed := w.awaitFollower(http.StatusOK)
	for lines := bufio.NewReader(feed); ; {
		line, err := lines.ReadString('\n')
		if err != nil {
			t.Fatalf("the feed of a halted ledger has ended: %v", err)
		}
		if line == "\n" {
			break
		}
	}
	w.juno("resume", w.dir)

	wantEnd := func(feed io.Reader) {
		t.Helper()
		if _, err := io.Copy(io.Discard, feed); err != io.ErrUnexpectedEOF {
			t.Fatalf("the feed ends with %v, want it broken off", err)
		}
		w.awaitFollower(http.StatusServiceUnavailable)
	}
	// The node still hears its peers outside CometBFT, so it is unfit only once they have gone on.
	w.cut(0)
	w.call(t.Context(), w.client, 2, "CreateAccount later")
	wantEnd(feed)
	w.mend(0)
	feed = w.awaitFollower(http.StatusOK)
	w.juno("node", "remove", w.dir, "1", "--yes")
	wantEnd(feed)
}

// awaitFollower asks node1 for an entry that does not exist yet, until it answers with a status. It
// returns the body of that response.
func (w *town) awaitFollower(status int) (body io.Reader) {
	w.t.Helper()
	ctx, cancel := context.WithTimeout(w.t.Context(), within)
	w.t.Cleanup(cancel)
	request, err := http.NewRequestWithContext(ctx, http.MethodGet,
		"http://"+w.gateways[1]+"/v1/entries?from=1000&follow=1", nil)
	w.check(err)
	w.check(testcluster.Poll(ctx, func() error {
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			return err
		}
		if body = response.Body; response.StatusCode != status {
			response.Body.Close()
			return fmt.Errorf("a new follower gets %s, want %d", response.Status, status)
		}
		return nil
	}))
	return body
}
