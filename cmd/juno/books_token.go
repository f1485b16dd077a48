package main

import (
	"cmp"
	"io"
	"os"
	"path/filepath"

	"juno/datadir"
	"juno/internal/admin/bookroot"
	"juno/internal/cli"
)

// bindingLine returns the line with the ledger's hash that binds a book's token file to that
// ledger. It returns the line only if standard output is such a file and has no binding yet, and
// otherwise "". A pipe never gets the line, because a program that reads the pipe expects only the
// token's line. bindingLine warns if the file is bound to another ledger.
func (t *tokenFlags) bindingLine(c cli.Console) string {
	path := bookTokensPath(c.Out, t.file)
	if path == "" {
		return ""
	}
	dir, errDir := datadir.Open(filepath.Dir(path))
	tokens, errTokens := os.ReadFile(path)
	if errDir != nil || errTokens != nil {
		return ""
	}
	binding := bookroot.ReadBinding(tokens)
	if len(binding) == 0 {
		return bookroot.BindingLine(dir.Genesis.ID())
	}
	if err := binding.Check(dir.Genesis, path); err != nil {
		warnTo(c)(err.Error())
	}
	return ""
}

// bookTokensPath returns the path of the file that out writes to, if it has the name of a book's
// token file, and otherwise "". The argument named is the value of --tokens. If that is empty, the
// path is read from /proc, which only Linux has.
func bookTokensPath(out io.Writer, named string) string {
	descriptor := redirection(out)
	if descriptor == "" {
		return ""
	}
	linked, _ := os.Readlink(descriptor)
	path := cmp.Or(named, linked)
	written, errOut := cli.File(out).Stat()
	found, errPath := os.Stat(path)
	if errOut != nil || errPath != nil || !os.SameFile(written, found) ||
		filepath.Base(path) != bookroot.TokensName {
		return ""
	}
	return path
}
