package feed

import (
	"context"
	"fmt"
	"net/http"
	"time"
)

const (
	// probeAfter is the silence after which a gateway is probed. It writes an empty line every 15
	// seconds.
	probeAfter = 17 * time.Second
	// probeWithin is how long a gateway may take to answer a probe.
	probeWithin = 5 * time.Second
	// silentMax is how long a gateway that answers probes may be silent, as it is during a long
	// read or while its disk hangs.
	silentMax = 50 * time.Second
)

// watchSilence cancels the stream's request, with the reason as the cause, if the gateway hangs
// before stop is called. The time that a slow receiver takes between two reads does not count.
func (r *stream) watchSilence() (stop func()) {
	ctx, cancel := context.WithCancel(r.ctx)
	timer := time.AfterFunc(probeAfter, func() {
		if err := r.source.awaitHang(ctx); ctx.Err() == nil {
			r.cancel(err)
		}
	})
	return func() {
		timer.Stop()
		cancel()
	}
}

// awaitHang probes a gateway that has been silent for probeAfter, and returns why the feed must
// leave it. It returns early if ctx ends.
func (s *Source) awaitHang(ctx context.Context) error {
	limit := time.After(silentMax - probeAfter)
	for s.isLive(ctx) {
		select {
		case <-time.After(probeWithin):
		case <-limit:
			return fmt.Errorf("the gateway has sent nothing for %s", silentMax)
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return fmt.Errorf("the gateway has sent nothing for %s, and does not answer /livez", probeAfter)
}

// isLive reports whether the gateway's process answers. Most error statuses count as an answer,
// because a proxy need not forward /livez.
func (s *Source) isLive(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, probeWithin)
	defer cancel()
	response, err := s.get(ctx, "/livez")
	if err != nil {
		return false
	}
	defer response.Body.Close()
	return response.StatusCode != http.StatusBadGateway &&
		response.StatusCode != http.StatusGatewayTimeout
}
