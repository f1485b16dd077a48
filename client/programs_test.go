package client_test

import (
	"context"
	"flag"
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/client"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// TestPrograms: what a program did reaches its client whole, also of several at a time, sent again
// or asked for later.
func TestPrograms(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testPrograms)
}

func testPrograms(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	defer cancel()
	w := newTown(t, 4)
	c := w.client(ctx, "bank")
	w.pay(ctx, c, 1, juno.Single)
	texts := []string{
		`(module till always (defpub twice ((n Int)) Int (* 2 n)))`,
		`(transfer! "000" "001" "XXX" 1)`,
		`(transfer! "000" "001" "XXX" 2)`,
		`(transfer! "000" "001" "XXX" 2)`,
		`(till.twice 21)`,
		`(transfer! "000" "001" "XXX" 1) (fail "no")`,
		`(transfer! "000" "001" "XXX" 1) (fail "no")`,
		"transfer(000->001, 1%1)",
	}
	check := func(how string, outcomes []juno.Outcome, err error) {
		t.Helper()
		if err != nil {
			t.Fatalf("%s: %v", how, err)
		}
		for i, o := range outcomes {
			program := strings.HasPrefix(texts[i], "(")
			if o.Err != nil || program != (o.Result.Gas > 0) ||
				(o.Result.Code == "E-FAIL") != strings.Contains(texts[i], "fail") ||
				(o.Result.Value == "42") != (texts[i] == "(till.twice 21)") {
				t.Errorf("%s: %s: %+v", how, texts[i], o)
			}
		}
	}
	for _, mode := range []juno.Mode{juno.Single, juno.Batch} {
		outcomes, err := c.SubmitEach(ctx, texts, mode, nil)
		check(fmt.Sprint(mode), outcomes, err)
		first := outcomes[0].Request
		again, err := c.SubmitEachAt(ctx, first, texts, mode, nil)
		check("sent again", again, err)
		for i, o := range outcomes {
			asked, err := c.Ask(ctx, o.Request)
			if err != nil || len(asked) != 1 || !asked[0].Result.Agrees(&o.Result) ||
				!again[i].Result.Agrees(&o.Result) {
				t.Errorf("request %d: %+v, asked for again %+v, %v", o.Request, o, asked, err)
			}
		}
	}
	if all := c.Evidence(); len(all) > 0 {
		t.Errorf("honest nodes are accused: %v", all[0])
	}
}

// worstProgram takes longer for its gas than nearly everything that there is, until it has none
// left: see TestPrices in db/hopper/soundness.
var worstProgram = func() string {
	n := fmt.Sprintf("1%0300d", 7)
	return fmt.Sprintf(`(let ((q %s%%%s3) (h %s)) (fold (lambda ((n Int) (i Int)) `+
		`(do (- q h) (- q h) (- q h) (- q h) n)) 0 (range 0 10000)))`, n, n, n)
}()

var programsFlag = flag.Int("programs", 100, "TestWorstPrograms: how many, up to 4095")

// TestWorstPrograms gives a cluster a batch of the most expensive programs. While every node
// computes, the leader stays.
func TestWorstPrograms(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testWorstPrograms)
}

func testWorstPrograms(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 3*testTimeout)
	defer cancel()
	w := newTown(t, 4)
	c := w.client(ctx, "bank")
	w.pay(ctx, c, 1, juno.Single)
	before := terms(ctx, c)
	texts := make([]string, *programsFlag)
	for i := range texts {
		texts[i] = worstProgram
	}
	outcomes, err := c.SubmitEach(ctx, texts, juno.Batch, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, o := range outcomes {
		if o.Err != nil || o.Result.Code != "E-GAS" {
			t.Fatalf("want E-GAS, got %+v", o)
		}
	}
	if after := terms(ctx, c); after != before {
		t.Errorf("the leader did not stay: the nodes were in the terms %s, and are in %s", before,
			after)
	}
}

// terms returns the term that each node is in.
func terms(ctx context.Context, c *client.Client) string {
	var all []string
	for _, s := range c.Status(ctx) {
		all = append(all, fmt.Sprint(s.Node.ID, " ", s.Report.Term))
	}
	return strings.Join(all, ", ")
}
