// Package shell implements the command line of a ledger, for terminals and scripts: one prompt for
// ledger commands, SQL and the shell's own commands. It reaches the ledger only through the
// interface [Ledger] and its optional extensions, such as [Cluster].
//
// This package is not for applications (docs/CLIENTS.md#go-packages).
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
// The first word of a command is its verb. A request number identifies a command, which is executed
// at most once under it; a repeated command is replayed, and gets its first outcome again. A block
// is a transaction that the user has begun with BEGIN. A contract is a program that is deployed in
// the ledger as a module, and may have tables. A dry run (EXPLAIN CALL) shows what a command would
// do, and its gas, which measures its work. A receipt is a file that proves an entry or the result
// of a query. The head is the newest entry of the log.
//
// # What can be typed
//
// The shell accepts three languages, and recognizes each from the text alone.
//
//   - A backslash begins a shell command; \? lists them. A dot begins a command of sqlite3.
//   - A text that Text.Detect recognizes as a ledger command is a command for the ledger. It takes
//     one line, or more while a program has open brackets or a journal command continues. A
//     semicolon at its end is dropped, since people type it out of habit. A semicolon in the middle
//     of a one-line command is refused, so that it does not become part of a name, unless the line
//     has a ( or a #, and so may hold a program. In journal and one-line commands, keywords in any
//     case, single quotes and bare names are respelled before the command is signed. A text that
//     the ledger can read is signed unchanged, so CreateAccount 'bob' makes the quotes part of the
//     name.
//   - `batch test:N` and `many test:N` send N commands, with one signature for each client batch or
//     for each command. They send the prototype's one-dollar transfer, or the command that follows
//     N.
//   - A text that begins like SQL continues to its semicolon. The word help, and MySQL's SHOW
//     TABLES and DESCRIBE, run shell commands. So do quit, exit and ? at a prompt. Anything else is
//     an error, which ends with its line.
//
// SQL parameters get their values from \bind and from Options.Args (--arg). A value is text,
// whatever it looks like, unless its kind is given: who=alice, at:index=12. Values stay until they
// are replaced or cleared. A statement gets the named values that it uses, and all positional
// values if it has a positional parameter.
//
// At a prompt, Ctrl-C cancels the running statement and not the shell. Unless TERM is dumb, a paste
// of several lines waits for Enter, and Alt-Enter starts a new line. Only its owner can read the
// history file. Input that begins with a blank is not kept there, unless it is a statement whose
// lines are entered one by one.
//
// # What is printed
//
// Results go to standard output, or to the file of \o. Errors, notes and progress go to standard
// error. The result of a query is printed as it arrives, so a table takes its column widths from
// the first rows. Colour, progress bars and truncation are used only on terminals, and NO_COLOR is
// obeyed.
//
//	table     aligned columns, numbers to the right. On a terminal, text that does not fit is cut
//	          and ends in …; a numeric column never is. If that is not enough the least important
//	          columns are left out, and a line below says so; one row or two are printed as
//	          vertical, and so is a result of which not even three columns fit.
//	vertical  one line per value, or more for a text of several lines; nothing is cut
//	csv       RFC 4180 with a header; lines end with LF. NULL is an empty field, an empty text ""
//	json      per statement one array of objects, a row per line. Integers are numbers, exact
//	          amounts strings, blobs hexadecimal. Of equal column names the second becomes name_2.
//	          The array of an answer that failed half-way is not closed.
//	markdown  a table as GitHub reads it
//
// In the formats for programs, the outcome of a command is a result with one row: status ("ok",
// "refused", "unknown" or "failed"), log_index, error_code, value, message, committed_at, replayed.
// The log_index is NULL if the text was not a valid command, and so was not sent. A command that
// waits for COMMIT has no outcome yet, and prints no such row.
//
// In the formats for people amounts are padded to the decimal places of the currency beside them,
// if it has at most eight (\places). An exact fraction is written with a percent sign: one third is
// 1%3. On a terminal, the formats for people show it rounded, as ≈0.333333, unless \places is off.
//
// Texts in a ledger may come from untrusted clients. The formats for people replace control
// characters, and characters that change the direction of writing or hide text, by visible symbols.
// json escapes them. csv replaces them only on a terminal, since a program must get the exact text.
//
// # Scripts
//
// Texts (-c), a file (-f), or standard input that is not a terminal run until a statement fails.
// An error in a file or in standard input is reported with file:line, and a caret marks the
// offending word if that is known. Run returns the exit code: 0 success, 1 refused or failed, 2
// invalid options, 3 \verify found a fault, 4 the outcome of a command is unknown, 130 interrupted.
//
// The package signs nothing and keeps no connection. It writes temporary views and the files of
// read_csv into each statement, so a Ledger needs to know neither. docs/SHELL.md is the manual.
package shell
