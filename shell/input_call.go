package shell

import (
	"errors"
	"strings"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/command/syntax"
	"juno/internal/text/lazy"
)

// callPrefix matches the words before the command of a CALL or of its dry run.
var callPrefix = lazy.Regexp(`^(?i:explain\s+)?(?i:call)\s+`)

// withCalledVerb capitalizes the name of a journal command after CALL, as the ledger spells it.
// Only then does Text.Split know that the semicolons in a group do not end the statement.
func withCalledVerb(text string) string {
	prefix := callPrefix().FindString(text)
	verb := syntax.RelaxedVerb(text[len(prefix):])
	rest := text[len(prefix)+len(verb):]
	line, _, _ := strings.Cut(text[len(prefix):], "\n")
	if prefix == "" || !journal.BeginsRelaxed(line) ||
		strings.HasPrefix(syntax.SkipBlanks(rest), "(") { // a function of that name
		return text
	}
	return prefix + verb + rest
}

// respelledCall returns a CALL with its command in the ledger's spelling. A CALL that is valid as
// it is, and any other statement, is returned unchanged.
func (s *session) respelledCall(text string) (string, error) {
	prefix := callPrefix().FindString(text)
	if prefix == "" {
		return text, nil
	}
	command := trimSemicolon(text[len(prefix):])
	// For EXPLAIN CALL command AS client, only the command is respelled.
	if tried, _, ok := juno.CutTrial(text); ok {
		command = tried
	}
	after, found := strings.CutPrefix(text[len(prefix):], command)
	folded, err := s.withSettings("CALL " + command)
	if err != nil || !found {
		return text, nil
	}
	_, err = s.ledger.ParseWrite(folded.Text, nil)
	strict, invalid := errors.AsType[*juno.QueryError](err)
	if !invalid {
		return text, nil
	}
	// If both the exact and the relaxed spelling fail, report the error of the one that got
	// further. The two texts have different prefixes, so compare the bytes that are left unread.
	unread := len(folded.Text) - strict.Offset
	if _, e := journal.Respell(command); e != nil && strict.Offset >= 0 &&
		journal.BeginsRelaxed(command) && len(command)-e.Offset < unread {
		return "", &failedStatement{text, &juno.QueryError{
			Message: "syntax error: " + e.Cause, Offset: len(prefix) + e.Offset,
		}}
	}
	// Respelling puts bare names in quotes, which would make a name of inv-:n.
	respelled := s.respelledCommand(command)
	if respelled != command {
		if err := s.bindings.checkCommand(command); err != nil {
			return "", err
		}
	}
	return prefix + respelled + after, nil
}

// respelledCommand returns what the shell would sign for a text, or else the text.
func (s *session) respelledCommand(text string) string {
	if verb, _ := cutLineVerb(text); verb == "" && syntax.RelaxedVerb(text) == "" {
		return text
	}
	units, err := (&assembler{reader: s.ledger}).take(text, false)
	if err != nil || len(units) != 1 || units[0].kind != unitCommand || units[0].invalid != nil {
		return text
	}
	return units[0].text
}
