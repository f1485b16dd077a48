package chart

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"flag"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"juno/internal/sys/launch"
	"juno/internal/test/testcluster"
)

var (
	withHelm       = flag.Bool("helm", false, "render the chart and run it (make test-services)")
	withKubernetes = flag.Bool("kubernetes", false, "start an API server (make test-kubernetes)")
)

const (
	repository = "../../.."
	// chartPath is the chart of the working tree, and releasedPath that of 0.5.0.
	chartPath, releasedPath = "chart", "released"
)

// workstation is the directory of an operator. It has both charts, and the manual's values.yaml.
type workstation struct {
	*testing.T
	dir string
	env []string
}

func newWorkstation(t *testing.T, enabled bool) *workstation {
	if !enabled {
		t.Skip("make test-services or make test-kubernetes runs it")
	}
	t.Parallel()
	w := &workstation{T: t, dir: t.TempDir()}
	w.env = []string{
		"HOME=" + w.dir, "KUBECONFIG=" + w.path("kubeconfig"),
		"PATH=" + w.path("bin") + ":" + os.Getenv("PATH"),
	}
	w.must(os.CopyFS(w.path(chartPath), os.DirFS(repository+"/deploy/helm/juno")))
	released, err := exec.Command("git", "-C", repository, "archive", "--prefix="+releasedPath+"/",
		"d5df7d8:deploy/helm/juno").Output()
	w.must(err)
	w.write("released.tar", string(released))
	w.sh("tar -xf released.tar")
	w.write("values.yaml", w.manual("Install", "yaml"))
	return w
}

func (w *workstation) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

func (w *workstation) path(names ...string) string {
	return filepath.Join(w.dir, filepath.Join(names...))
}

func (w *workstation) write(name, text string) {
	w.must(os.MkdirAll(filepath.Dir(w.path(name)), 0o700))
	w.must(os.WriteFile(w.path(name), []byte(text), 0o600))
}

func (w *workstation) read(name string) string {
	text, err := os.ReadFile(w.path(name))
	w.must(err)
	return string(text)
}

// manual returns the first code block in a language after a heading.
func (w *workstation) manual(heading, language string) string {
	w.Helper()
	page, err := os.ReadFile(filepath.Join(repository, "docs/operate/KUBERNETES.md"))
	w.must(err)
	block := regexp.MustCompile("(?s)# " + heading + "\n.*?```" + language + "\n(.*?)```").
		FindSubmatch(page)
	if block == nil {
		w.Fatalf("the manual has no %s under %q", language, heading)
	}
	return string(block[1])
}

func (w *workstation) command(script string) *exec.Cmd {
	command := exec.Command("bash", "--norc", "-ec", script)
	command.Dir, command.Env = w.dir, w.env
	return command
}

// sh runs a script that must succeed, and returns all its output.
func (w *workstation) sh(script string) string {
	w.Helper()
	out, err := w.command(script).CombinedOutput()
	if err != nil {
		w.Fatalf("%s: %v\n%s", script, err, out)
	}
	return string(out)
}

// refused runs a script that must fail with a message.
func (w *workstation) refused(script, message string) {
	w.Helper()
	out, err := w.command(script).CombinedOutput()
	if err == nil {
		w.Fatalf("%s succeeded:\n%s", script, out)
	}
	w.contains(string(out), message)
}

func (w *workstation) contains(text string, parts ...string) {
	w.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			w.Fatalf("no %q in\n%s", part, text)
		}
	}
}

// until waits until what get returns contains want.
func (w *workstation) until(want string, get func() string) {
	w.Helper()
	w.must(testcluster.Poll(w.Context(), func() error {
		if got := get(); !strings.Contains(got, want) {
			return fmt.Errorf("no %q in\n%s", want, got)
		}
		return nil
	}))
}

// start runs a process at most until the test ends.
func (w *workstation) start(command *exec.Cmd, log string) *launch.Process {
	w.Helper()
	p, err := testcluster.Spawn(w, command, w.path(log))
	w.must(err)
	return p
}

// writeCertificate writes tls.crt, self-signed for the loopback address, and tls.key.
func (w *workstation) writeCertificate() {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	w.must(err)
	template := &x509.Certificate{
		NotAfter: time.Now().Add(time.Hour), IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
	}
	signed, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	w.must(err)
	private, err := x509.MarshalECPrivateKey(key)
	w.must(err)
	encode := func(kind string, bytes []byte) string {
		return string(pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: bytes}))
	}
	w.write("tls.crt", encode("CERTIFICATE", signed))
	w.write("tls.key", encode("EC PRIVATE KEY", private))
}
