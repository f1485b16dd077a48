package shell

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"juno"
)

// confirm warns of a valid command that probably does not mean what was intended. At a prompt it
// also asks before a currency is created without a number of decimal places, because that cannot be
// corrected later.
func (s *session) confirm(ctx context.Context, text string) error {
	verb, rest := cutLineVerb(text)
	label := s.screen.errStyle.bad("warning:")
	if verb != juno.VerbCreateCurrency || !juno.ValidCurrency(rest) {
		return nil
	}
	s.say(label, fmt.Sprintf("without a number of decimal places, %s permanently allows amounts "+
		"such as 1.005; write CreateCurrency %[1]s 2 for cents, or CreateCurrency %[1]s any", rest))
	return s.askToGoOn(ctx, "Create it with any number of decimal places?",
		"the currency was not created")
}

// askToGoOn asks the person at the prompt a question, and returns the refusal as an error unless
// the answer is yes. A script is not asked, and goes on.
func (s *session) askToGoOn(ctx context.Context, question, refusal string) error {
	if !s.interactive || s.depth > 0 {
		return nil
	}
	answer, err := s.awaitInput(func() (string, error) {
		return s.editor.ReadLine(ctx, question+" (y/N) ", "")
	})
	if err != nil && !errors.Is(err, io.EOF) {
		return err
	}
	if !slices.Contains([]string{"y", "yes"}, strings.ToLower(strings.TrimSpace(answer))) {
		return errors.New(refusal)
	}
	return nil
}
