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

	"juno/datadir"
	"juno/internal/directory/copymark"
	"juno/internal/sys/vfs"
)

func TestUncheckedTokensBoundary(t *testing.T) {
	dir := &datadir.Directory{Path: t.TempDir()}
	if err := copymark.Set(vfs.OS{}, dir.Path); err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		f := newTokenFile(Options{Log: slog.New(slog.DiscardHandler)})
		f.shared = &sharedTokens{dir: dir}
		for age, want := range map[time.Duration]error{
			uncheckedMax: nil, uncheckedMax + 1: errUnchecked,
		} {
			f.shared.checked.Store(new(time.Now().Add(-age)))
			f.poll(f.options.Log)
			if !errors.Is(f.suspended, want) {
				t.Errorf("after %s, the tokens are suspended with %v", age, f.suspended)
			}
		}
	})
}

func TestSuspensionEndsReadsOnBothPorts(t *testing.T) {
	w := newWorld(t, false, "shop submit")
	session, feed := w.session("shop"), w.request("shop", "/v1/entries?follow=1", nil)
	w.unwatch()
	w.access.tokens.suspend(errUnchecked)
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
	w.access.tokens.suspend(nil)
	w.wantSQL(w.session("shop"), "SELECT 1", "")
}
