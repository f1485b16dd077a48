package state

import "juno"

// The entries of a client's requests are stored in chunks, so that a client with few requests takes
// little memory.
const (
	chunkRequests = 64
	chunks        = WindowRequests / chunkRequests
)

// requests records which request ids of one client are used, and in which entries.
type requests struct {
	window Window
	// places[i][j] is the entry of the newest known request whose id modulo WindowRequests is
	// i*chunkRequests+j, or 0 if none is known. No two ids inside the window share a place, so the
	// window tells whether the place belongs to a given id.
	places [chunks]*[chunkRequests]juno.Index
}

// at returns the content of a request id's place, which may belong to another id.
func (r *requests) at(id juno.RequestID) juno.Index {
	chunk := r.places[id%WindowRequests/chunkRequests]
	if chunk == nil {
		return 0
	}
	return chunk[id%chunkRequests]
}

func (r *requests) set(id juno.RequestID, index juno.Index) {
	chunk := &r.places[id%WindowRequests/chunkRequests]
	if *chunk == nil {
		*chunk = new([chunkRequests]juno.Index)
	}
	(*chunk)[id%chunkRequests] = index
}
