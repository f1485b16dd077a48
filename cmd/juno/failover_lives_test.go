//go:build unix

package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"juno/internal/directory/copymark"
	"juno/internal/sys/launch"
	"juno/internal/test/awstest"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

var (
	servicesFlag = flag.Bool("services", false, "fail over on the MinIO in PATH")
	livesSeed    = flag.Uint64("lives.seed", 1, "first seed of the lives of two gateways")
	livesCount   = flag.Uint64("lives", 2, "number of those lives")
)

const (
	lifeEvents, lifePayers = 6, 4
	// lifePatience is how long a caller waits for a gateway, which may be frozen or cut off.
	lifePatience = 2 * time.Second
)

// TestFailoversInAFolder kills, freezes, cuts off, clones and promotes two gateways under load. No
// payment that any of them has acknowledged or shown may be lost, doubled or contradicted. No
// default read may lack one, and no revoked token may be admitted.
func TestFailoversInAFolder(t *testing.T) {
	testenv.Long(t)
	liveAll(t, nil)
}

// TestFailoversOnS3 is TestFailoversInAFolder with the archive on MinIO.
func TestFailoversOnS3(t *testing.T) {
	if !*servicesFlag {
		t.Skip("only with -services: make test-services")
	}
	minio, stop, err := awstest.StartMinIO("vault")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	liveAll(t, minio)
}

func liveAll(t *testing.T, minio *url.URL) {
	for seed := *livesSeed; seed < *livesSeed+*livesCount; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			l := &pairLife{site: newSite(t), Rand: rand.New(rand.NewPCG(seed, 1)), minio: minio}
			l.prefix, l.paid, l.shown = fmt.Sprint(seed), map[string]string{}, map[string]string{}
			l.live()
		})
	}
}

// pairLife is one life of a primary and its standby. Its model is what the callers were told.
type pairLife struct {
	site
	*rand.Rand
	minio  *url.URL // nil if the archive is a folder
	prefix string   // of the archive in the bucket
	// primary is the machine that must accept payments after an event.
	primary, standby *lifeMachine
	clones           int

	mu sync.Mutex
	// urls has every gateway that may be running.
	urls map[*lifeMachine]string
	// paid has the entry of each acknowledged reference, and shown the hash of each shown entry.
	paid, shown map[string]string
	// revoked has the tokens for which juno token revoke has succeeded.
	revoked []string
}

// lifeMachine has one directory, and its own way to the archive.
type lifeMachine struct {
	site
	name, archive string
	way           *link // nil if the archive is a folder
	cut, heal     func()
	gateway       served
}

var pairEvents = map[string]func(*pairLife){
	"promote":             (*pairLife).switchOver,
	"restart":             func(l *pairLife) { l.restart(l.primary, func() {}) },
	"restart the standby": func(l *pairLife) { l.restart(l.standby, func() {}) },
	"crash":               func(l *pairLife) { l.restart(l.primary, l.switchOver) },
	"freeze":              func(l *pairLife) { l.frozen(l.primary, l.switchOver) },
	"cut off": func(l *pairLife) {
		defer l.primary.heal()
		l.primary.cut()
		l.switchOver()
	},
	"crash while cut off": func(l *pairLife) {
		defer l.primary.heal()
		l.primary.cut()
		<-time.After(time.Duration(l.IntN(200)) * time.Millisecond)
		l.primary.gateway.Kill()
		l.must(l.launch(l.primary))
	},
	"fail to start": (*pairLife).failToStart,
	"disturb":       (*pairLife).disturb,
	"revoke":        (*pairLife).revoke,
	"promote both":  (*pairLife).promoteBoth,
	"clone":         (*pairLife).clone,
}

func (l *pairLife) live() {
	l.urls = map[*lifeMachine]string{}
	l.must(os.Mkdir(l.path("vault"), 0o700))
	l.primary, l.standby = l.newMachine("east"), l.newMachine("west")
	l.create("east")
	l.run("backup", "east", "saved")
	l.start(l.primary)
	l.standby.run("restore", l.standby.archive, "west", "--keys", "saved")
	l.start(l.standby)
	ctx, stop := context.WithCancel(l.t.Context())
	var load sync.WaitGroup
	defer load.Wait()
	defer stop()
	for payer := range lifePayers {
		load.Go(func() { l.call(ctx, payer) })
	}
	names := slices.Sorted(maps.Keys(pairEvents))
	for range lifeEvents {
		l.awaitPayments()
		name := names[l.IntN(len(names))]
		l.t.Logf("%s, with the primary %s", name, l.primary.name)
		pairEvents[name](l)
	}
	l.awaitPayments()
	// The end is a crash, so that only the tail has the last payments.
	l.primary.gateway.Kill()
	l.standby.gateway.Kill()
	stop()
	load.Wait()
	l.check()
}

