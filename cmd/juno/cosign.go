package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"strings"

	"juno"
	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/cost"
	"juno/shell"
)

// terms are what a command has besides its text and its sender: who else signs it, and what it may
// cost. The sender begins, with bytes that name all who sign; the others sign these, and in the end
// the sender signs everything and submits it.
type terms struct {
	cosign   string // names or key ids of the others
	gas      uint64
	signOnly string // write the command to this file
	with     string // go on with the command in this file

	dir    *datadir.Directory
	sender string
	signed []byte // the payload of a command that is complete
}

func (t *terms) flags(set *flag.FlagSet) {
	set.StringVar(&t.cosign, "cosign", "",
		"cosign the commands as these clients, `a,b` (names or key ids)")
	set.Uint64Var(&t.gas, "gas", 0, "gas limit of a program; 0 is the ledger's default")
	set.StringVar(&t.signOnly, "sign-only", "",
		"write the signed command to this `file` for the cosigners, without submitting it")
	set.StringVar(&t.with, "with", "",
		"sign the command in this `file`, or submit it if it is yours and complete")
}

// some reports whether commands have anything besides text and sender.
func (t *terms) some() bool {
	return t != nil && (t.cosign != "" || t.gas != 0 || t.signed != nil)
}

// author is who sends commands: a client of a ledger in this process, or of a cluster.
type author interface {
	Reserve(ctx context.Context, count int) (juno.RequestID, error)
	SubmitSigned(ctx context.Context, kind juno.EntryType, payload []byte) (juno.Outcome, error)
}

// authored is a ledger with the client that sends its commands.
type authored interface {
	shell.Ledger
	author() (author, error)
}

// submit signs commands one after the other, each with all its signatures, and submits them. They
// are numbered from first on, or if that is 0, from the next number on.
func (t *terms) submit(
	ctx context.Context, l authored, first juno.RequestID, texts []string,
) ([]juno.Outcome, error) {
	a, err := l.author()
	if err != nil {
		return nil, err
	}
	outcomes := make([]juno.Outcome, len(texts))
	for i, text := range texts {
		payload := t.signed
		if payload == nil {
			var missing []string
			var c *juno.Command
			c, missing, err = t.begun(ctx, l, first, text)
			if err == nil && len(missing) > 0 {
				err = fmt.Errorf("the keys of %s are not here: --sign-only FILE writes the "+
					"command to a file, which they sign with --with FILE",
					strings.Join(missing, ", "))
			}
			if err == nil {
				payload, err = t.finish(c)
			}
			if err != nil {
				return nil, err
			}
		}
		if first != 0 {
			first++
		}
		o, err := a.SubmitSigned(ctx, juno.EntryCommand, payload)
		if o.Err == nil {
			o.Err = err
		}
		outcomes[i] = o
	}
	return outcomes, nil
}

// write signs one command, and writes it to a file for the others.
func (t *terms) write(
	ctx context.Context, c cli.Console, l authored, request juno.RequestID, texts []string,
) error {
	if len(texts) != 1 {
		return cli.Usagef("--sign-only: %d commands, want one, with -c", len(texts))
	}
	text := texts[0]
	w, err := languages{}.ParseWrite(text, nil)
	switch {
	case err != nil:
		return err
	case w != nil && len(w.Texts) != 1:
		return cli.Usagef("--sign-only: want an INSERT of one row")
	case w != nil:
		text = w.Texts[0]
	}
	command, missing, err := t.begun(ctx, l, request, text)
	if err != nil {
		return err
	}
	return t.save(c, command.Payload(), missing)
}

// save writes a command to the file that was asked for.
func (t *terms) save(c cli.Console, payload []byte, missing []string) error {
	file := t.signOnly
	if file == "" {
		file = t.with
	}
	if err := os.WriteFile(file, payload, 0o644); err != nil {
		return err
	}
	next := "its sender submits it with --with " + file
	if len(missing) > 0 {
		next = "not signed yet by " + strings.Join(missing, ", ")
	}
	fmt.Fprintf(c.Out, "signed by %s, and written to %s; %s\n", t.sender, file, next)
	return nil
}

// finish signs a command that its sender has begun and all others have signed.
func (t *terms) finish(c *juno.Command) (payload []byte, err error) {
	key, err := t.dir.ClientKey(t.sender)
	if err != nil {
		return nil, err
	}
	cluster := t.dir.Genesis.ID()
	if !c.BegunBy(key.Public(), cluster) {
		return nil, fmt.Errorf("this is not the command that %s has begun: %w", t.sender,
			juno.ErrBadSignature)
	}
	c.Sign(key, cluster)
	return c.Payload(), nil
}

