// Package syntax has the lexical rules of journal commands that several packages share: their first
// words, how a text is quoted, and where a command ends among SQL statements. Package
// internal/command/journal parses the commands. Read cut.go first.
//
// A journal command is a text such as
//
//	Post memo "rent" debit "ann" 5 USD, credit "bob" 5 USD
//
// Its first word is its verb. A Group has several such statements in braces. A Post may have a
// program in place of its postings. A program is in the language Hopper, which consists of forms in
// parentheses, and in which a semicolon begins a comment.
//
// A command in another language may have the form memo##CODEprogram, in which [Mark] ends a memo of
// arbitrary text. Since a memo can look like a journal command or like SQL, memo.go and
// statement.go decide which one a line is. The relaxed spelling is the one that the shell accepts,
// with keywords in any case and single quotes.
//
// The package is pure and imports no other package of the module, so that the root package and the
// SQL lexers can use it.
package syntax
