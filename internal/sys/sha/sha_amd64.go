//go:build !purego

package sha

//go:noescape
func sumOne(digest *[32]byte, message *[512]byte, blocks int)

//go:noescape
func sumTwo(digestA, digestB *[32]byte, messageA, messageB *[512]byte, blocks int)

//go:noescape
func sumVector(digest *[32]byte, message *[512]byte, blocks int)