// begun makes a command of a text, and signs it with every key that is here. It returns who has to
// sign it elsewhere, too.
func (t *terms) begun(
	ctx context.Context, l authored, request juno.RequestID, text string,
) (c *juno.Command, missing []string, err error) {
	if request == 0 {
		a, err := l.author()
		if err != nil {
			return nil, nil, err
		}
		// Others may sign for days: nobody may use the number meanwhile.
		if request, err = a.Reserve(ctx, 1); err != nil {
			return nil, nil, fmt.Errorf("%w; --request N takes a number of your choice", err)
		}
	}
	key, err := t.dir.ClientKey(t.sender)
	if err != nil {
		return nil, nil, err
	}
	c = &juno.Command{
		Language: juno.CommandLanguage(text), Text: text, Request: request, Gas: t.gas,
	}
	var ids []juno.KeyID
	var here []juno.PrivateKey
	for _, name := range words(t.cosign) {
		var id juno.KeyID
		k, err := t.dir.ClientKey(name)
		switch {
		case errors.Is(err, datadir.ErrNoKey):
			missing = append(missing, name)
			id, err = keyOf(ctx, l, name)
		case err == nil:
			here, id = append(here, k), k.Public().ID()
		}
		if err != nil {
			return nil, nil, fmt.Errorf("cosigner %s: %w", name, err)
		}
		ids = append(ids, id)
	}
	if err := errors.Join(c.NameCosigners(key.Public().ID(), ids...), c.Check()); err != nil {
		return nil, nil, err
	}
	for _, k := range here {
		if err := c.Cosign(k, t.dir.Genesis.ID()); err != nil {
			return nil, nil, err
		}
	}
	c.Begin(key, t.dir.Genesis.ID())
	return c, missing, nil
}

// keyOf returns the key of a client as the ledger knows it.
func keyOf(ctx context.Context, l shell.Ledger, name string) (id juno.KeyID, err error) {
	if id, err := juno.ParseKeyID(name); err == nil {
		return id, nil
	}
	rows, err := l.Query(ctx, juno.Query{
		Text: "SELECT key_id FROM keys WHERE subject = ? AND role IN ('client', 'operator') " +
			"AND valid_to_index IS NULL",
		Args: juno.Args(juno.TextValue(name)),
	})
	if err != nil {
		return id, err
	}
	defer rows.Close()
	row, ok := rows.Next()
	if !ok {
		return id, errors.Join(rows.Err(), juno.ErrUnknownKey)
	}
	return juno.ParseKeyID(row[0].Text)
}

// begin finds out who signs, where that matters, and goes on with the command in a file, if there
// is one. It returns true if nothing is left to do.
func (t *terms) begin(c cli.Console, path, name string, texts *texts) (done bool, err error) {
	if t.gas > cost.ProgramMax { // no error: released versions accept it
		fmt.Fprintf(c.Err, "warning: --gas %d is above the maximum; the limit is %d\n", t.gas,
			cost.ProgramMax)
	}
	if !t.some() && t.signOnly == "" && t.with == "" {
		return false, nil
	}
	if t.dir, err = datadir.Open(path); err == nil {
		t.sender, err = signer(t.dir, name)
	}
	if err != nil || t.with == "" {
		return false, err
	}
	return t.resume(c, texts)
}

// resume goes on with the command in a file. If it is the sender's and complete, it is submitted
// next, and done is false; whoever else it names signs it, and says with its text that it is the
// command that was agreed on.
func (t *terms) resume(c cli.Console, texts *texts) (done bool, err error) {
	payload, err := readChange(t.with)
	if err != nil {
		return false, err
	}
	command, err := juno.ParseCommand(payload)
	if err != nil {
		return false, fmt.Errorf("%s: %w", t.with, err)
	}
	if len(*texts) > 1 || len(*texts) == 1 && (*texts)[0] != command.Text {
		return false, fmt.Errorf("%s holds another command than that of -c: %s", t.with,
			juno.Clean(command.Text))
	}
	key, err := t.dir.ClientKey(t.sender)
	if err != nil {
		return false, err
	}
	cluster := t.dir.Genesis.ID()
	if command.Key != key.Public().ID() {
		if len(*texts) == 0 {
			return false, fmt.Errorf("%s holds, from key %s: %s\nto sign it, give the same text "+
				"with -c", t.with, command.Key, juno.Clean(command.Text))
		}
		if err := command.Cosign(key, cluster); err != nil {
			return false, fmt.Errorf("%s: %w", t.with, err)
		}
	}
	missing := unsigned(&command)
	if command.Key == key.Public().ID() && len(missing) == 0 {
		*texts = []string{command.Text}
		if t.signed, err = t.finish(&command); err != nil {
			err = fmt.Errorf("%s: %w", t.with, err)
		}
		return false, err
	}
	if command.Key == key.Public().ID() {
		return false, fmt.Errorf("%s: not signed yet by %s", t.with, strings.Join(missing, ", "))
	}
	return true, t.save(c, command.Payload(), missing)
}

// unsigned returns the keys that a command names and whose signatures are not there yet.
func unsigned(c *juno.Command) (missing []string) {
	for i := range c.Cosigners {
		if c.Cosigners[i].Signature == (juno.Signature{}) {
			missing = append(missing, c.Cosigners[i].Key.String())
		}
	}
	return missing
}
