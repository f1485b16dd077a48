package typed

import (
	"errors"

	"juno"
	"juno/internal/command"
	"juno/internal/sql/writes"
)

// Call returns the command of a SQL statement CALL with its arguments. text is what follows CALL.
func Call(text string, args []juno.Value) Write {
	w, err := writes.Parse("CALL "+text, juno.Args(args...))
	if invalid, ok := errors.AsType[*juno.QueryError](err); ok {
		err = &juno.RefusalError{Code: juno.CodeSyntax, Message: invalid.Message}
	}
	if err != nil {
		return Write{err: err}
	}
	c, _, err := command.At(w, 0)
	return Write{command: c, err: err, called: true}
}
