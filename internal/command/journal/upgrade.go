package journal

import "juno"

// UpgradeKey is the key of the element that records how far an upgrade of the rules has scanned the
// state. A large state is scanned in several steps, each after the first as part of a later log
// entry, and the element exists only in that case. Its first byte is shared with other elements of
// package db/state, which reserves the second byte for it.
const UpgradeKey = "su"

const upgradeVersion = 1

// AppendUpgrade appends the canonical bytes of that element: version (1), and the key that is read
// next, which is empty at the end.
func AppendUpgrade(b []byte, next string) []byte {
	return append(append(b, upgradeVersion), next...)
}

// ParseUpgrade reads what AppendUpgrade wrote.
func ParseUpgrade(value []byte) (next string, err error) {
	d := juno.NewDecoder(value)
	d.Version(upgradeVersion, "upgrade")
	if err := d.Err(); err != nil {
		return "", err
	}
	return string(value[1:]), nil
}
