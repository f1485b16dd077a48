// Package cli is a framework for command-line programs: subcommands with their flags, arguments,
// help and exit codes. It knows nothing of ledgers. Read verb.go first.
//
// A [Verb] is a subcommand, which may have subcommands of its own, called actions in the help. Its
// positional arguments are called words. A Verb declares its flags and words once, and the parser,
// the help and the usage errors are derived from that. Flags may appear anywhere among the words.
//
// A usage error prints one line with what was expected and what was found, and one that names the
// help of the subcommand. Help that the user asked for goes to standard output, with exit code 0.
package cli
