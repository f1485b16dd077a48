package serve

import (
	"errors"
	"io"
	"log/slog"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"juno/internal/admin/revocations"
)

func TestUncheckedTokensBoundary(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newTokenFile(Options{Log: slog.New(slog.DiscardHandler)})
		f.shared = &sharedTokens{}
		for age, want := range map[time.Duration]bool{
			revocations.TrustFor: false, revocations.TrustFor + 1: true,
		} {
			f.shared.checked.Store(new(time.Now().Add(-age)))
			f.poll(f.options.Log)
			if got := f.age.suspended.Load(); got != want {
				t.Errorf("after %s, the tokens are suspended: %t", age, got)
			}
		}
	})
}

// No poll runs here, as after a process was frozen. The first request to either port must notice.
func TestRequestsNoticeOldTokens(t *testing.T) {
	w := newWorld(t, false, "shop submit")
	w.unwatch()
	age, session := &w.access.tokens.age, w.session("shop")
	age.checked.Store(new(time.Time))
	w.wantSQL(session, "SELECT 1", "57P03")
	for _, step := range []struct {
		checked time.Time
		want    int
	}{{time.Now(), http.StatusOK}, {time.Time{}, http.StatusServiceUnavailable}} {
		age.checked.Store(&step.checked)
		if got := w.request("shop", "/v1/head", nil).StatusCode; got != step.want {
			t.Errorf("after a check at %s, a read has status %d", step.checked, got)
		}
	}
}

func TestSuspensionEndsReadsOnBothPorts(t *testing.T) {
	w := newWorld(t, false, "shop submit")
	session, feed := w.session("shop"), w.request("shop", "/v1/entries?follow=1", nil)
	w.unwatch()
	w.access.tokens.age.checked.Store(new(time.Time))
	w.access.tokens.checkAge()
	if _, err := io.ReadAll(feed.Body); !errors.Is(err, io.ErrUnexpectedEOF) {
		t.Errorf("the feed ends with %v", err)
	}
	if _, err := session.ReceiveMessage(t.Context()); stateOf(err) != "57P03" {
		t.Errorf("the session ends with %v", err)
	}
	if _, err := w.login("shop", ""); stateOf(err) != "57P03" {
		t.Errorf("a login gives %v", err)
	}
	for _, path := range []string{"/v1/head", "/metrics", "/readyz?check=reads"} {
		refusal := w.request("shop", path, nil)
		body, _ := io.ReadAll(refusal.Body)
		if refusal.StatusCode != http.StatusServiceUnavailable ||
			!strings.Contains(string(body), "--accept-old-tokens") {
			t.Errorf("%s gives %s: %s", path, refusal.Status, body)
		}
	}
	w.access.tokens.poll(w.options.Log)
	w.wantSQL(w.session("shop"), "SELECT 1", "")
}
