// Package journal defines the commands of juno.LanguageJournal: their syntax, their canonical text,
// and the encodings of what they store. Package db/state executes them, and package effects derives
// what they did. The package is pure. Read command.go first, then parse.go.
//
// # Terms
//
// docs/GLOSSARY.md defines the terms of a ledger. The state is a sorted map, and an element is one
// of its keys with its value. In the description of an encoding, a number in parentheses is a size
// in bytes.
//
// The content of a statement is its canonical text without ids and nonces, and in some statements
// with sorted postings (format.go). The content decides whether the reuse of a reference is a
// retry, which is also called a replay. A sweep is a Post with one of the amounts "all", "fill" and
// "rest" (computed.go). A part is an amount or a list of postings that selects some of another
// entry.
//
// The stored name of an entry is the name under which the state keeps it:
// its reference, or else a name made from its id or from the pending entry that it captures
// (id.go). The rules versions 3 to 6 are named juno.RulesJournal, juno.RulesAtomic, juno.RulesHold
// and juno.RulesParties.
//
// # Syntax
//
//	command    = statement | group
//	group      = "Group" { "ref" TEXT | "key" TEXT | "digest" TEXT | "nonce" TEXT | expect }
//	             "{" [ member { ";" member } ] "}"
//	member     = statement | "Do" [ "id" TEXT ] TEXT
//	expect     = "expect" ( TEXT CURRENCY "version" N | TEXT "state" TEXT
//	           | "unchanged" "since" N | "moves" TEXT | TEXT ( "min" | "max" ) amount )
//	statement  = "Open" TEXT { setting | "owner" TEXT | "if" "not" "exists" }
//	           | "SetAccount" TEXT { setting | "status" STATUS }
//	           | "Post" { header | hold | "force" } ( postings | "run" PROGRAM )
//	           | "Reverse" ( TEXT | "id" ( TEXT | DIGITS ) )
//	             { header | "of" TEXT | "index" DIGITS | part | "force" }
//	           | "Capture" TEXT { header | "of" TEXT | part | "keep" | "force" }
//	           | "Adjust" TEXT { header | "of" TEXT | part | deadline }
//	           | "Void" TEXT { header | "of" TEXT | "index" DIGITS }
//	           | "Tag" TEXT TEXT TEXT { header | "of" TEXT }
//	           | "Price" DATE CURRENCY amount { header }
//	           | "Assert" TEXT amount [ "cleared" ] "on" DATE [ "cleared" ] { header }
//	           | "CloseBooks" ( DATE | "ahead" ( "none" | DIGITS "days" ) )
//	           | "SetQuota" TEXT ( "none" | DIGITS [ "KiB" | "MiB" | "GiB" | "TiB" ] )
//	           | "SetQuota" TEXT "batch" ( "none" | DIGITS )
//	           | "SetScope" TEXT ( "none" | TEXT { TEXT } )
//	setting    = "kind" KIND | "floor" ( "none" | "0" | amount ) | "ceiling" ( "none" | amount )
//	           | "tag" TEXT TEXT | "currencies" ( "any" | CURRENCY { "," CURRENCY } )
//	           | ( "min" | "max" ) ( "none" | amount )
//	header     = "id" TEXT | "ref" TEXT | "date" DATE | "memo" TEXT | "tag" TEXT TEXT
//	           | "nonce" TEXT
//	hold       = "pending" | deadline | "holder" TEXT | "then" "capture"
//	deadline   = "until" TEXT | "for" DIGITS ( "seconds" | "minutes" | "hours" | "days" )
//	part       = "amount" amount [ "prorata" ] | postings
//	postings   = posting { "," posting }
//	posting    = ( "debit" | "credit" ) TEXT ( amount | ( "all" | "fill" | "rest" ) CURRENCY )
//	amount     = NUMBER CURRENCY
//
// The first word of a command, but not of a member, may be followed by [ "by" TEXT ] [ "plain" ]
// { "within" TEXT } (authority.go). Version 7 adds "by", and version 8 the other two.
//
// TEXT is in double quotes, with the escapes \" \\ \n \r \t and \u{HEX}. DATE is YYYY-MM-DD. NUMBER
// is a decimal or a ratio, 12.50 or 1%3. PROGRAM is one or more Hopper forms in parentheses. A
// command, and the last member of a group, may end with a semicolon. A unit of time may be
// singular. The TEXT of Do is a command of another language, and the only one that may have a zero
// byte. A group without an expect or a ref has at least one member. The parser also refuses some
// combinations that this grammar allows. For example, "pending" must precede the other clauses of a
// hold, and only Post, Reverse and Capture take a header with "id", "date" or "tag".
//
// What the parser accepts, and the code with which it refuses, is part of the rules. Version 4 adds
// "id", "batch", "expect moves", "state", groups with an expect and no members, holds, parts,
// "currencies", "blocked", "ahead" and the verbs Capture, Adjust, Void, Tag, Price and Assert.
// Version 5 adds "force", "cleared", and to Reverse "of" and the id in place of the reference.
// Version 6 adds "index", "if not exists", groups with only a ref and no members, and to Reverse
// "force". Version 7 adds "prorata", a debit of "all" and a credit of "rest". Version 8 adds
// "min", "max", "fill", and the other uses of "all" and "rest".
package journal
