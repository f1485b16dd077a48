//go:build !purego

package sha

//go:noescape
func sumOne(digest *[32]byte, message *[256]byte, blocks int)

//go:noescape
func sumTwo(digestA, digestB *[32]byte, messageA, messageB *[256]byte, blocks int)
