// Package hopper is the language of contracts: small, typed, strict and functional, written in
// s-expressions. docs/reference/HOPPER.md teaches it.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// Read exec.go first, then check.go. docs/GLOSSARY.md defines the terms of a ledger.
//
// # Concepts
//
// A command is a text that consists of forms, which are s-expressions. The forms run in order
// against a [State] and record their changes in an [Outcome]; the state itself is not modified. A
// form is an expression, a (use …) that requires a module to exist, or the declaration of a module,
// which is a contract with its own types, tables and functions.
//
// Money is stored in accounts. While a program moves it, it is a value of a type such as (Asset
// "USD"). Such a value is linear: a program must use it exactly once, and the type checker refuses
// programs that copy or lose it. A module can declare records, sums (types with several variants)
// and resources, which are linear records. It can also declare invariants, which are conditions
// that must hold after each command that changes the module. A built-in function is also called a
// native.
//
// A type may depend on a value, such as the currency of an asset or the key that signed something.
// That value is called the index of the type, and the code says that the type "speaks of" it. The
// checker compares indices as strings; types.go describes their notation.
//
// A guard is a condition, such as "two of these keys signed", that protects an account, a currency
// or a module. The authority of the signers applies to the signed command itself and not to the
// modules that it calls. The code of a module satisfies no condition on the signers. It has
// authority over its vaults, which are the accounts that the module owns, over anything whose guard
// the module satisfies, and over what it is passed, such as an asset or the evidence (Auth k) that
// key k signed. A value of the type context, usually a parameter named in, says whose code is
// running. The zero context stands for the command.
//
// The state consists of items ([Item]): accounts, balances, currencies, named guards, modules, the
// rows of their tables, and the parameters of the ledger. An account with a floor must not fall
// below zero, or below a limit that the ledger sets. A command may have a scope, which confines its
// sender to some accounts and modules. An account outside the scope is hidden: the command can only
// pay into it, or ask whether it exists and can be paid.
//
// A ledger has a rules version, and a command must give the same outcome under it for ever. Version
// 3 (juno.RulesJournal) adds reserved names, which only certain signers may give to new items, and
// the terms of accounts, such as a status and a ceiling on the balance. Version 4
// (juno.RulesAtomic) adds the rules that all payments share, and pending entries, which reserve
// money without moving it. The State supplies these rules through optional interfaces (policy.go,
// payment.go), so a test such as m.payments != nil asks for the rules version.
//
// # Passes
//
// [Read] parses a text into forms. The checker (check*.go, declare.go) checks their types and
// compiles them to closures, which the machine (machine.go) runs. A module is checked and compiled
// when it is deployed, and again when an interpreter loads it and has not cached it.
//
// # Cost
//
// Gas is the unit of cost. An operation whose work can grow is charged by the size of its operands,
// usually before it runs. The size of a number is counted in limbs, which are words of 64 bits. The
// same command costs the same gas on every node, whatever an interpreter has cached. The numbers
// that are passed to charge are gas, and the numbers that are passed to allocate and hold are
// bytes, with 16 for a reference to a value. They are part of the language: changing one would
// change the outcome of commands in existing logs.
//
// # Guarantees
//
// An outcome is a function of the state, the environment and the text. It does not depend on a
// clock, the order of a map, a locale or a Unicode table. A command that fails changes nothing. The
// balances of a currency add up to zero before and after every command. No command makes the
// interpreter crash or run for long.
//
// # What it does not do
//
// It does not know where the state is kept, verify who signed a command, or store its outcome:
// package db/state does.
package hopper
