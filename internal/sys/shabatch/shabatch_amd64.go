//go:build !purego

package shabatch

import (
	"golang.org/x/sys/cpu"

	"juno/internal/sys/cpuid"
)

var (
	hasAssembly = cpu.X86.HasAVX512F && cpu.X86.HasAVX512VL && cpu.X86.HasAVX512BW
	hasFaster   = cpuid.Has.SHA
)

//go:noescape
func sumEight(words *[8][8]uint32, messages *[8][512]byte, blocks *[8]uint32, most int)
