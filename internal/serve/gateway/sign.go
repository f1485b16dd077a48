package gateway

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"

	"juno"
	"juno/internal/access/caller"
	"juno/internal/access/scope"
	"juno/internal/command"
	"juno/internal/query/reading"
	"juno/internal/write/submit"
)

var errSignsNothing = &problem{
	Status: http.StatusForbidden, Title: "This gateway signs nothing",
	Hint: "Send a signed command, or start it with --sign-as CLIENT. " +
		"An export or an archive takes no writes at all.",
}

// nameSigner sets the header Juno-Signer, if the gateway signs for this caller. It names the client
// to which the caller's references belong, and the token to which its idempotency keys belong. A
// retry through another gateway is safe only if that gateway has the same two names.
func (g *Gateway) nameSigner(w http.ResponseWriter, r *http.Request) {
	if !g.signsFor(r.Context()) {
		return
	}
	w.Header().Set("Juno-Signer", url.Values{
		"client": {g.options.Sign.Name()}, "token": {caller.From(r.Context()).Token},
	}.Encode())
}

// signsFor reports whether the gateway has a key that the caller may use.
func (g *Gateway) signsFor(ctx context.Context) bool {
	s, signer := scope.From(ctx), g.options.Sign
	if signer == nil {
		return false
	}
	return s.Owns(signer.Name()) ||
		caller.From(ctx).Rights.Submits && caller.CheckSigner(s, signer.Name()) == nil
}

// sign signs a submission with the gateway's key, submits it, and writes the response. A retry must
// identify its first attempt by a request number or an idempotency key. Otherwise it is signed as a
// new request.
func (g *Gateway) sign(w http.ResponseWriter, r *http.Request, s *submission) error {
	signer := g.options.Sign
	if signer == nil {
		return errSignsNothing
	}
	if err := checkText(s); err != nil {
		return err
	}
	// The signer refuses a token that names another client, and says so.
	if s.Request != 0 && g.signsFor(r.Context()) {
		if err := reading.CheckNumbering(r.Context(), g.ledger.Query, signer.Name()); err != nil {
			return err
		}
	}
	if s.key != "" {
		if s.Request != 0 {
			return bad("Want either Idempotency-Key or request, not both", "")
		}
		return g.signOnce(w, r, s)
	}
	if s.batch != nil {
		return g.signBatch(w, r, s)
	}
	o, err := submitText(r.Context(), signer, s.Request, s.parsed.Text)
	if err != nil {
		return unanswered(err, signer.Name(), o.Request, againByNumber(o.Request))
	}
	a := g.outcomeOf(r, signer.Name(), &o)
	s.skipConflict(a)
	return g.answerCommand(w, r, a, s.notes)
}

// requireRules refuses a write that the gateway would have to build for a ledger whose rules are
// too old; see typed.CheckRules.
func (g *Gateway) requireRules(ctx context.Context) error {
	return g.rules.Require(ctx, g.ledger.Query)
}

// checkText validates a submission before it is signed. The signer would refuse most of these
// mistakes too, but its errors would not get the HTTP status of a caller's mistake.
func checkText(s *submission) error {
	if len(s.parsed.Text) > juno.CommandTextBytesMax {
		return &problem{
			Status: http.StatusRequestEntityTooLarge,
			Title: fmt.Sprintf("The command has %d bytes, at most %d are allowed",
				len(s.parsed.Text), juno.CommandTextBytesMax),
		}
	}
	var err error
	// With rowsErr the command is empty on purpose; see withoutRows.
	if s.rowsErr == nil {
		_, err = submit.Commands([]string{s.parsed.Text})
	}
	// A key in the caller's own text could use up or read the keys of another caller.
	if err == nil && s.parsed.HasKey() {
		err = command.ErrKeyed
	}
	if err == nil && s.Request != 0 {
		err = submit.CheckNumber(s.Request)
	}
	if err != nil {
		return bad(err.Error(), "")
	}
	return nil
}

// submitText submits one command under a request number, or under the next free one if number is 0.
func submitText(ctx context.Context, signer Signer, number juno.RequestID, text string) (
	o juno.Outcome, err error,
) {
	var outcomes []juno.Outcome
	if number == 0 {
		outcomes, err = signer.SubmitEach(ctx, []string{text}, juno.Single, nil)
	} else {
		outcomes, err = signer.SubmitEachAt(ctx, number, []string{text}, juno.Single, nil)
	}
	if err != nil {
		return o, err
	}
	return outcomes[0], outcomes[0].Err
}

// unanswered adds, to the error for an unknown outcome, where to look up the outcome and how to
// retry safely. It returns other errors unchanged, and all errors if number is 0.
func unanswered(err error, client string, number juno.RequestID, again string) error {
	if !errors.Is(err, juno.ErrUnknown) || number == 0 {
		return err
	}
	p := *problemOf(err)
	p.Request = requestPath(client, number)
	p.Hint = fmt.Sprintf("GET %s says what became of it. %s", p.Request, again)
	return &p
}

// againByReference is the advice on retries for the typed routes, which take no request number.
const againByReference = "Only a request with a reference or an Idempotency-Key is safe to send " +
	"again."

func againByNumber(number juno.RequestID) string {
	return fmt.Sprintf(`To send the text again, add "request":%d: then it is executed at most `+
		"once. If that number is refused as too old, as after a failover, it was not executed: "+
		"take a new one.", number)
}
