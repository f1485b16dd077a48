//go:build !purego

package cpuid

import "golang.org/x/sys/cpu"

// Bits of extendedFeatures. Package cpu does not report SHA, and VAES only together with AVX-512,
// which many processors with VAES lack.
const (
	ebxSHA  = 1 << 29
	ecxVAES = 1 << 9
)

func detect() (f Features) {
	if !cpu.X86.HasSSSE3 {
		return f
	}
	if f.AES = cpu.X86.HasAES; cpu.X86.HasAVX2 {
		ebx, ecx := extendedFeatures()
		f.VAES, f.SHA = f.AES && ecx&ecxVAES != 0, ebx&ebxSHA != 0
		f.AVX512 = cpu.X86.HasAVX512F && cpu.X86.HasAVX512VL && cpu.X86.HasAVX512BW
	}
	return f
}

// extendedFeatures returns leaf 7 of CPUID, which every processor with AVX2 has.
func extendedFeatures() (ebx, ecx uint32)