func (l *pairLife) newMachine(name string) *lifeMachine {
	if l.minio != nil {
		link := newLink(l.minio)
		m := &lifeMachine{site: l.withEndpoint(link), name: name, archive: "s3://vault/" + l.prefix}
		m.way, m.cut, m.heal = link, func() { l.cutAtRandom(link) }, link.heal
		l.t.Cleanup(link.heal)
		return m
	}
	m := &lifeMachine{site: l.site, name: name, archive: l.path(name + "-mount")}
	m.cut = func() { l.must(os.Remove(m.archive)) }
	m.heal = func() { l.must(errors.Join(os.RemoveAll(m.archive), os.Symlink("vault", m.archive))) }
	m.heal()
	return m
}

// launch starts a gateway, and does not wait for it. All have the same flags, except for more.
func (l *pairLife) launch(m *lifeMachine, more ...string) (err error) {
	tokens := l.tokenFile(m)
	m.gateway = served{log: filepath.Join(l.t.TempDir(), "log")}
	m.gateway.Process, err = launch.Start(m.command(append([]string{
		"gateway", m.name, "--listen", "127.0.0.1:0", "--sign-as", "bank", "--archive", m.archive,
		"--archive-every", "300ms", "--standby", "--tokens", tokens,
	}, more...)...), m.gateway.log)
	if err == nil {
		l.t.Cleanup(m.gateway.Kill)
	}
	return err
}

func (l *pairLife) start(m *lifeMachine) {
	l.must(l.launch(m))
	l.awaitPort(m)
}

// awaitPort waits until a gateway listens, and tells the callers of it. It must not have exited.
func (l *pairLife) awaitPort(m *lifeMachine) {
	p := &m.gateway
	l.until("the port", func() bool { return servedAt.MatchString(l.output(*p)) || !p.Running() })
	if !p.Running() {
		l.t.Fatal(m.name, p.Failure())
	}
	p.url = servedAt.FindStringSubmatch(l.output(*p))[1]
	l.mu.Lock()
	defer l.mu.Unlock()
	l.urls[m] = p.url
}

func (l *pairLife) switchOver() {
	l.standby.run("promote", l.standby.name)
	l.primary, l.standby = l.standby, l.primary
	l.awaitPaymentsAt(l.primary)
}

func (l *pairLife) restart(m *lifeMachine, meanwhile func()) {
	m.gateway.Kill()
	meanwhile()
	l.start(m)
}

func (l *pairLife) frozen(m *lifeMachine, meanwhile func()) {
	l.must(m.gateway.Signal(syscall.SIGSTOP))
	meanwhile()
	l.must(m.gateway.Signal(syscall.SIGCONT))
}

// promoteBoth lets two operators race. Either may win, so a third one decides afterwards.
func (l *pairLife) promoteBoth() {
	var racing sync.WaitGroup
	for _, m := range []*lifeMachine{l.primary, l.standby} {
		racing.Go(func() { _ = m.command("promote", m.name).Run() })
	}
	racing.Wait()
	l.switchOver()
}

// clone starts a snapshot of the primary's volume beside the primary. It may take over or not.
func (l *pairLife) clone() {
	l.clones++
	twin := &lifeMachine{site: l.primary.site, archive: l.primary.archive}
	twin.name = fmt.Sprint("clone", l.clones)
	l.frozen(l.primary, func() {
		l.until("a snapshot", func() bool {
			// A signal takes a moment to stop all threads, so the files must be the same twice.
			to := l.path(twin.name)
			l.must(os.RemoveAll(to))
			return copyLedger(l.path(l.primary.name), to) == nil &&
				exec.Command("diff", "-r", to+"/log", l.path(l.primary.name)+"/log").Run() == nil
		})
		l.must(os.Remove(l.path(twin.name + "/" + copymark.IdentityName)))
		if l.IntN(2) == 0 {
			l.start(twin)
		}
	})
	if twin.gateway.Process == nil {
		l.start(twin)
	}
	l.awaitPaymentsAt(nil)
	l.switchOver()
	twin.gateway.Kill()
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.urls, twin)
}

