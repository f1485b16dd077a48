//go:build integration && unix

package explorer_test

import (
	"bufio"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"syscall"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"juno/internal/test/testenv"
)

// bareNginx has nginx's defaults, and so speaks HTTP/1.0 to the gateway.
const bareNginx = `server { listen 443 ssl; ssl_certificate juno.crt; ssl_certificate_key juno.key;
	location /ledger/ { proxy_pass http://127.0.0.1:7180/; } }`

// download returns a CSV file with rows of a kilobyte, which divides by zero in the row failing.
func (p *proxied) download(rows, failing int) io.Reader {
	return p.ask("/v1/query?format=csv&dialect=postgres&sql="+url.QueryEscape(fmt.Sprintf(
		"SELECT 1 / (n - %d), repeat('x', 1000) FROM generate_series(1, %d) n", failing, rows)),
		"").Body
}

func TestNginxStreams(t *testing.T) {
	manual, _ := nginxOfManual(t)
	for _, c := range []struct {
		name, config, flags string
		stop                syscall.Signal
	}{
		{"manual", manual, "", syscall.SIGKILL},
		{"defaults", bareNginx, "", syscall.SIGKILL},
		{"defaults and TLS", bareNginx, "--tls-cert juno.crt --tls-key juno.key", syscall.SIGTERM},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := behindNginx(t, c.config, strings.Fields(c.flags)...)
			feed := p.ask("/v1/entries?from=26&follow=1", "").Body
			p.pay()
			for lines := bufio.NewScanner(feed); !strings.Contains(lines.Text(), "1.23 USD"); {
				if !lines.Scan() {
					t.Fatalf("the feed lacks the payment: %v", lines.Err())
				}
			}
			whole, err := io.ReadAll(p.download(3000, 0))
			if lines := strings.Count(string(whole), "\n"); err != nil || lines != 3001 {
				t.Errorf("a download has %d lines: %v", lines, err)
			}
			if n, err := io.Copy(io.Discard, p.download(3000, 2999)); err == nil {
				t.Errorf("a failed download looks complete after %d bytes", n)
			}
			p.must(p.gateway.Process.Signal(c.stop))
			if _, err := io.Copy(io.Discard, feed); err == nil {
				t.Errorf("the gateway was %v, and its stream looks complete", c.stop)
			}
		})
	}
}

func TestNginxClients(t *testing.T) {
	manual, _ := nginxOfManual(t)
	p := behindNginx(t, manual)
	p.ask("/v1/accounts/"+url.PathEscape(scriptName), "")               // which has a slash
	p.ask("/v1/query", strings.Repeat(" ", 1<<20)+`{"sql":"SELECT 1"}`) // above nginx's default
	p.followWithLibraries()

	var delivered strings.Builder
	hook := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(&delivered, r.Body)
	}))
	p.write("token", []byte(proxiedToken))
	out, err := p.command(testenv.Juno(t), "feed", p.url, "--token", "token", "--to", hook.URL,
		"--cursor", "cursor", "--once").CombinedOutput()
	hook.Close()
	if err != nil || !strings.Contains(delivered.String(), "Rent for March") {
		t.Errorf("juno feed has delivered %d bytes: %v: %s", delivered.Len(), err, out)
	}
}

// followWithLibraries has each client library verify the first entry of the feed.
func (p *proxied) followWithLibraries() {
	for library, run := range map[string][]string{
		"python": {"/usr/bin/python3", "-Bc", `import juno
ledger = juno.Ledger(%q, token=%q)
print(juno.verify(ledger.receipt(next(iter(ledger.follow()))["index"]), ledger.hash)[0])`},
		"typescript": {"node", "-e", `import("./juno.js").then(async ({Ledger, verify}) => {
			const ledger = await Ledger.open(%q, {token: %q});
			for await (const entry of ledger.follow())
				return console.log(verify(await ledger.receipt(entry.index), ledger.hash)[0]);
		})`},
	} {
		c := p.command(run[0], run[1], fmt.Sprintf(run[2], p.url+"/", proxiedToken))
		c.Dir = "../../../clients/" + library
		if out, err := c.CombinedOutput(); err != nil || !strings.Contains(string(out), "proven") {
			p.Errorf("%s: %v: %s", library, err, out)
		}
	}
}

func TestNginxSignOn(t *testing.T) {
	manual, signOn := nginxOfManual(t)
	p := behindNginx(t, strings.Replace(manual, "proxy_pass", signOn+"proxy_pass", 1),
		"--user-header", "X-User")
	p.write("juno.passwd", []byte("ann:{PLAIN}word\nbob:{PLAIN}word\n"))
	for user, want := range map[string]int{"ann": 200, "bob": 403, "eve": 401} {
		r, err := http.NewRequestWithContext(t.Context(), "GET", p.url+"/journal", nil)
		p.must(err)
		r.SetBasicAuth(user, "word")
		r.Header.Set("X-User", "ann")
		response, err := p.client.Do(r)
		p.must(err)
		response.Body.Close()
		if response.StatusCode != want {
			t.Errorf("%s: status %d, want %d", user, response.StatusCode, want)
		}
	}
}

// enter types into an element, presses Enter, and waits for the next page.
func (b *browser) enter(selector, text string) {
	b.t.Helper()
	eval[any](b, fmt.Sprintf("document.querySelector(%q).focus()", selector))
	if _, err := chromedp.RunResponse(b.ctx, chromedp.KeyEvent(text+kb.Enter)); err != nil {
		b.t.Fatal(err)
	}
}

// strayLinks fetches a page, and returns its addresses that do not have the prefix exactly once.
const strayLinks = `fetch(%q, {headers: {Accept: "text/html"}}).then(r => r.text()).then(page =>
	[...page.matchAll(/ (?:href|src|action|hx-get|data-chart)="([^"#]+)"/g)].map(m => m[1])
	.filter(link => !/^\/ledger\/(?!ledger)/.test(link)))`

func TestNginxWebUI(t *testing.T) {
	manual, _ := nginxOfManual(t)
	p, b := behindNginx(t, manual), openBrowser(t, chromedp.IgnoreCertErrors)
	wanted := p.url + "/statement?account=alice"
	b.look(looks[2])
	b.open(wanted)
	b.enter("[name=token]", "mistyped")
	b.enter("[name=token]", proxiedToken)
	if got := eval[string](b, "location.href"); got != wanted {
		t.Fatalf("signing in leads to %s", got)
	}
	b.inspect("signed-in", wanted)
	eval[any](b, `HTMLAnchorElement.prototype.click = () => window.saved = true;
		document.querySelector("[data-receipt]").click()`)
	b.await("window.saved === true")
	eval[any](b, `document.querySelector("input[type=range]").focus()`)
	b.press(kb.ArrowLeft)
	b.await(fmt.Sprintf("location.href.startsWith(%q)", wanted+"&at="))
	b.enter("[name=q]", "11")
	b.await(`location.pathname === "/ledger/entries/11"`)
	b.open(p.url + "/verify")
	b.open(p.url)
	p.pay()
	b.await(`document.querySelector("#live").innerText.includes("1.23")`)
	b.silent(map[string]bool{wanted: true, p.url + "/token": true})

	for _, s := range sights {
		if stray := eval[[]string](b, fmt.Sprintf(strayLinks, p.url+s.path)); len(stray) > 0 {
			t.Errorf("%s has links to %q", s.path, stray)
		}
	}
	b.enter(".sign-out button", "")
	b.await(`location.pathname === "/ledger/" && !!document.querySelector("[name=token]")`)
}
