package main

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"juno"
	"juno/db/hopper"
	"juno/db/hopper/script"
	"juno/internal/serve/backend"
)

// try runs an input in the session, and keeps it for :save if it succeeds.
func (r *repl) try(text string) {
	if strings.TrimSpace(text) == "" {
		return
	}
	failures, err := r.session.Try("typed", text+"\n")
	if err != nil {
		r.refuse(err)
		return
	}
	for _, f := range failures {
		r.refuse(errors.New(f.String()))
	}
	if len(failures) == 0 {
		r.typed = append(r.typed, text)
	}
}

// ran prints the value of a command and its changes. It keeps a command with changes for :send.
func (r *repl) ran(c *script.Command) {
	warn(r.console, c)
	if c.Value != (hopper.Unit{}) {
		fmt.Fprintln(r.console.Out, juno.Clean(hopper.Format(c.Value)))
	}
	if len(c.Diff) == 0 {
		return
	}
	r.tried = append(r.tried, c)
	fmt.Fprintf(r.console.Out, "ok, %d gas; it changes\n", c.Gas)
	widest := 0
	for _, change := range c.Diff {
		widest = max(widest, len(change.Item.String()))
	}
	for _, change := range c.Diff {
		fmt.Fprintf(r.console.Out, "  %-*s  %s → %s\n", widest, juno.Clean(change.Item.String()),
			shown(change.Before), shown(change.After))
	}
}

// shown returns a short description of a value in the ledger's state.
func shown(v hopper.Value) string {
	switch v := v.(type) {
	case nil:
		return "nothing"
	case *hopper.Module:
		return fmt.Sprintf("version %d", v.Version)
	case *hopper.Account:
		if v.Vault != "" {
			return "a vault of " + v.Vault
		}
		return "an account with the guard " + juno.Clean(v.Guard.String())
	case *hopper.Currency:
		return fmt.Sprintf("%d decimal places, issuer %s", v.Scale, juno.Clean(v.Issuer.String()))
	}
	return juno.Clean(hopper.Format(v))
}

// save writes the inputs that have succeeded to a new file.
func (r *repl) save(file string) error {
	if file == "" || len(r.typed) == 0 {
		return errors.New("want :save FILE, when something was tried that ended well")
	}
	text, err := hopper.Layout(file, r.signs+"\n"+strings.Join(r.typed, "\n")+"\n")
	if err != nil {
		return err
	}
	if err := writeNew(file, text); err != nil {
		return err
	}
	fmt.Fprintln(r.console.Out, "written to", file)
	return nil
}

// send submits the session's commands that change the state to the ledger, each with the signers
// that it had in the session. It stops at the first failure, and then or at the end begins a new
// session.
func (r *repl) send(ctx context.Context) error {
	switch {
	case r.path == "":
		return errors.New("there is no ledger to send it to; begin with juno hopper repl DIR")
	case len(r.tried) == 0:
		return errors.New("nothing was tried that changes the ledger")
	}
	if err := r.close(); err != nil {
		return err
	}
	var failed error
	for _, c := range r.tried {
		if failed = r.deliver(ctx, c); failed != nil {
			failed = fmt.Errorf("%w; %s", failed, whatWasSent(failed))
			break
		}
	}
	return errors.Join(failed, r.begin(ctx))
}

// errAfterSending marks a failure that came after the ledger had applied the command.
var errAfterSending = errors.New("close the ledger")

// whatWasSent says which commands are in the ledger after submit has failed.
func whatWasSent(failed error) string {
	switch {
	case errors.Is(failed, errAfterSending):
		return "this command is in the ledger, and those after it are not"
	case errors.Is(failed, juno.ErrUnknown):
		return "this command may be in the ledger, and those after it are not: look at the " +
			"table commands before you type it again"
	}
	return "this command and those after it are not in the ledger"
}

// submit sends one command of the session to the ledger. Its first signer is the sender, and the
// others cosign, as with juno shell --cosign.
func (r *repl) submit(ctx context.Context, c *script.Command) (err error) {
	if len(c.Signers) == 0 {
		return errors.New("nobody signed it: say (as $NAME) first")
	}
	d, err := backend.OpenSession(backendOptions(r.console), r.path, c.Signers[0].Client)
	if err != nil {
		return err
	}
	defer func() {
		closing := d.Close()
		if err == nil && closing != nil {
			closing = fmt.Errorf("%w: %w", errAfterSending, closing)
		}
		err = errors.Join(err, closing)
	}()
	t := &terms{}
	for _, s := range c.Signers[1:] {
		t.Cosigners = append(t.Cosigners, s.Client)
	}
	text := texts{c.Text}
	if _, err := t.begin(ctx, r.console, r.path, d.Identity().Client, &text); err != nil {
		return err
	}
	d.Cosign = &t.Sender
	outcomes, err := d.SubmitEach(ctx, text, juno.Single, nil)
	if err == nil {
		err = outcomeError(&outcomes[0])
	}
	if err == nil {
		fmt.Fprintf(r.console.Out, "sent, entry %d\n", outcomes[0].Index)
	}
	return err
}
