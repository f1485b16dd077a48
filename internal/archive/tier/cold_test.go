package tier

import (
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"juno"
)

type coldError struct{ error }

func (coldError) Cold() {}

var errCold = coldError{errors.New("restore it")}

// quietPast is one span in 20 files of 25 entries.
func quietPast(t *testing.T) (p *past, names []string) {
	p = newPast(t, 500)
	p.o.spanEntries = spanEntries
	for from := juno.Index(1); from < 500; from += 25 {
		names = append(names, p.write(from, from+24))
	}
	return p, names
}

// drop anchors all entries as a log does that holds them, after running for some time.
func (p *past) drop(running time.Duration) {
	tier := New(p.o, p.pos[0])
	defer tier.Close()
	<-time.After(running)
	at := func(i juno.Index) (juno.Pos, error) { return p.pos[i], nil }
	if err := tier.Anchor(p.pos[0], juno.Index(len(p.pos)-1), at); err != nil {
		p.t.Fatal(err)
	}
}

func TestOneEntryTakesOneRequest(t *testing.T) {
	for name, learn := range map[string]func(*past){
		"dropped": func(p *past) { p.drop(0) },
		"dropped beside a slow archive": func(p *past) {
			p.store.listDelay = time.Minute
			p.drop(10 * time.Minute)
		},
		"read once": func(p *past) { p.mustRead(p.open(false), 1, 2) },
	} {
		synctest.Test(t, func(t *testing.T) {
			p, names := quietPast(t)
			learn(p)
			p.store.cold = slices.Delete(slices.Clone(names), 10, 11)
			p.store.opened.Store(0)
			p.store.listed.Store(0)
			r := p.open(false)
			p.mustRead(r, 251, 252)
			if opened, listed := p.store.opened.Load(), p.store.listed.Load(); opened+listed != 1 {
				t.Errorf("%s: %d files were opened, and %d listings made", name, opened, listed)
			}
			p.fails(p.read(r, 250, 251), true, names[9], "restore it")
			p.store.cold = nil
			p.mustRead(r, 1, 501)
		})
	}
}

func TestADropDoesNotWaitForTheArchive(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, _ := quietPast(t)
		p.store.listDelay = time.Hour
		began := time.Now()
		p.drop(0)
		if waited := time.Since(began); waited != listWithin {
			t.Errorf("it has waited for %s", waited)
		}
		p.mustRead(p.open(false), 1, 501)
	})
}

func TestEntriesAfterColdFilesNeedNoAnchorBefore(t *testing.T) {
	for _, index := range []juno.Index{261, 276, 500} {
		p, names := quietPast(t)
		p.store.cold = names[:10]
		r := p.open(false)
		p.mustRead(r, index, 501)
		p.fails(p.read(r, 110, 111), true, names[4], "restore it")
	}
}

// Valid certificates of another history do not make up for the missing anchor.
func TestAnotherHistoryAfterAColdFile(t *testing.T) {
	p := newPast(t, 100)
	other := slices.Clone(p.entries)
	other[75].Payload = []byte("another payment")
	p.store.cold = []string{p.write(1, 50)}
	name := p.writeOther(51, 100, other, chainOf(p.o.Genesis, other), 0)
	r := p.open(false)
	p.fails(p.read(r, 75, 76), true, name, "another history")
	if pos, known := r.tier.anchors.at(60); known {
		t.Errorf("the claim %s became an anchor", pos)
	}
}
