//go:build !amd64 || purego

package shabatch

var hasAssembly, hasFaster bool

func sumEight(*[8][8]uint32, *[8][512]byte, *[8]uint32, int) {
	panic("shabatch: this build has no assembly")
}
