// Package tidy is the project's style as executable rules.
//
// A rule that lives in a document is broken in a month; a rule that lives in a test is broken
// for a minute. Every rule here is a function from parsed source to faults, every fault names
// file, line, what is wrong and what to do instead, and the tests of this package run the rules
// over the whole module.
//
// # The rules
//
//   - Arrows (arrows.go): five folders do not import each other, and pure packages import pure
//     ones. A table says which packages may import a third-party module, some in one file only.
//   - Purity (purity.go): the pure packages are functions of their inputs. No clock, goroutine,
//     channel, entropy, I/O or logging, no floating point, and no result that depends on the
//     iteration order of a map.
//   - Evidence (evidence.go): only the packages that decide what is proven, and the protocol, ask
//     how many voters are a quorum.
//   - Shape (shape.go): code lines of a file, code lines of a function, columns of a line.
//   - Idioms (idioms.go): no unrelated statement inside an if, and no matching of error messages,
//     except the cases in testdata/idioms.txt.
//   - Words on exports (docs.go): a package comment for every package, a doc comment for every
//     exported identifier.
//   - Banned words (words.go): unfinished work, sleeping tests, paths of one machine.
//   - Layers (layers.go): every package is in a folder of the table of layers in
//     docs/internals/ARCHITECTURE.md, and imports no higher folder, apart from listed exceptions.
//   - References (references.go, pages.go): a Markdown file, section, anchor, lemma or rule of the
//     protocol that a comment or a string cites is there, and so is what Markdown links lead to.
//   - Toolchain (toolchain.go): README and containers name the Go of go.mod.
//   - Modules (modules.go): every third-party module that is imported has its row in
//     docs/internals/DEPENDENCIES.md.
//
// # What it does not do
//
// It does not format (gofumpt does), does not look for bugs (go vet and staticcheck do), and
// does not follow calls: a pure package that calls an impure function of another package through a
// function value is not found. The list of imports keeps that hard to do by accident.
//
// The rules look at the root module only. A directory with a go.mod of its own, such as bench/,
// is another module.
package tidy
