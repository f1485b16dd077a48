package client

// BeginBehindUsedNumbers makes a client pick the same numbers as others that begin with it.
func BeginBehindUsedNumbers(c *Client) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.cfg.NumbersSpread, c.next = 0, 0
}
