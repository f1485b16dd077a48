package main

import (
	"bytes"
	"context"
	"flag"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"juno/internal/sys/launch"
	"juno/internal/test/awstest"
)

var servicesFlag = flag.Bool("services", false, "fail over on the MinIO in PATH")

const (
	failoverBucket = "s3://vault/books"
	failoverPayers = 32
	// failoverEvery is the pause between rounds. It is short, so that most failures interrupt one.
	failoverEvery = "100ms"
)

// failovers is a ledger whose primary moves from machine to machine, with its archive on MinIO.
type failovers struct {
	site
	minio    *url.URL
	machines int
	primary  *failoverHost
	// bystander follows the archive through all promotions, and is never promoted.
	bystander *failoverHost
	// history has the acknowledged payments that every later primary must have.
	history []string
	// lost counts the acknowledged payments that a failover has left behind, and abandoned counts
	// those of them that could also be listed from the archive.
	lost, abandoned int
}

// failoverHost is a machine with one directory, and its own network link to the bucket.
type failoverHost struct {
	site
	name     string
	link     *link
	gateway  served
	follower *launch.Process
}

// TestFailoversOnS3 takes one ledger through ten planned switch-overs, ten crashes and ten
// partitions, while 32 callers pay. It uses only the commands of docs/FAILOVER.md.
func TestFailoversOnS3(t *testing.T) {
	if !*servicesFlag {
		t.Skip("only with -services: make test-services")
	}
	f := &failovers{site: newSite(t)}
	minio, stop, err := awstest.StartMinIO("vault")
	f.must(err)
	t.Cleanup(stop)
	f.minio = minio
	f.primary = f.newMachine()
	f.create(f.primary.name)
	f.run("backup", f.primary.name, "saved")
	f.primary.start()
	f.awaitRound(f.primary.gateway)
	f.bystander = f.newStandby()
	for range 5 {
		original := f.primary
		f.switchOver(f.newStandby())
		f.switchOver(original)
		for range 2 {
			f.crash(f.newStandby())
			f.partition(f.newStandby())
		}
	}
	f.must(f.primary.gateway.Stop())
	f.primary.run("verify", failoverBucket)
	f.primary.run("restore", failoverBucket, "restored")
	if !maps.Equal(f.references("restored"), f.references(f.primary.name)) {
		t.Error("the archive does not restore to the history of the primary")
	}
	t.Logf("%d payments kept; %d left behind, of which the archive lists %d", len(f.history),
		f.lost, f.abandoned)
	if f.abandoned == 0 {
		t.Error("no late upload had a payment")
	}
}

func (f *failovers) newMachine() *failoverHost {
	f.machines++
	name := fmt.Sprint("machine", f.machines)
	m := &failoverHost{site: f.site, name: name, link: newLink(f.minio)}
	server := httptest.NewServer(m.link)
	f.t.Cleanup(server.Close)
	f.t.Cleanup(m.link.heal)
	m.env = append(append(os.Environ(), awstest.Environment()...), "AWS_ENDPOINT_URL="+server.URL)
	return m
}

func (f *failovers) newStandby() *failoverHost {
	m := f.newMachine()
	m.follower = m.launch("restore", failoverBucket, m.name, "--update", "--follow", "--every",
		"1s", "--keys", "saved")
	f.awaitOutput(m.follower, "has the whole archive")
	return m
}

func (m *failoverHost) launch(words ...string) *launch.Process {
	p, err := launch.Start(m.command(words...), "")
	m.must(err)
	m.t.Cleanup(p.Kill)
	return p
}

func (m *failoverHost) start() {
	m.gateway = m.serve("gateway", m.name, "--archive", failoverBucket, "--archive-every",
		failoverEvery)
}

// switchOver stops the primary cleanly, which must lose nothing.
func (f *failovers) switchOver(to *failoverHost) {
	old, load := f.primary, f.startLoad()
	f.must(old.gateway.Stop())
	f.history = append(f.history, load.stop()...)
	f.promote(to)
	f.wantOnlyPrimary(old)
}

// crash kills the primary.
func (f *failovers) crash(to *failoverHost) {
	old, load := f.primary, f.startLoad()
	old.gateway.Kill()
	acknowledged := load.stop()
	f.promote(to)
	f.account(old, acknowledged)
	f.wantOnlyPrimary(old)
}

// partition cuts the primary off from the bucket in the middle of an upload. It goes on paying,
// also after the promotion. When the link returns, that upload arrives late.
func (f *failovers) partition(to *failoverHost) {
	old, load := f.primary, f.startLoad()
	f.until("an upload", old.link.cutAtUpload())
	f.promote(to)
	load.awaitMore()
	f.awaitArchived()
	old.link.heal()
	f.until("the fence", func() bool {
		status, _ := old.gateway.call(http.MethodGet, "/readyz", "")
		return status == http.StatusServiceUnavailable
	})
	acknowledged := load.stop()
	if got, want := old.gateway.pay("fenced"), http.StatusServiceUnavailable; got != want {
		f.t.Errorf("%s answers a payment with %d, want %d", old.name, got, want)
	}
	wantExitCode(f.t, old.gateway.Stop(), 1)
	f.account(old, acknowledged)
	f.wantOnlyPrimary(old)
}

func (f *failovers) promote(m *failoverHost) {
	f.t.Logf("%s: %s", m.name, strings.TrimSpace(m.run("promote", m.name)))
	if m.follower != nil {
		f.must(m.follower.Wait())
	}
	f.primary = m
	m.start()
}

var abandonedRemedy = regexp.MustCompile(`juno restore \S+ COPY --writer \S+`)

