//go:build !purego

package shabatch

//go:noescape
func sumEight(digests *[8][32]byte, messages *[8][512]byte, blocks *[8]uint32, most int)
