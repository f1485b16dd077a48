//go:build integration && unix

package explorer_test

import (
	"bufio"
	"crypto/sha256"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"juno/internal/serve/gateway"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

const proxiedToken = "secret-of-ann"

// proxied is a gateway process over the scene, behind nginx.
type proxied struct {
	*testing.T
	dir     string
	url     string // with the prefix
	client  *http.Client
	gateway *exec.Cmd
}

// nginxOfManual returns the manual's configuration, and its lines for single sign-on.
func nginxOfManual(t *testing.T) (config, signOn string) {
	manual, err := os.ReadFile(filepath.Join("..", "..", "..", "docs", "reference", "HTTP.md"))
	if err != nil {
		t.Fatal(err)
	}
	blocks := regexp.MustCompile("(?s)```nginx\n(.*?)```").FindAllStringSubmatch(string(manual), -1)
	return blocks[0][1], blocks[1][1]
}

// behindNginx serves the scene.
func behindNginx(t *testing.T, config string, flags ...string) *proxied {
	if !*browserFlag {
		t.Skip("only with -browser: make test-clients")
	}
	books := serve(t, gateway.Options{}).ledger
	if err := books.Close(); err != nil {
		t.Fatal(err)
	}
	return proxyOf(t, config, append([]string{books.Directory().Path}, flags...)...)
}

// proxyOf changes only the ports and the directory of a configuration.
func proxyOf(t *testing.T, config string, args ...string) *proxied {
	p := &proxied{T: t, dir: t.TempDir()}
	p.writeCertificate()
	p.write("tokens", fmt.Appendf(nil, "ann %x submit\n", sha256.Sum256([]byte(proxiedToken))))
	p.gateway = p.command(testenv.Juno(t), append([]string{
		"gateway", "--listen", "127.0.0.1:0", "--sign-as", "alice", "--tokens", "tokens",
		"--trusted-proxy", "127.0.0.1",
	}, args...)...)
	p.gateway.Env = append(p.gateway.Env, "TMPDIR="+p.dir+"/missing") // so that it cannot spool
	upstream := p.start(p.gateway, " is served at ")

	address := testcluster.Address(t, 1)
	p.url = "https://" + address + "/ledger"
	config = strings.NewReplacer("listen 443", "listen "+address, "/etc/nginx", p.dir,
		"http://127.0.0.1:7180", upstream).Replace(config)
	p.write("nginx.conf", []byte(`daemon off; master_process off; pid nginx.pid; events {}
		error_log stderr notice; http { access_log off; client_body_temp_path t; proxy_temp_path t;
		fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;`+config+"}"))
	t.Setenv("PATH", os.Getenv("PATH")+":/usr/sbin")
	// It logs its limits when its port is open.
	p.start(p.command("nginx", "-p", p.dir, "-c", "nginx.conf", "-e", "stderr"), "RLIMIT_NOFILE")
	return p
}

func (p *proxied) must(err error) {
	p.Helper()
	if err != nil {
		p.Fatal(err)
	}
}

func (p *proxied) write(name string, content []byte) {
	p.must(os.WriteFile(filepath.Join(p.dir, name), content, 0o600))
}

// writeCertificate borrows the certificate of package httptest.
func (p *proxied) writeCertificate() {
	s := httptest.NewTLSServer(nil)
	p.Cleanup(s.Close)
	p.client = s.Client()
	p.client.Timeout = browserTime / 4
	key, err := x509.MarshalPKCS8PrivateKey(s.TLS.Certificates[0].PrivateKey)
	p.must(err)
	p.write("juno.key", pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}))
	p.write("juno.crt",
		pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: s.Certificate().Raw}))
}

// command returns a process that trusts the certificate, and ends with the test.
func (p *proxied) command(program string, args ...string) *exec.Cmd {
	c, cert := exec.CommandContext(p.Context(), program, args...), p.dir+"/juno.crt"
	c.Dir, c.Env = p.dir, append(os.Environ(), "SSL_CERT_FILE="+cert, "NODE_EXTRA_CA_CERTS="+cert)
	return c
}

// start waits until a process prints a text, and returns the rest of that line.
func (p *proxied) start(c *exec.Cmd, text string) string {
	out, err := c.StdoutPipe()
	p.must(err)
	c.Stderr = c.Stdout
	p.must(c.Start())
	p.Cleanup(func() { _ = c.Wait() })
	for lines := bufio.NewScanner(out); lines.Scan(); p.Log(lines.Text()) {
		if _, rest, found := strings.Cut(lines.Text(), text); found {
			go func() { _, _ = io.Copy(io.Discard, out) }()
			return rest
		}
	}
	p.Fatalf("%s has ended without printing %q", c, text)
	return ""
}

// ask sends a request with the token, and wants status 200. A body makes it a POST.
func (p *proxied) ask(path, body string) *http.Response {
	p.Helper()
	r, err := http.NewRequestWithContext(p.Context(), "GET", p.url+path, strings.NewReader(body))
	p.must(err)
	if body != "" {
		r.Method = "POST"
	}
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Authorization", "Bearer "+proxiedToken)
	response, err := p.client.Do(r)
	p.must(err)
	p.Cleanup(func() { response.Body.Close() })
	if response.StatusCode != http.StatusOK {
		p.Fatalf("%s: %s: %s", path, response.Status, read(p.T, response))
	}
	return response
}

func (p *proxied) pay() { p.ask("/v1/commands", `{"text":"transfer(alice->bob, 1.23 USD)"}`) }
