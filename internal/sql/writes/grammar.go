package writes

import (
	"errors"

	"juno"
	"juno/internal/sql/parse"
)

// CheckGrammar returns the error of an INSERT or a CALL that is not even valid by the grammar,
// which means that the parser stops at an unexpected token. The PostgreSQL server uses it to find
// syntax errors without running a statement. It returns nil for errors about an earlier token, such
// as an unknown column, and for any error between the table's name and the end of the column list.
// Other errors at the next token, such as the refusal of OVERRIDING, are returned too, so the
// caller must check the SQLSTATE. It is not meant for a CALL for which IsCommand holds.
func CheckGrammar(text string) error {
	p := &parser{statement: &statement{}}
	err := func() (err error) {
		defer parse.Catch(&err)
		defer parseAlone(text)()
		p.Parser = parse.New(text, nil)
		p.readAll()
		return nil
	}()
	q, ok := errors.AsType[*juno.QueryError](err)
	lacksColumns := p.write.Into != "" && p.columns == nil // an INSERT without columns is valid SQL
	// An error before the next token is about a token that the parser has accepted.
	if !ok || lacksColumns || p.Parser != nil && q.Offset < p.Peek().Start {
		return nil
	}
	return err
}
