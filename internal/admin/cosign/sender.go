package cosign

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/command"
	"juno/internal/command/deal"
	"juno/internal/keys/signing"
	"juno/internal/write/service"
)

// Sender signs commands that have cosigners or a gas limit.
type Sender struct {
	Dir       *datadir.Directory // holds the sender's key, and perhaps the cosigners' keys
	Name      string             // the name of the client that signs here
	Cosigners []string           // names or key ids
	Gas       uint64             // the gas limit of each command; 0: the limit of the ledger

	signed []byte // the payload of a resumed command that is complete
	deal   []byte // the file of a resumed deal that is complete

	refusal juno.Code // the code of that deal's result, once it is submitted
}

// Needed reports whether commands must go through the Sender, because they have cosigners or a gas
// limit or were resumed from a file. s may be nil.
func (s *Sender) Needed() bool {
	return s != nil && (len(s.Cosigners) > 0 || s.Gas != 0 || s.signed != nil || s.deal != nil)
}

// Author numbers and submits the sender's commands: an embedded or a network client.
type Author = service.Sender

// Ledger is where keys are looked up and commands are sent. Neither method is called unless it is
// needed, so that a command can be signed offline.
type Ledger interface {
	// Query starts one SQL statement.
	Query(ctx context.Context, query juno.Query) (juno.Rows, error)
	// Author returns the sender's client.
	Author() (Author, error)
}

