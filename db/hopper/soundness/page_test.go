package soundness

// pricesPage is the head of the section that TestPrices writes.
const pricesPage = `Times are CPU time, including garbage collection.

## Commands

Time to parse, type-check and execute a command against an in-memory state, without signatures, log
or store. Medians of nine runs, and their range. The prototype takes 120 µs for a Hoplite transfer;
the goal is a fifth of that.

| command | time | spread | goal |
|---|---|---|---|
%s
## Gas

CPU time per unit of gas for each operation, repeated within one command; the best of three runs.
The test fails if an operation takes more than ten times the median.

%d operations: median %.0f ns per unit of gas; the slowest takes %.1f times as long.

| ns per gas | operation | size |
|---|---|---|
`
