package serve

import (
	"flag"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// restart opens the ports again with further flags.
func (w *world) restart(flags string) error {
	o, set := w.options, flag.NewFlagSet("", flag.ContinueOnError)
	o.Add(set)
	o.Flags = w.options.Flags
	w.must(set.Parse(strings.Fields(flags)))
	next, err := Start(w.backend, o)
	if err == nil {
		w.must(w.Close())
		w.Server = next
	}
	return err
}

// forward sends a request as a proxy does, and checks its status. A body makes it a POST.
func (w *world) forward(status int, path, body string, headers ...string) *http.Response {
	w.Helper()
	r, err := http.NewRequestWithContext(w.Context(), "GET", w.URL()+path, strings.NewReader(body))
	w.must(err)
	if body != "" {
		r.Method = "POST"
	}
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	if strings.HasPrefix(body, "{") {
		r.Header.Set("Content-Type", "application/json")
	}
	for _, header := range append(headers, "X-Forwarded-For: 192.0.2.1",
		"X-Forwarded-Proto: https", "X-Forwarded-Prefix: /ledger") {
		name, value, _ := strings.Cut(header, ": ")
		r.Header.Add(name, value)
	}
	response, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(r)
	w.must(err)
	w.Cleanup(func() { response.Body.Close() })
	if response.StatusCode != status {
		w.Errorf("%s %s %q: status %d, want %d", path, body, headers, response.StatusCode, status)
	}
	return response
}

func (w *world) wantBody(response *http.Response, want string) {
	w.Helper()
	if body, err := io.ReadAll(response.Body); !strings.Contains(string(body), want) {
		w.Errorf("want %s in %.3000s, %v", want, body, err)
	}
}

// wantLogged checks fields, separated by |, of the next line about a caller.
func (w *world) wantLogged(fields string) {
	w.Helper()
	got := w.event("", "read", "write", "login", "login_failed")
	for field := range strings.SplitSeq("event="+fields, "|") {
		if name, value, _ := strings.Cut(field, "="); fmt.Sprint(got[name]) != value {
			w.Errorf("want %s in %v", field, got)
		}
	}
}

func TestProxyNamesTheUser(t *testing.T) {
	testenv.Slow(t)
	w := newWorld(t, false, "ann read", "shop submit", "till accounts=till read")
	if w.restart("--user-header X-User") == nil {
		t.Error("--user-header is accepted without a proxy")
	}
	w.must(w.restart("--user-header X-User --trusted-proxy 127.0.0.2"))
	w.forward(401, "/v1/head", "", "X-User: ann")
	w.must(w.restart("--trusted-proxy 127.0.0.1 --pg="))

	const command = `{"text":"CreateAccount a"}`
	bearer := "Authorization: Bearer " + secret("shop")
	w.forward(401, "/v1/head", "")
	w.forward(200, "/v1/head", "", bearer)
	w.forward(400, "/v1/head", "", "X-User: shop", "X-User: ann")
	w.wantBody(w.forward(403, "/", "", "X-User: <b>", "Accept: text/html", bearer), "&lt;b&gt;")
	w.forward(403, "/v1/commands", command, "X-User: ann", bearer)
	w.forward(403, "/v1/commands", command, "X-User: shop", "Sec-Fetch-Site: cross-site")
	w.forward(403, "/v1/commands", command, "X-User: shop", "Origin: https://a.example")
	w.forward(200, "/v1/commands", command, "X-User: shop")
	w.wantLogged("write|token=shop|address=192.0.2.1") // and nothing before, without --access-log
	w.wantBody(w.forward(200, "/v1/accounts", "", "X-User: ann"), `["a",`)
	w.wantBody(w.forward(200, "/v1/accounts", "", "X-User: till"), `"count":0`)

	feed := w.forward(200, "/v1/entries?follow=1", "", "X-User: ann")
	lines := tokenLines(t, "shop submit", "till read") +
		fmt.Sprintf("shop %064d read\ntill %064d read\n", 1, 2)
	w.reload("tokens", lines, "reloaded")
	if _, err := io.ReadAll(feed.Body); err == nil {
		t.Error("the feed of a removed user ends without an error")
	}
	w.forward(403, "/v1/head", "", "X-User: shop")
	w.forward(200, "/v1/head", "", "X-User: till")
}

func TestRedirectsStayUnderThePrefix(t *testing.T) {
	testenv.Slow(t)
	w := newWorld(t, false, "ann read")
	form := "token=" + secret("ann") + "&next="
	for _, prefix := range []string{"", "/ledger"} {
		for next, want := range map[string]string{
			"/journal?text=a%26b": "/journal?text=a%26b", "": "/", "//a.example": "/",
			"https://a.example/x": "/", `/\a.example`: "/%5Ca.example", "/%2e%2e/x": "/x",
			"///a.example": "/a.example", "/a\r\nB: c": "/", "javascript:x": "/",
		} {
			got := w.forward(303, "/token", form+url.QueryEscape(next))
			if c := got.Cookies()[0]; got.Header.Get("Location") != prefix+want ||
				c.Path != prefix+"/" || c.Secure != (prefix != "") {
				t.Errorf("prefix %q, next %q: %v", prefix, next, got.Header)
			}
		}
		w.must(w.restart("--trusted-proxy 127.0.0.1"))
	}
	w.forward(403, "/token", form, "Sec-Fetch-Site: cross-site")
	w.forward(403, "/sign-out", form, "Sec-Fetch-Site: cross-site")
	if to := w.forward(307, "//tree?at=1", "").Header.Get("Location"); to != "/ledger/tree?at=1" {
		t.Errorf("a doubled slash leads to %s", to)
	}
	w.wantBody(w.forward(200, "/openapi.json", ""), `{"servers":[{"url":"/ledger"}],`)
	for status, page := range map[int]string{401: "/tree?at=1", 403: "/sql?sql=x"} {
		w.wantBody(w.forward(status, page, "", "Accept: text/html", "Sec-Fetch-Site: cross-site",
			"Sec-Fetch-Mode: navigate", "Sec-Fetch-Dest: document"), `<a href="/ledger`+page+`">`)
	}
}

func TestAccessLog(t *testing.T) {
	testenv.Slow(t)
	w := newWorld(t, false, "ann submit")
	w.must(w.restart("--access-log --user-header X-User --trusted-proxy 127.0.0.1"))
	bearer := "Authorization: Bearer " + secret("ann")
	w.forward(200, "/livez", "")
	w.forward(401, "/", "")
	w.forward(400, "/v1/entries?follow=1&token="+secret("ann"), "", bearer)
	w.wantLogged("read|token=ann|address=192.0.2.1|path=/v1/entries?follow=1&token=[token]")
	w.forward(200, "/v1/query", `{"sql":"SELECT :a","args":{"a":"b"}}`, "X-User: ann")
	w.wantLogged(`read|token=ann|port=http|sql=SELECT :a|args=a="b"`)
	const insert = "INSERT INTO accounts (name) SELECT misspelled FROM accounts"
	w.forward(400, "/v1/commands", `{"sql":"`+insert+`"}`, bearer)
	w.wantLogged("read|sql=" + insert)
	w.forward(401, "/", "", bearer+"x", "Accept: text/html")
	w.wantLogged("login_failed|token=|address=192.0.2.1|why=unknown token")
	w.forward(403, "/", "", `X-User: bob" x`)
	w.wantLogged(`login_failed|token=bob" x|why=unknown user`)
	w.forward(401, "/token", "token="+secret("bob"))
	w.wantLogged("login_failed|why=unknown token")
	w.forward(303, "/token", "token="+secret("ann"))
	w.wantLogged("login|token=ann|port=http")

	ann := w.session("ann")
	w.wantLogged("login|token=ann|port=postgres")
	for _, text := range []string{
		"SELECT * FROM accounts", "COPY accounts TO STDOUT",
		"DECLARE c CURSOR WITH HOLD FOR SELECT 1",
		"INSERT INTO accounts (name) SELECT name FROM accounts WHERE name = 'z'",
	} {
		w.wantSQL(ann, text, "")
		w.wantLogged("read|token=ann|port=postgres|sql=" + text)
	}
	w.must(ann.ExecParams(t.Context(), "SELECT $1", [][]byte{{'a'}}, nil, nil, nil).Read().Err)
	w.wantLogged(`read|sql=SELECT $1|args="a"`)
	w.reload("tokens", fmt.Sprintf("ann %064d read\n", 1), "reloaded")
	for user, want := range map[string]string{
		"ann": "token=ann|why=wrong password", secret("ann"): "token=|why=unknown user",
	} {
		if _, err := w.login(user, ""); stateOf(err) != "28P01" {
			t.Errorf("login of %s: %v", user, err)
		}
		w.wantLogged("login_failed|port=postgres|" + want)
	}
}
