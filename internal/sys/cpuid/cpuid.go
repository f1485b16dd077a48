// Package cpuid reports which instructions Juno's assembly may use on this processor. It allows
// none on architectures other than amd64, and none with the build tag purego.
//
// The commands in internal/sys/asmgen write all of that assembly (`make generate`). They are a
// module of their own, so that avo is no dependency of Juno.
package cpuid

// Features are sets of instructions.
type Features struct {
	AES  bool // AES-NI and SSSE3
	VAES bool // the same, VAES and AVX2
	SHA  bool // the SHA extensions, SSSE3 and AVX2

	AVX512 bool // its sets F, VL and BW
}

// Has is what this processor has.
var Has = detect()
