// Package shell implements the command line of a ledger, for terminals and scripts: one prompt for
// ledger commands, SQL and the shell's own commands. It reaches the ledger only through the
// interface [Ledger] and its optional extensions, such as [Cluster].
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// Read options.go first, then session.go. An assembler (input.go) collects lines of input into
// units: one SQL statement, one ledger command or one shell command. The session runs each unit,
// and a printer (format.go) writes its result, which the source also calls an answer. The formats
// "for people" are table and vertical; the others are for programs. To respell a command is to
// rewrite it from the relaxed spelling that people type into the exact spelling that is signed.
//
// A ledger command is a text that the client signs, and that becomes an entry of the ledger's log.
// It is then applied or refused, which is its outcome. A command is of one of these kinds:
//
//   - A journal command is an accounting command, such as Post, Open or Group. It has clauses, such
//     as ref "inv-17", and may take several lines. A group has several statements.
//   - A one-line command is an administrative command, such as CreateCurrency.
//   - A program is in parentheses, or is a transfer(…). Its language is Hopper, the language of
//     contracts, or Hoplite, the language of the 2016 prototype. A free text, the memo, may precede
//     it. "The mark" is juno.CodeMark, which ends the memo, as in invoice 4711##CODEtransfer(a->b,
//     1 USD).
//
// The first word of a command is its verb. A block is a transaction that the user has begun with
// BEGIN. A dry run (EXPLAIN CALL) shows what a command would do, and its gas. docs/GLOSSARY.md
// defines the other terms, input.go describes what can be typed, and format.go what is printed.
//
// # Scripts
//
// Texts (-c), a file (-f), or standard input that is not a terminal run until a statement fails.
// An error in a file or in standard input is reported with file:line, and a caret marks the
// offending word if that is known. Run returns the exit code: 0 success, 1 refused or failed, 2
// invalid options, 3 \verify found a fault, 4 the outcome of a command is unknown, 130 interrupted.
//
// The package signs nothing and keeps no connection. It writes temporary views and the files of
// read_csv into each statement, so a Ledger needs to know neither. docs/books/SHELL.md is the
// manual.
package shell