// account requires that each payment which the old primary has acknowledged is in the history of
// the new one, or can be listed from the old one. It also lists the newly abandoned entries of the
// archive, with the command that juno status prints.
func (f *failovers) account(old *failoverHost, acknowledged []string) {
	kept, listed := f.references(f.primary.name), old.run("log", old.name)
	status, _ := f.primary.command("status", f.primary.name).CombinedOutput() // checked later
	archived := ""
	if newest := abandonedRemedy.FindString(string(status)); newest != "" {
		dir := old.name + "-abandoned"
		f.primary.run(strings.Fields(strings.Replace(newest, "COPY", dir, 1))[1:]...)
		archived = f.run("log", dir)
	}
	for _, reference := range acknowledged {
		switch quoted := `\"` + reference + `\"`; {
		case kept[reference]:
			f.history = append(f.history, reference)
		case !strings.Contains(listed, quoted):
			f.t.Fatalf("payment %s is in neither %s nor %s", reference, f.primary.name, old.name)
		case strings.Contains(archived, quoted):
			f.lost, f.abandoned = f.lost+1, f.abandoned+1
		default:
			f.lost++
		}
	}
}

// wantOnlyPrimary requires that the primary is ready, archived and complete, that its stopped
// predecessor does not pay when it is started again, and that another standby follows the change.
func (f *failovers) wantOnlyPrimary(old *failoverHost) {
	last := f.awaitArchived()
	if status, why := f.primary.gateway.call(http.MethodGet, "/readyz", ""); status != 200 {
		f.t.Fatalf("%s is not ready: %s", f.primary.name, why)
	}
	f.primary.run("status", f.primary.name)
	f.wantPayments(f.primary.name, f.history)
	returned := old.launch("gateway", old.name, "--listen", "127.0.0.1:0", "--archive",
		failoverBucket)
	wantExitCode(f.t, returned.Wait(), 1)
	f.awaitOutput(returned, "another copy has taken over")
	f.awaitOutput(f.bystander.follower, "has the whole archive, up to entry "+last+",")
}

// awaitArchived makes a payment, and waits until a round has archived it. It returns its index.
func (f *failovers) awaitArchived() (index string) {
	gateway, reference := f.primary.gateway, fmt.Sprint("probe-", len(f.history))
	gateway.mustPay(f.t, reference)
	f.history = append(f.history, reference)
	f.until("a round of "+f.primary.name, func() bool {
		index = gateway.metric("juno_head_index")
		return gateway.metric("juno_archived_index") == index
	})
	return index
}

// payLoad is many callers who pay at one gateway.
type payLoad struct {
	site
	cancel func()
	paying sync.WaitGroup

	mu           sync.Mutex
	acknowledged []string
}

// startLoad lets the callers pay at the primary, and returns once they have made some payments.
func (f *failovers) startLoad() *payLoad {
	ctx, cancel := context.WithCancel(f.t.Context())
	l, gateway, before := &payLoad{site: f.site, cancel: cancel}, f.primary.gateway, len(f.history)
	for payer := range failoverPayers {
		l.paying.Go(func() {
			for n := 0; ctx.Err() == nil; n++ {
				reference := fmt.Sprintf("p-%d-%d-%d", before, payer, n)
				if gateway.pay(reference)/100 == 2 {
					l.mu.Lock()
					l.acknowledged = append(l.acknowledged, reference)
					l.mu.Unlock()
				}
				// The pause grows, so that a slow machine does not make the history ever longer.
				<-time.After(time.Duration(n) * 5 * time.Millisecond)
			}
		})
	}
	// A failure should meet an archive that has some of these payments.
	archived := gateway.metric("juno_archived_index")
	f.until("a round", func() bool { return gateway.metric("juno_archived_index") != archived })
	l.awaitMore()
	return l
}

func (l *payLoad) count() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.acknowledged)
}

func (l *payLoad) awaitMore() {
	want := l.count() + 5*failoverPayers
	l.until("more payments", func() bool { return l.count() >= want })
}

func (l *payLoad) stop() (acknowledged []string) {
	l.cancel()
	l.paying.Wait()
	return l.acknowledged
}

// link forwards requests to the bucket. While it is cut, it delays them, as a network does.
type link struct {
	proxy *httputil.ReverseProxy

	mu     sync.Mutex
	armed  bool          // the next upload of entries cuts the link
	healed chan struct{} // nil unless the link is cut
}

func newLink(bucket *url.URL) *link {
	proxy := httputil.NewSingleHostReverseProxy(bucket)
	proxy.ErrorHandler = func(w http.ResponseWriter, _ *http.Request, _ error) {
		w.WriteHeader(http.StatusBadGateway) // unlike the default, this logs no killed caller
	}
	return &link{proxy: proxy}
}

// cutAtUpload cuts the link at the next upload of entries, and returns a test for that moment.
func (l *link) cutAtUpload() (isCut func() bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.armed = true
	return func() bool {
		l.mu.Lock()
		defer l.mu.Unlock()
		return l.healed != nil
	}
}

func (l *link) heal() {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.healed != nil {
		close(l.healed)
		l.healed = nil
	}
}

// ServeHTTP implements http.Handler.
func (l *link) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		panic(http.ErrAbortHandler)
	}
	l.mu.Lock()
	if l.armed && r.Method == http.MethodPut && strings.HasSuffix(r.URL.Path, ".juno") {
		l.armed, l.healed = false, make(chan struct{})
	}
	healed := l.healed
	l.mu.Unlock()
	if healed != nil {
		<-healed
		// A delayed upload arrives even if its sender has given up.
		ctx, cancel := context.WithCancel(context.WithoutCancel(r.Context()))
		defer cancel()
		r = r.WithContext(ctx)
	}
	r.Body = io.NopCloser(bytes.NewReader(body))
	l.proxy.ServeHTTP(w, r)
}
