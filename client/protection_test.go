package client_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"juno"
	"juno/client"
	"juno/internal/test/testcluster"
)

// Changes of client protection are numbered separately from halts and resumes.
func TestChangeModeOfProtection(t *testing.T) { testcluster.Run(t, testChangeModeOfProtection) }

func testChangeModeOfProtection(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	w := newTown(t, 4)
	c := w.client(ctx, "bank")
	w.pay(ctx, c, 1, juno.Single)
	protect := func(on bool, nonce uint64) error {
		change := &juno.ModeChange{ProtectClients: &on, Nonce: nonce}
		change.Approve(w.adminKey(), c.Cluster())
		_, err := c.ChangeMode(ctx, change)
		return err
	}
	w.mode(ctx, c, &juno.ModeChange{Halted: true, Nonce: 1})
	w.mode(ctx, c, &juno.ModeChange{Nonce: 2})
	unapproved := &juno.ModeChange{ProtectClients: new(true), Nonce: 1}
	if _, err := c.ChangeMode(ctx, unapproved); err == nil {
		t.Error("a change without approvals has succeeded")
	}
	for range 2 {
		if err := protect(true, 5); err != nil {
			t.Fatal(err)
		}
	}
	if err := protect(false, 4); !errors.Is(err, client.ErrOvertaken) {
		t.Errorf("a change with an old nonce: %v", err)
	}
	w.mode(ctx, c, &juno.ModeChange{Halted: true, Nonce: 3})
	if err := protect(false, 6); err != nil {
		t.Errorf("during a halt: %v", err)
	}
}
