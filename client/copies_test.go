package client

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"juno"
	"juno/internal/command/outcome"
)

// The ledger resumes as soon as a command is refused, while one node is slow or silent.
func TestRefusedCommandStaysOutAfterResume(t *testing.T) {
	for _, silent := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			w := newWorld(t, 4)
			halt := func(halted bool) {
				for _, v := range w.config.Voters {
					w.change(v.ID, func(n *fakeNode) { n.halted = halted })
				}
			}
			c := w.open()
			w.change(4, func(n *fakeNode) { n.delay, n.dead = hedgeMax/8, silent })
			halt(true)
			began := time.Now()
			o, err := c.SubmitEach(t.Context(), adds(1), juno.Single, nil)
			if err != nil || !errors.Is(o[0].Err, juno.ErrHalted) {
				t.Fatalf("%+v, %v", o, err)
			}
			if took := time.Since(began); took > 2*hedgeMax || !silent && took > hedgeMax/2 {
				t.Errorf("the refusal took %s", took)
			}
			halt(false)
			<-time.After(hedgeMax)
			o, err = c.SubmitEach(t.Context(), adds(1), juno.Single, nil)
			wantSums(t, o, err, 1)
		})
	}
}

// A halt refuses a command only if no copy of it is left, however the command was sent.
func TestHaltRefusesOnlyWithoutCopies(t *testing.T) {
	inDoubt := outcome.InDoubt(juno.ErrHalted)
	submit := func(count int, mode juno.Mode) func(*testing.T, *Client) error {
		return func(t *testing.T, c *Client) error {
			o, err := c.SubmitEach(t.Context(), adds(count), mode, nil)
			if err != nil {
				t.Fatal(err)
			}
			return o[count-1].Err
		}
	}
	ways := map[string]func(*testing.T, *Client) error{
		"single": submit(1, juno.Single), "batch": submit(3, juno.Batch),
		"carried": func(t *testing.T, c *Client) error {
			command := juno.Command{Request: 1, Language: juno.LanguageAdmin, Text: adds(1)[0]}
			command.Sign(clientKey, c.Cluster())
			_, err := c.Carry(t.Context(), command.Payload())
			return err
		},
	}
	for name, test := range map[string]struct {
		change  func(*fakeNode)
		unknown bool
	}{
		"refuses":        {func(*fakeNode) {}, false},
		"refuses late":   {func(n *fakeNode) { n.delay = hedgeMax / 8 }, false},
		"is busy":        {func(n *fakeNode) { n.busy = 100 }, false},
		"keeps its copy": {func(n *fakeNode) { n.drops = 1 }, true},
		"has forwarded":  {func(n *fakeNode) { n.forwarded = inDoubt }, true},
	} {
		for way, send := range ways {
			for _, id := range []juno.NodeID{1, 4} {
				synctest.Test(t, func(t *testing.T) {
					w := newWorld(t, 4)
					c := w.open()
					for _, v := range w.config.Voters {
						w.change(v.ID, func(n *fakeNode) { n.halted = true })
					}
					w.change(id, test.change)
					err := send(t, c)
					if !errors.Is(err, juno.ErrHalted) || outcome.IsUnknown(err) != test.unknown ||
						errors.Is(err, juno.ErrRefused) == test.unknown {
						t.Errorf("%s, while %s %s: %v", way, id, name, err)
					}
				})
			}
		}
	}
}
