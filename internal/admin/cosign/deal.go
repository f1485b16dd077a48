package cosign

import (
	"context"
	"fmt"
	"io"

	"juno"
	"juno/client/api"
	"juno/internal/command/deal"
	"juno/internal/command/journal"
	"juno/internal/write/service"
	"juno/internal/write/typed"
)

// reader returns a service client that has no key, and so can only read. If l is nil, the
// client works offline.
func (s *Sender) reader(l Ledger) service.Client {
	g := s.Dir.Genesis
	c := service.Client{Rules: new(typed.Rules), Genesis: g, Cluster: g.ID()}
	if l != nil {
		c.Query = l.Query
	}
	return c
}

// CheckDeal returns nil if a text can be a deal on the ledger, and otherwise a
// *juno.RefusalError that says why it cannot. It also fails if the ledger's rules version
// cannot be read.
func (s *Sender) CheckDeal(ctx context.Context, l Ledger, text string) error {
	return s.reader(l).CheckDeal(ctx, text)
}

// Propose is like Begin, but makes a deal. It writes the deal's warnings to notes.
func (s *Sender) Propose(
	ctx context.Context, l Ledger, deadline juno.Millis, text string, notes io.Writer,
) (c *juno.Command, missing []string, err error) {
	p := deal.New(juno.Command{Language: juno.LanguageJournal, Text: text, Gas: s.Gas}, deadline)
	missing, err = s.signHere(ctx, l, &p.Command, p.Propose)
	if err != nil {
		return nil, nil, err
	}
	d, err := s.reader(nil).ReadDeal(ctx, p.Payload())
	for _, warning := range d.Warnings {
		fmt.Fprintln(notes, "note:", juno.Clean(warning))
	}
	return &p.Command, missing, err
}

// Show prints everything that the cosigner of a deal signs. If l is not nil, it also prints the
// deal's state. own is the reader's key, if it is known.
func (s *Sender) Show(
	ctx context.Context, l Ledger, file []byte, own juno.KeyID, to io.Writer,
) error {
	d, err := s.reader(l).ReadDeal(ctx, file)
	if err != nil {
		return err
	}
	text := fmt.Sprintf("ledger    %s\nsender    %s\n", d.Ledger, partyText(d.Sender))
	for _, p := range d.Cosigners {
		if p.Key == own {
			p.Client = s.Name
		}
		text += fmt.Sprintf("cosigner  %s\n", partyText(p))
	}
	if until := juno.Millis(d.Until.UnixMilli()); until == deal.Never {
		text += "deadline  none: the sender can submit it at any time\n"
	} else {
		text += fmt.Sprintf("deadline  %s\n", journal.FormatTime(until))
	}
	if d.Gas != 0 {
		text += fmt.Sprintf("gas       %d\n", d.Gas)
	}
	text += fmt.Sprintf("command   %s\n", juno.Clean(d.Text))
	for _, warning := range d.Warnings {
		text += fmt.Sprintf("warning   %s\n", juno.Clean(warning))
	}
	if l != nil {
		text += fmt.Sprintf("state     %s\n", d.State)
	}
	_, err = io.WriteString(to, text)
	return err
}

func partyText(p api.Party) string {
	text := fmt.Sprintf("key %s (compare it with that party's juno key show)", p.Key)
	if p.Client != "" {
		text = fmt.Sprintf("%s, key %s", juno.Clean(p.Client), p.Key)
	}
	if !p.Signed {
		text += "; not signed yet"
	}
	return text
}

// Withdrawal returns the text of the command by which the client s.Name withdraws the deal in
// file. With cancel, or for a cosigner, the command ends every proposal with the deal's payment
// id; see service.Client.Withdrawal.
func (s *Sender) Withdrawal(ctx context.Context, file []byte, cancel bool) (_ string, err error) {
	c := s.reader(nil)
	if c.Key, err = s.Dir.ClientKey(s.Name); err != nil {
		return "", err
	}
	return c.Withdrawal(ctx, file, cancel)
}

// WithdrawalWarnings returns warnings about other proposals with the deal's payment id, which
// the sender's applied withdrawal has not ended.
func (s *Sender) WithdrawalWarnings(ctx context.Context, l Ledger, file []byte) []string {
	key, err := s.Dir.ClientKey(s.Name)
	if err != nil {
		return []string{"the deal's state is unknown: " + err.Error()}
	}
	c := s.reader(l)
	c.Key = key
	return c.WithdrawalWarnings(ctx, file)
}

// submitDeal gives the resumed deal a request number, signs it and submits it.
func (s *Sender) submitDeal(ctx context.Context, a Author) (_ []juno.Outcome, err error) {
	c := s.reader(nil)
	c.Sender, c.Skip = a, func(juno.RequestID) {} // a new process has fresh numbers
	if c.Key, err = s.Dir.ClientKey(s.Name); err != nil {
		return nil, err
	}
	outcome, _ := c.SubmitDeal(ctx, s.deal) // the outcome has the error or the refusal
	s.refusal = outcome.Result.Code
	return []juno.Outcome{outcome}, nil
}

// RefusedDealIsOpen reports whether Submit has sent a deal that was refused, and that may execute
// if it is sent again. docs/develop/DEALS.md lists the refusals that end a deal.
func (s *Sender) RefusedDealIsOpen() bool {
	const forged = "E-SIG" // state.CodeSignature, which a client does not import
	switch s.refusal {
	case "", juno.CodeDeadline, juno.CodeWithdrawn, juno.CodeReference, juno.CodeID, juno.CodeKey,
		forged:
		return false
	}
	return true
}
