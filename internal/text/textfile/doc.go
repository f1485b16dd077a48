// Package textfile decodes the text files that people write and edit: settings, commands, tokens,
// keys and contracts.
//
// A file is UTF-8, or UTF-16 with a byte order mark. The mark is never part of the text. Lines end
// with LF, CRLF or CR, and the last one needs no end. Zero bytes and damaged UTF-16 are errors.
// Other bytes pass unchanged, so that a comment in a legacy encoding does no harm: the parser of
// each format validates its values.
//
// Errors never quote the text, which may be secret.
package textfile
