package typed

import (
	"strings"

	"juno"
	"juno/internal/command"
	"juno/internal/write/submit"
)

// Text returns a command of any language, to be signed as it is written.
func Text(text string) Write {
	if strings.Trim(text, juno.Blanks) == "" {
		return invalidText("it is empty")
	}
	if err := checkSize(text); err != nil {
		return Write{err: err}
	}
	if _, err := submit.Commands([]string{text}); err != nil {
		return invalidText(err.Error())
	}
	c, err := command.Read(text)
	switch {
	case err != nil:
		return invalidText(err.Error())
	case c.Invalid != nil:
		return Write{err: &juno.RefusalError{Code: c.Invalid.Code, Message: c.Invalid.Cause}}
	}
	return Write{command: c, called: true}
}

func invalidText(why string) Write {
	return Failed(&juno.RefusalError{Code: juno.CodeSyntax, Message: "text: " + why})
}

// Failed returns a write that has an error in the place of a command.
func Failed(err error) Write { return Write{err: err} }

// WithKey returns a valid write as a group with an idempotency key.
func (w Write) WithKey(key string) Write {
	return Write{command: command.Format(*w.command.Fields().WithKey(key, "")), called: true}
}
