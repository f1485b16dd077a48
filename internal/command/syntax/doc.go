// Package syntax has the lexical rules of journal commands that several packages share: their first
// words, how a text is quoted, and where a command ends among SQL statements. Package
// internal/command/journal parses the commands.
//
// The package is pure and imports no other package of the module, so that the root package and
// the SQL lexers can use it.
package syntax
