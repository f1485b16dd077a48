// Package lookalike decides which account names a reader could not tell apart.
//
// Its results are part of rules version 3, so they must not depend on the Go release. It knows the
// characters assigned in Unicode 15.0, whose normalization is stable, and the confusables of UTS 39
// version 13.0. The invisible characters are listed here. A test pins the result for every code
// point.
package lookalike

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/mtibben/confusables"
	"golang.org/x/text/unicode/rangetable"
)

var assigned = rangetable.Assigned("15.0.0")

// hidden lists the format, default-ignorable and private-use characters, the spaces other than
// U+0020, and the symbols that are drawn blank, as inclusive ranges.
var hidden = [...][2]rune{
	{0x00a0, 0x00a0},
	{0x00ad, 0x00ad},
	{0x034f, 0x034f},
	{0x0600, 0x0605},
	{0x061c, 0x061c},
	{0x06dd, 0x06dd},
	{0x070f, 0x070f},
	{0x0890, 0x0891},
	{0x08e2, 0x08e2},
	{0x115f, 0x1160},
	{0x1680, 0x1680},
	{0x17b4, 0x17b5},
	{0x180b, 0x180f},
	{0x2000, 0x200f},
	{0x2028, 0x202f},
	{0x205f, 0x206f},
	{0x2800, 0x2800},
	{0x3000, 0x3000},
	{0x3164, 0x3164},
	{0xd800, 0xf8ff},
	{0xfe00, 0xfe0f},
	{0xfeff, 0xfeff},
	{0xffa0, 0xffa0},
	{0xfff0, 0xfffc},
	{0x110bd, 0x110bd},
	{0x110cd, 0x110cd},
	{0x13430, 0x13442},
	{0x16fe4, 0x16fe4},
	{0x1bca0, 0x1bca3},
	{0x1d159, 0x1d159},
	{0x1d173, 0x1d17a},
	{0xe0000, 0x10ffff},
}

// invisible reports whether a character is in hidden, or is unassigned. It is false for all of
// ASCII.
func invisible(r rune) bool {
	if r < utf8.RuneSelf {
		return false
	}
	for _, span := range hidden {
		if span[0] <= r && r <= span[1] {
			return true
		}
	}
	return !unicode.Is(assigned, r)
}

// CheckVisible refuses a name with an invisible or unassigned character, or with a space at either
// end. Control characters are left to juno.CheckName.
func CheckVisible(name string) error {
	for _, r := range name {
		if invisible(r) {
			return fmt.Errorf("name %+q contains the invisible character %U", name, r)
		}
	}
	if strings.Trim(name, " ") != name {
		return fmt.Errorf("name %q begins or ends with a space", name)
	}
	return nil
}

// Skeleton returns a string that is equal for names that look alike: the UTS 39 skeleton, without
// invisible characters and with runs of spaces collapsed, as a web page shows them.
func Skeleton(name string) string {
	visible := strings.Map(func(r rune) rune {
		switch {
		case !invisible(r):
			return r
		// These invisible characters are drawn as a gap.
		case r == 0xa0 || r >= 0x2000 && r <= 0x200a || r == 0x202f || r == 0x2800 || r == 0x3000:
			return ' '
		}
		return -1
	}, name)
	isSpace := func(r rune) bool { return r == ' ' }
	return strings.Join(strings.FieldsFunc(prototypes(visible), isSpace), " ")
}

// prototypes replaces each character by the one that UTS 39 chooses for all characters that look
// like it. It returns the same as confusables.Skeleton, but is faster for an ASCII name: no ASCII
// character combines with another, so they can be looked up one by one.
func prototypes(name string) string {
	if !ASCII(name) {
		return confusables.Skeleton(name)
	}
	b := make([]byte, 0, 64)
	for i := range len(name) {
		b = append(b, asciiPrototypes[name[i]]...)
	}
	return string(b)
}

var asciiPrototypes = func() (all [utf8.RuneSelf]string) {
	for c := range all {
		all[c] = confusables.Skeleton(string(rune(c)))
	}
	return all
}()

// ASCII reports whether a name has only ASCII characters.
func ASCII(name string) bool {
	return !strings.ContainsFunc(name, func(r rune) bool { return r >= utf8.RuneSelf })
}
