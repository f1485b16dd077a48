//go:build unix

package main

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	"juno/internal/test/awstest"
	"juno/internal/test/testenv"
)

// creationUploads are the uploads that create a book, in their usual order.
var creationUploads = []string{
	`/genesis$`, `/books/b\d+$`, `/tail/\w+/0+1$`, `/tail/\w+/0+2$`, `\.juno$`, `/tokens-`,
}

// TestFailoversWhileBooksAreCreated kills a gateway of books just before or after an upload that
// creates a book. Its callers repeat the call at both gateways. A name must stand for one ledger,
// only one gateway may acknowledge its payments, and a promotion must need no further flag.
func TestFailoversWhileBooksAreCreated(t *testing.T) {
	testenv.Long(t)
	store := memoryBucket(t)
	if *servicesFlag {
		minio, stop, err := awstest.StartMinIO("vault")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(stop)
		store = minio
	}
	for seed := *livesSeed; seed < *livesSeed+*livesCount; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			l := &booksLife{site: newSite(t), Rand: rand.New(rand.NewPCG(seed, 2))}
			l.archive, l.ledgers = fmt.Sprint("s3://vault/", seed), map[string]string{}
			l.live(store)
		})
	}
}

// booksLife is one life of two gateways of many books.
type booksLife struct {
	site
	*rand.Rand
	archive          string
	primary, standby *booksMachine
	// ledgers has the ledger that callers were told for each name.
	ledgers map[string]string
}

type booksMachine struct {
	site
	root    string
	way     *link
	gateway served
}

func (l *booksLife) live(store *url.URL) {
	machine := func(root string) *booksMachine {
		m := &booksMachine{root: root, way: newLink(store)}
		m.site = l.withEndpoint(m.way)
		l.start(m)
		return m
	}
	l.primary, l.standby = machine("east"), machine("west")
	for n, upload := range l.Perm(len(creationUploads))[:3] {
		// Before the first name is claimed, the other gateway would need an operator.
		if n == 0 {
			upload = max(upload, 2)
		}
		l.createDuringCrash(fmt.Sprint("b", n), regexp.MustCompile(creationUploads[upload]))
	}
	l.primary.gateway.Kill()
	l.standby.gateway.Kill()
	m := l.primary
	m.run("restore", "--books", l.archive, "restored", "--master-key", "saved.key")
	for name, ledger := range l.ledgers {
		m.wantPayments("restored/"+name, []string{"first"})
		shown := m.run("genesis", "restored/"+name+"/genesis")
		if !strings.Contains(shown, ledger) {
			l.t.Errorf("callers were told that %s is %s, and it is restored as %s", name, ledger,
				shown)
		}
	}
}

func (l *booksLife) start(m *booksMachine) {
	m.gateway = m.serveManaged(m.root, "--archive", l.archive, "--standby")
}

func (l *booksLife) createDuringCrash(name string, upload *regexp.Regexp) {
	old, arrives, returnsFirst := l.primary, l.IntN(2) == 0, l.IntN(3) == 0
	l.t.Logf("%s crashes at %s of %s; it arrives: %t; it returns first: %t", old.root, upload, name,
		arrives, returnsFirst)
	var crashed atomic.Bool
	gateway := old.gateway
	old.way.disturb(func(r *http.Request) linkFault {
		if r.Method != http.MethodPut || !upload.MatchString(r.URL.Path) || crashed.Load() {
			return passOn
		}
		gateway.Kill()
		if crashed.Store(true); arrives {
			return loseResponse
		}
		return noRoute
	})
	l.until("the crash", func() bool { return l.create(old, name) || crashed.Load() })
	if !crashed.Load() {
		l.t.Fatalf("the creation has made no upload like %s", upload)
	}
	old.way.heal()
	l.primary, l.standby = l.standby, old
	if len(l.ledgers) > 0 {
		l.promote(l.primary)
	} else if arrives {
		// The upload may have finished the first book. Otherwise there is nothing to promote.
		_ = l.primary.command("promote", "--books", l.primary.root, "--archive", l.archive).Run()
	}
	if returnsFirst {
		l.start(old)
	}
	// The first takeover of an unfinished book may fail, and a later call must then finish it.
	refuses := len(l.ledgers) == 0 && l.IntN(2) == 0
	l.primary.way.disturb(func(r *http.Request) linkFault {
		if !refuses || r.Method != http.MethodPut || !tailObject.MatchString(r.URL.Path) {
			return passOn
		}
		refuses = false
		return noRoute
	})
	owner := l.primary
	l.until("the book "+name, func() bool {
		if returnsFirst && l.IntN(2) == 0 {
			owner = old
		} else {
			owner = l.primary
		}
		return l.create(owner, name)
	})
	l.primary.way.heal()
	if !returnsFirst {
		l.start(old)
	}
	l.signUp(owner.gateway, name)
	for _, m := range []*booksMachine{l.primary, l.standby} {
		if m != owner && (l.create(m, name) || m.gateway.as(name, "web").pay("first")/100 == 2) {
			l.t.Fatalf("both gateways are the primary of %s", name)
		}
	}
	l.promote(l.primary)
}

// promote makes a machine the primary of all books. Its gateway may still be fetching one.
func (l *booksLife) promote(m *booksMachine) {
	m.run("promote", "--books", m.root, "--archive", l.archive)
	for name := range l.ledgers {
		l.until("the promotion of "+name, func() bool { return l.create(m, name) })
	}
}

var createdLedger = regexp.MustCompile(`[0-9a-f]{64}`)

// create calls for a book once, and reports whether that has succeeded.
func (l *booksLife) create(m *booksMachine, name string) bool {
	status, text := m.gateway.call(http.MethodPut, "/-/books/"+name, "")
	if status != http.StatusOK {
		return false
	}
	ledger := createdLedger.FindString(text)
	if earlier, known := l.ledgers[name]; known && earlier != ledger {
		l.t.Fatalf("%s was the ledger %s, and is %s at %s", name, earlier, ledger, m.root)
	}
	l.ledgers[name] = ledger
	return true
}
