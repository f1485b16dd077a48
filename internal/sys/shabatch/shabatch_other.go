//go:build !amd64 || purego

package shabatch

func sumEight(*[8][32]byte, *[8][512]byte, *[8]uint32, int) {
	panic("shabatch: this build has no assembly")
}
