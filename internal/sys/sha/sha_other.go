//go:build !amd64 || purego

package sha

const noAssembly = "sha: package cpuid allows instructions for which there is no code"

func sumOne(*Digest, *padded, int) { panic(noAssembly) }

func sumTwo(_, _ *Digest, _, _ *padded, _ int) { panic(noAssembly) }

func sumVector(*Digest, *padded, int) { panic(noAssembly) }
