// Package newer recognizes the names of formats that later releases write.
//
// A name is a family and a version without leading zeros, such as "juno carrier 3". A reader checks
// it before anything else, because a later format may have other fields. Nobody signs a name, so it
// only decides how the input is refused. The package is pure.
package newer

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// Err is juno.ErrNewer.
var Err = errors.New("newer than this program: upgrade it")

// Format returns an Err if name is a later version of newest, such as "juno receipt 2".
func Format(name, newest string) error {
	family := strings.TrimRight(newest, "0123456789")
	digits, related := strings.CutPrefix(name, family)
	version, err := strconv.ParseUint(digits, 10, 32)
	known, _ := strconv.ParseUint(newest[len(family):], 10, 32)
	if !related || err != nil || digits[0] == '0' || version <= known {
		return nil
	}
	return fmt.Errorf("format %q, this program knows %q; it is %w", name, newest, Err)
}
