package metamorphic

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

// TestDeals requires that a deal waits through any event, and that none revives an executed or a
// withdrawn deal.
func TestDeals(t *testing.T) {
	testenv.Slow(t)
	program, last := testenv.Juno(t), juno.RulesVersion()
	eachSeed(t, consecutive(testenv.Size(t, 1, 2)), func(t *testing.T, seed uint64) {
		r, v := rand.New(rand.NewPCG(seed, 0)), vocabulary{last, last}
		c := reference(program, last).vary(r, v, seed%2 == 0)
		s := slices.DeleteFunc(drawScript(r, v, 2), func(st step) bool { return !st.setup })
		if failed := inWorld(t.Context(), c, func(w *world) {
			w.create()
			w.run(s)
			w.dealThroughEvents()
			w.feed()
			w.checkNodes()
		}); failed != nil {
			t.Fatal(failed)
		}
	})
}

func (w *world) dealThroughEvents() {
	check(w.submit(operator, []string{fmt.Sprintf("SetScope %q %[1]q", limited)}, juno.Single))
	executed, withdrawn := w.propose("first"), w.propose("withdrawn")
	w.settle(executed)
	w.asSender("ok", "--withdraw", withdrawn)
	left := w.propose("left")
	w.asParty("ann", "ok", "--withdraw", left)
	for i, e := range events {
		if e.subcommands == "key" || e.name == pointRestore { // these end all deals
			continue
		}
		waiting := w.propose(fmt.Sprint("deal ", i))
		w.happen(&e)
		w.asSender("ok", "--with", executed)
		w.asSender("E-WITHDRAWN", "--with", withdrawn)
		w.asSender("E-ID", "--with", left)
		w.asParty("ann", "state     executed", "--read-deal", executed)
		w.asParty("ann", "state     withdrawn", "--read-deal", left)
		w.settle(waiting)
	}
}

// propose returns the file of a deal in which ann pays the limited client.
func (w *world) propose(reference string) string {
	file := w.newPath("deal")
	w.asSender("signed by", "--cosign", "ann", "--until", "1 day", "--sign-only", file, "-c",
		fmt.Sprintf(`Post id %q ref %[1]q debit "ann" 1 USD, credit "bob" 1 USD`, reference))
	return file
}

func (w *world) settle(file string) {
	w.asSender("ok", "--with", file)
	w.model.pay("ann",
		[]posting{{balanceKey{"ann", "USD"}, -100}, {balanceKey{"bob", "USD"}, 100}}, "")
	w.checkModel()
}

func (w *world) asSender(want string, flags ...string) { w.asParty(limited, want, flags...) }

func (w *world) asParty(client, want string, flags ...string) {
	w.lost = nil // the script cannot send a deal again
	run := func() {
		args := append([]string{"shell", w.target(), "--as", client}, flags...)
		if out, err := w.execute(w.program, args...); !strings.Contains(string(out), want) {
			sameResults.failf("%q: want %s: %s%v", flags, want, out, err)
		}
	}
	if w.isCluster() {
		run()
	} else {
		w.whileStopped(w.nodes[0], run)
	}
}
