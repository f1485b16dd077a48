package serve

import (
	"context"
	"net/http"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"juno"
	"juno/internal/serve/backend"
	"juno/internal/test/testcluster"
)

// slowLedger gives each outcome late, as a cluster does during an election.
type slowLedger struct {
	backend.Backend
	delay time.Duration
}

func (l slowLedger) Signer(name string) (backend.Signer, error) {
	signer, err := l.Backend.Signer(name)
	return slowSigner{signer, l.delay}, err
}

type slowSigner struct {
	backend.Signer
	delay time.Duration
}

func (s slowSigner) SubmitEach(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	outcomes, err := s.Signer.SubmitEach(ctx, texts, mode, progress)
	select {
	case <-time.After(s.delay):
	case <-ctx.Done():
		outcomes[0] = juno.Outcome{Request: outcomes[0].Request, Err: juno.ErrUnknown}
	}
	return outcomes, err
}

func newSlowWorld(t *testing.T, delay time.Duration) (w *world, post func(string) int) {
	w = newWorld(t, false, "app submit")
	w.must(w.Close())
	w.options.HTTP, w.options.Postgres = testcluster.Address(t, 1), testcluster.Address(t, 1)
	var err error
	w.Server, err = Start(slowLedger{w.backend, delay}, w.options)
	w.must(err)
	client := http.Client{Transport: &http.Transport{DialContext: testcluster.Dial}}
	t.Cleanup(client.CloseIdleConnections)
	return w, func(text string) int {
		r, _ := http.NewRequest(http.MethodPost, w.URL()+"/v1/commands",
			strings.NewReader(`{"text":"`+text+`"}`))
		r.Header.Set("Authorization", "Bearer "+secret("app"))
		r.Header.Set("Content-Type", "application/json")
		answer, err := client.Do(r)
		if err != nil {
			return 0
		}
		defer answer.Body.Close()
		return answer.StatusCode
	}
}

func TestShutdownAnswersAcceptedWrites(t *testing.T) {
	for _, c := range []struct {
		delay  time.Duration
		status int
		state  string
	}{
		{backend.DrainWithin - time.Second, http.StatusOK, ""},
		{backend.DrainWithin + time.Second, http.StatusGatewayTimeout, "08007"},
	} {
		testcluster.Subtest(t, c.delay.String(), func(t *testing.T) {
			w, post := newSlowWorld(t, c.delay)
			busy, idle := w.session("app"), w.session("app")
			var calls sync.WaitGroup
			const insert = "INSERT INTO accounts (name) VALUES ('a')"
			calls.Go(func() { w.wantSQL(busy, insert, c.state) })
			calls.Go(func() {
				if got := post("CreateAccount b"); got != c.status {
					t.Errorf("after %s: status %d, want %d", c.delay, got, c.status)
				}
			})
			<-time.After(lull / 2) // both writes have arrived
			calls.Go(func() { w.must(w.Shutdown(nil)) })
			synctest.Wait()
			if got := post("CreateAccount late"); got != http.StatusServiceUnavailable {
				t.Errorf("a new write: status %d", got)
			}
			if _, err := idle.ReceiveMessage(t.Context()); stateOf(err) != "57P01" {
				t.Errorf("an idle session: %v", err)
			}
			calls.Wait()
		})
	}
}

func TestIdleServerStopsAtOnce(t *testing.T) {
	testcluster.Run(t, func(t *testing.T) {
		w, post := newSlowWorld(t, 0)
		w.wantSQL(w.session("app"), "BEGIN", "")
		post("CreateAccount a")
		began := time.Now()
		w.must(w.Shutdown(nil))
		if took := time.Since(began); took > 2*lull {
			t.Errorf("it took %s of virtual time", took)
		}
	})
}
