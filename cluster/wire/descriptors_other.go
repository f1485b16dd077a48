//go:build !unix

package wire

// descriptorLimit returns how many descriptors the process is assumed to have, since this system
// reports no limit.
func descriptorLimit() int { return unlimitedDescriptors }