// Submit signs commands one after the other, each with all its signatures, and submits them.
// Their request numbers begin at first or, if that is 0, at the client's next number. If Resume
// has completed a command or a deal, Submit sends that instead of signing the texts. An error
// means that nothing was sent. If a later command cannot be signed, it and the commands after it
// are not sent, and their outcomes have the error.
func (s *Sender) Submit(
	ctx context.Context, l Ledger, first juno.RequestID, texts []string,
) ([]juno.Outcome, error) {
	a, err := l.Author()
	if err != nil {
		return nil, err
	}
	if s.deal != nil {
		return s.submitDeal(ctx, a)
	}
	outcomes := make([]juno.Outcome, len(texts))
	for i, text := range texts {
		payload := s.signed
		if payload == nil {
			var missing []string
			var c *juno.Command
			c, missing, err = s.Begin(ctx, l, first, text)
			if err == nil && len(missing) > 0 {
				err = fmt.Errorf("the keys of %s are not here: --sign-only FILE writes the "+
					"command to a file, which they sign with --with FILE",
					strings.Join(missing, ", "))
			}
			if err == nil {
				payload, err = s.finish(ctx, c)
			}
			// The earlier commands were sent, so a failure must not discard their outcomes.
			if i > 0 && err != nil {
				for ; i < len(texts); i++ {
					outcomes[i].Err = fmt.Errorf("not sent: %w", err)
				}
				break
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

// finish signs a command that its sender has begun and all others have signed.
func (s *Sender) finish(ctx context.Context, c *juno.Command) (payload []byte, err error) {
	key, err := s.Dir.ClientKey(s.Name)
	if err != nil {
		return nil, err
	}
	cluster := s.Dir.Genesis.ID()
	if !c.BegunBy(key.Public(), cluster) {
		return nil, fmt.Errorf("this is not the command that %s has begun: %w", s.Name,
			juno.ErrBadSignature)
	}
	if err := signing.Do(ctx, key, func(k juno.PrivateKey) { c.Sign(k, cluster) }); err != nil {
		return nil, err
	}
	return c.Payload(), nil
}

// Begin makes a command of a text, and signs it with every signer's key that is in the directory.
// It returns the cosigners who must sign elsewhere. A request of 0 reserves the next number.
func (s *Sender) Begin(
	ctx context.Context, l Ledger, request juno.RequestID, text string,
) (c *juno.Command, missing []string, err error) {
	language, err := command.Language(text)
	if err != nil {
		return nil, nil, err
	}
	if request == 0 {
		a, err := l.Author()
		if err != nil {
			return nil, nil, err
		}
		// The cosigners may take days to sign, so the number is reserved to keep other commands
		// from using it meanwhile.
		if request, err = a.Reserve(ctx, 1); err != nil {
			return nil, nil, fmt.Errorf("%w; --request N takes a number of your choice", err)
		}
	}
	c = &juno.Command{Language: language, Text: text, Request: request, Gas: s.Gas}
	missing, err = s.signHere(ctx, l, c, c.Begin)
	return c, missing, err
}

// signHere records the signers of a command, and signs it with every signer's key that is in the
// directory. It calls begin with the sender's key. It returns the cosigners whose keys are not
// here.
func (s *Sender) signHere(
	ctx context.Context, l Ledger, c *juno.Command, begin func(juno.PrivateKey, juno.ClusterID),
) (missing []string, err error) {
	key, err := s.Dir.ClientKey(s.Name)
	if err != nil {
		return nil, err
	}
	var ids []juno.KeyID
	var here []juno.PrivateKey
	for _, name := range s.Cosigners {
		var id juno.KeyID
		k, err := s.Dir.ClientKey(name)
		switch {
		case errors.Is(err, datadir.ErrNoKey):
			missing = append(missing, name)
			id, err = s.reader(l).KeyOf(ctx, name)
		case err == nil:
			here, id = append(here, k), k.Public().ID()
		}
		if err != nil {
			return nil, fmt.Errorf("cosigner %s: %w", name, err)
		}
		ids = append(ids, id)
	}
	if err := errors.Join(c.NameCosigners(key.Public().ID(), ids...), c.Check()); err != nil {
		return nil, err
	}
	for _, k := range here {
		if err := service.AddCosignature(ctx, c, k, s.Dir.Genesis.ID()); err != nil {
			return nil, err
		}
	}
	return missing, signing.Do(ctx, key, func(k juno.PrivateKey) { begin(k, s.Dir.Genesis.ID()) })
}

// Resume continues a command that was read from a file, and returns the keys that have yet to
// sign. agreed has the text that the user expects, if the user has stated one. A cosigner adds
// its signature to c only if it has stated that text. If c is the sender's own, it must be
// fully cosigned; complete is then true, and Submit sends it. The terms of another client's
// deal, and any warning about an own deal, are written to terms.
func (s *Sender) Resume(
	ctx context.Context, file string, c *juno.Command, agreed []string, terms io.Writer,
) (complete bool, missing []string, err error) {
	if len(agreed) > 1 || len(agreed) == 1 && agreed[0] != c.Text {
		return false, nil, fmt.Errorf("%s holds another command than that of -c: %s", file,
			juno.Clean(c.Text))
	}
	public, err := s.Dir.ClientPublic(s.Name)
	if err != nil {
		return false, nil, err
	}
	if c.Key == public.ID() {
		return true, nil, s.resumeOwn(ctx, file, c, public, terms)
	}
	isOwn := func(by juno.Cosignature) bool { return by.Key == public.ID() }
	switch err := s.Show(ctx, nil, c.Payload(), public.ID(), terms); {
	case errors.Is(err, deal.ErrNumbered): // not a deal, so there are no terms to show
	case err != nil:
		return false, nil, fmt.Errorf("%s: %w", file, err)
	case !slices.ContainsFunc(c.Cosigners, isOwn):
		return false, nil, fmt.Errorf("%s: the deal does not name key %s of %s; if that has "+
			"replaced another, --read-deal %[1]s shows whether the deal was executed", file,
			public.ID(), s.Name)
	}
	if len(agreed) == 0 {
		return false, nil, fmt.Errorf("%s holds, from key %s: %s\nto sign it, give the same "+
			"text with -c", file, c.Key, juno.Clean(c.Text))
	}
	key, err := s.Dir.ClientKey(s.Name)
	if err == nil {
		err = service.AddCosignature(ctx, c, key, s.Dir.Genesis.ID())
	}
	if err != nil {
		return false, nil, fmt.Errorf("%s: %w", file, err)
	}
	return false, deal.Unsigned(c), nil
}

// resumeOwn prepares Submit for a command or a deal that the sender has begun.
func (s *Sender) resumeOwn(
	ctx context.Context, file string, c *juno.Command, public juno.PublicKey, notes io.Writer,
) (err error) {
	p, _ := deal.Parse(c.Payload()) // nil for a command with a request number
	// A recovery gives the ledger a new hash, under which earlier signatures are invalid.
	// Report that cause rather than a bad signature.
	for g := s.Dir.Genesis.Predecessor(); g != nil; g = g.Predecessor() {
		if c.BegunBy(public, g.ID()) || p != nil && p.CheckProposed(public, g.ID()) == nil {
			return fmt.Errorf("%s was signed for ledger %s, which a recovery has superseded: "+
				"begin the command again with --sign-only, and have it cosigned again", file,
				g.ID())
		}
	}
	switch missing := deal.Unsigned(c); {
	case len(missing) > 0:
		err = fmt.Errorf("not signed yet by %s", strings.Join(missing, ", "))
	case p != nil:
		s.deal, err = c.Payload(), p.CheckProposed(public, s.Dir.Genesis.ID())
		if p.Deadline().Time().Before(time.Now()) {
			fmt.Fprintln(notes, "warning:", service.DealIsLate)
		}
	default:
		s.signed, err = s.finish(ctx, c)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	return nil
}
