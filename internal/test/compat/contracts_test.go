package compat

import (
	"testing"

	"juno"
	"juno/client"
	"juno/contracts"
	"juno/embedded"
	"juno/internal/test/testenv"
)

// falsePayer pays a hold with the money of alice, in the name of bob.
const falsePayer = `(hold.place! "x" "bob" "carol" @2099-01-01 (withdraw! "alice" "USD" 1))`

// A program that deploys contracts.Text gets the newest contract that its ledger can run.
func TestContractTexts(t *testing.T) {
	eachOf(t, releases[1:], func(t *testing.T, r release) {
		l, err := embedded.Open(r.unpack(t, "single"), embedded.Options{})
		check(t, err)
		defer l.Close()
		submit := func(name, text string) juno.Result {
			c, err := l.Client(name)
			check(t, err)
			outcomes, err := c.Submit(t.Context(), []string{text}, juno.Single, nil)
			check(t, err)
			check(t, outcomes[0].Err)
			return outcomes[0].Result
		}
		for _, name := range contracts.Names() {
			text, err := contracts.Text(name)
			check(t, err)
			if got := submit("bank", text); got.Status != juno.StatusOK {
				t.Errorf("%s: %s %s", name, got.Code, got.Message)
			}
		}
		want := map[bool]juno.Code{true: "E-AUTH"}[r.opens("eb8a9c4")]
		if got := submit("alice", falsePayer); got.Code != want {
			t.Errorf("a false payer: %q %s, want %q", got.Code, got.Message, want)
		}
	})
}

// So does the client of a cluster.
func TestContractTextOnCluster(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	c := release("ddd072e").cluster(t)
	c.start(t, current(t), fixtureNodes...)
	text, err := contracts.Text("escrow")
	check(t, err)
	c.status(t, current(t))
	bank, err := client.Connect(t.Context(), c.dir, client.Options{Name: "bank"})
	check(t, err)
	defer bank.Close()
	outcomes, err := bank.Submit(t.Context(), []string{text}, juno.Single, nil)
	check(t, err)
	if o := outcomes[0]; o.Err != nil || o.Result.Status != juno.StatusOK {
		t.Errorf("escrow: %v %s", o.Err, o.Result.Message)
	}
}