// awaitPayments requires that both gateways run, and that the primary acknowledges payments.
func (l *pairLife) awaitPayments() {
	l.awaitPort(l.primary)
	l.awaitPort(l.standby)
	l.awaitPaymentsAt(l.primary)
}

// awaitPaymentsAt waits for further payments of the callers, and for one at m unless that is nil.
func (l *pairLife) awaitPaymentsAt(m *lifeMachine) {
	count := func() int {
		l.mu.Lock()
		defer l.mu.Unlock()
		return len(l.paid)
	}
	want, probe := count()+lifePayers+l.IntN(10), fmt.Sprint("probe-", l.Uint64())
	err := testcluster.Until("payments", func() bool {
		return count() >= want && (m == nil || l.pay(m.gateway.url, probe))
	})
	if err != nil {
		l.t.Fatalf("%v\n%s\n%s", err, l.output(l.primary.gateway), l.output(l.standby.gateway))
	}
}

// call pays and reads at random gateways. It repeats each payment until one acknowledges it.
func (l *pairLife) call(ctx context.Context, payer int) {
	for n := 0; ctx.Err() == nil; <-time.After(5 * time.Millisecond) {
		l.mu.Lock()
		urls := slices.Collect(maps.Values(l.urls))
		l.mu.Unlock()
		at := urls[rand.IntN(len(urls))]
		if l.pay(at, fmt.Sprintf("p-%d-%d", payer, n)) {
			n++
		}
		l.read(urls[rand.IntN(len(urls))])
		l.tryRevoked(at)
	}
}

var (
	shownHead = regexp.MustCompile(`"head":\{"index":(\d+),"hash":"(\w+)"`)
	paidAt    = regexp.MustCompile(`"index":(\d+)`)
)

func (l *pairLife) pay(gateway, reference string) (acknowledged bool) {
	body := ask(l.token(), gateway+"/v1/journal", paymentBody(reference))
	entry := paidAt.FindStringSubmatch(body)
	if entry != nil {
		l.note(l.paid, reference, entry[1])
	}
	return entry != nil
}

// ask returns the body of a successful response, or "". It posts the body, unless that is empty.
func ask(token, address, body string) string {
	method := http.MethodPost
	if body == "" {
		method = http.MethodGet
	}
	request, err := http.NewRequest(method, address, strings.NewReader(body))
	if err != nil {
		panic(err)
	}
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("Authorization", "Bearer "+token)
	response, err := (&http.Client{Timeout: lifePatience}).Do(request)
	if err != nil {
		return ""
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode/100 != 2 {
		return ""
	}
	return string(text)
}

// note adds a fact to the model, which must not contradict an earlier one.
func (l *pairLife) note(facts map[string]string, key, value string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if earlier, known := facts[key]; known && earlier != value {
		l.t.Errorf("%s was %s, and is %s now", key, earlier, value)
	}
	facts[key] = value
}

// check compares the model with a restore of the archive, and with the promoted standby.
func (l *pairLife) check() {
	m := l.standby
	m.run("verify", m.archive, "--unpinned")
	m.run("restore", m.archive, "restored")
	m.run("promote", m.name)
	for _, dir := range []string{"restored", m.name} {
		table := func(query string) map[string]string {
			rows := map[string]string{}
			text := m.run("shell", dir, "--format", "csv", "-c", query)
			for _, line := range strings.Fields(text)[1:] {
				key, value, _ := strings.Cut(line, ",")
				if _, twice := rows[key]; twice {
					l.t.Errorf("%s has %s twice", dir, key)
				}
				rows[key] = value
			}
			return rows
		}
		payments := table("SELECT reference, log_index FROM journal WHERE reference LIKE 'p%'")
		l.wantFacts(dir, l.paid, payments)
		l.wantFacts(dir, l.shown, table("SELECT log_index, hash FROM log"))
		balance := map[string]string{"shop": fmt.Sprint(len(payments))}
		l.wantFacts(dir, balance, table("SELECT name, balance FROM accounts WHERE name = 'shop'"))
	}
	l.t.Logf("%d payments were acknowledged, and %d entries shown", len(l.paid), len(l.shown))
}

func (l *pairLife) wantFacts(dir string, told, has map[string]string) {
	for key, value := range told {
		if has[key] != value {
			l.t.Errorf("callers were told that %s is %s, and %s has %q", key, value, dir, has[key])
		}
	}
}
