#!/bin/bash
# make.sh BINARY DIR [PART...]: writes the data of a set of fixtures into DIR. Without a PART, it writes all parts,
# and DIR must not exist. Some parts depend on timing, so name a part to repeat it if it fails on a busy machine.
# docs/internals/RELEASING.md has the next step. The keys in the fixtures are for tests only.
# Nine loopback ports from PORT (24501) on are used. A juno-comet beside BINARY adds a chain, on the ports 24601 to 24608.
set -euo pipefail
juno=$(realpath "$1"); mkdir ${3:+-p} "$2"; dir=$(realpath "$2"); port=${PORT:-24501}
here=$(dirname "$(realpath "$0")"); shift 2
# Some files name an archive by its absolute path. The tests put their own folder in the place of the one in origin.txt,
# so a part that is repeated must use that folder again.
if [ -e "$dir/origin.txt" ]; then work=$(<"$dir/origin.txt"); mkdir "$work"; else work=$(realpath "$(mktemp -d)"); fi
echo "$work" >"$dir/origin.txt"; cd "$work"; out=$work/out; mkdir "$out"
trap 'kill $(jobs -p) 2>/dev/null || true; wait; rm -rf "$work"' EXIT
as() { local who=$1 a=(); shift; for t; do a+=(-c "$t"); done; "$juno" shell "${at[@]}" --as "$who" "${a[@]}"; }
refused() { if as "$@"; then exit 1; fi; }
value() { "$juno" shell "${at[@]}" --format csv -c "$1" | tail -1; }
history() {
	as bank 'CreateCurrency USD 2' 'CreateCurrency JPY 0' 'CreateCurrency GOLD any' 'CreateAccount Zürich Tax Office'
	as alice 'CreateAccount alice' 'CreateAccount savings'
	as bob 'CreateAccount bob'
	as bank 'AdjustAccount alice 1000 USD' 'AdjustAccount bob 5000 JPY' 'AdjustAccount alice 7%3 GOLD' 'AdjustAccount alice 100%1'
	as alice 'invoice 4711, "May" 請求##CODEtransfer(alice->Zürich Tax Office, 20.05 USD)' \
		'transfer(alice->savings->bob, 1%3 GOLD)' '(#transfer "alice" "bob" (% 25 2) "label")' \
		'batch test:12 transfer(alice->bob, 0.01 USD)' 'ObserveAccount alice'
	refused alice 'transfer(alice->bob, 99999 USD)'
	refused bob 'transfer(alice->bob, 1 USD)'
	refused bob 'transfer(bob->alice, 0.5 JPY)'
	refused bob 'transfer(bob->nobody, 1 JPY)'
	as alice 'transfer(alice->bob, 1%101)' || true # allowed in ledgers without contracts
	"$juno" key rotate "${at[@]}" --as alice
	"$juno" key new "${at[@]}" carol --as bank
	"$juno" shell "${at[@]}" --as carol --request 1001 -c 'CreateAccount carol'
	"$juno" hopper deploy "${at[@]}" hold --as bank
	as alice '(hold.place! "h1" "alice" "bob" @2099-01-01 (withdraw! "alice" "USD" 50))' \
		'(hold.place! "open" "alice" "bob" @2099-01-01 (withdraw! "alice" "USD" 5))'
	as bob '(hold.capture! "h1" 30 (as-owner "bob"))'
	refused alice '(do (transfer! "alice" "bob" "USD" 5) (transfer! "alice" "bob" "USD" 9000))'
}
pack() {
	tar --owner=0 --group=0 --sparse -czf "$out/$1.tar.gz" "$1"
}

single() {
	at=(single)
	"$juno" init single --clients bank,alice,bob
	history
	"$juno" snapshot create single
	"$juno" archive single --to archive
	as alice 'after the snapshot##CODEtransfer(alice->carol, 1.50 USD)'
	"$juno" receipt single 17 -o "$out/receipt.json"
	"$juno" snapshot export single "$out/tail.juno"
	"$juno" snapshot export single "$out/whole.juno" --whole
	"$juno" archive single --to archive
	pack archive
	"$juno" dataset single --to dataset
	pack dataset
	pack single
}

# Four voters at the end: node5 has taken the place of node4, and node2 has another key.
cluster() {
	at=(--connect cluster)
	"$juno" init cluster --nodes 4 --clients bank,alice,bob --checkpoint-every 20 --listen "127.0.0.1:$port"
	for n in 1 2 3 4; do "$juno" server cluster/node$n &>node$n.log & done
	history
	"$juno" node add cluster cluster/node5 --address "127.0.0.1:$((port + 4))"
	"$juno" server cluster/node5 --listen "127.0.0.1:$((port + 4))" &>node5.log &
	sleep 8
	"$juno" node promote cluster 5
	"$juno" node rotate cluster/node2 --connect cluster
	sleep 5
	"$juno" node remove cluster 4
	as alice 'batch test:20 transfer(alice->carol, 0.10 USD)'
	last=$(as alice 'last epoch##CODEtransfer(alice->carol, 1.50 USD)' | sed -E 's/ok, entry ([0-9]+).*/\1/')
	"$juno" receipt --connect cluster "$last" -o "$out/cluster-receipt.json"
	sleep 4
	kill $(jobs -p); wait
	rm -r cluster/node4
	pack cluster
	"$juno" snapshot export cluster/node1 "$out/cluster-whole.juno" --whole
	"$juno" snapshot export cluster/node1 "$out/cluster-tail.juno"
}

# Rules version 3: journal entries, an idempotency key, column blocks, protected keys, a query receipt.
books() {
	at=(books)
	"$juno" init books --clients bank,alice,dora --with hold
	echo 'fixture passphrase' >books/passphrase
	local -x JUNO_PASSPHRASE_FILE=books/passphrase
	"$juno" key encrypt books/keys/dora.key
	as bank 'CreateCurrency USD 2' 'Open "assets:bank" kind asset floor none tag "iban" "CH93"' \
		'Open "income:sales" kind income' 'Open "alice" kind liability owner "alice" ceiling 5000 USD' \
		'Open "dora" kind liability owner "dora" floor -50 USD' 'Open "cold"' 'SetAccount "cold" status frozen' \
		'Post ref "inv-17" date 2026-01-31 memo "Repairs; 請求" tag "order" "17" debit "assets:bank" 1108 USD, credit "income:sales" 108 USD, credit "alice" 1000 USD' \
		'Post ref "inv-18" date 2026-01-15 debit "assets:bank" 5 USD, credit "income:sales" 5 USD' \
		'Reverse "inv-18" ref "inv-18-r" date 2026-02-01' 'CloseBooks 2026-01-31' \
		'SetQuota "dora" 1 MiB' 'SetScope "dora" "dora"'
	refused bank 'Post date 2026-01-30 debit "assets:bank" 1 USD, credit "income:sales" 1 USD'
	refused bank 'Post ref "inv-17" debit "assets:bank" 1 USD, credit "income:sales" 1 USD'
	as alice 'Group ref "trip" { Do "CreateAccount trip"; Do "deposit##CODEtransfer(alice->trip, 1 USD)" }' \
		'Post ref "h1" run (hold.place! "h1" "alice" "dora" @2099-01-01 (withdraw! "alice" "USD" 50))'
	as dora 'transfer(dora->alice, 10 USD)'
	printf 'Date,Description,Amount\n2026-02-05,Dues,1200.00\n2026-02-09,Rent,-450.00\n' >books/statement.csv
	"$juno" import books books/statement.csv --as bank --account assets:bank --currency USD --create
	"$juno" gateway books --listen "127.0.0.1:$port" --sign-as alice &>gateway.log &
	keyed() {
		curl -sS --retry 60 --retry-delay 1 --retry-connrefused -H "Idempotency-Key: $1" \
			--json "{\"text\":\"transfer(alice->trip, $2 USD)\"}" "http://127.0.0.1:$port/v1/commands"
	}
	keyed paid 2 | grep '"applied"'
	keyed refused 99999 | grep E-FUNDS
	kill $!; wait
	"$juno" snapshot create books
	# A block has 8,192 entries. It is written in the background, by a process that stays.
	as alice 'batch test:4000 transfer(alice->trip, 0.01 USD)' 'batch test:4000 transfer(trip->alice, 0.01 USD)' \
		'batch test:300 transfer(alice->dora, 0.01 USD)' >/dev/null
	"$juno" gateway books --listen "127.0.0.1:$port" &>gateway.log &
	for _ in {1..60}; do ls books/state/*.col &>/dev/null && break; sleep 1; done
	kill $!; wait
	ls books/state/*.col
	"$juno" receipt books -o "$out/query-receipt.json" --arg who=alice --timezone Europe/Berlin \
		--query "SELECT currency, balance, now()::date AS day FROM accounts WHERE name = :who"
	"$juno" snapshot export books "$out/books-whole.juno" --whole
	pack books
}

# A genesis made from the keys of its members, then a recovery of that ledger onto new nodes.
consortium() {
	local p i=0 old=() new=() admins=() hash
	hash_of() { "$juno" genesis "$1" | grep -oE '[0-9a-f]{64}' | sed -n 1p; }
	start() { for p in ann ben cem dan; do "$juno" server "$1/$p" &>"$1-$p.log" & done; }
	for p in ann ben cem dan; do
		"$juno" key generate $p.node --name $p --role node --address "127.0.0.1:$((port + 5 + i))"
		"$juno" key generate ${p}2.node --name $p --role node --address "127.0.0.1:$((port + 5 + i++))"
		"$juno" key generate $p.admin --name $p --role admin
		old+=(--member $p.node.pub --member $p.admin.pub) new+=(--member ${p}2.node.pub) admins+=(--key $p.admin)
	done
	"$juno" key generate bank.key --name bank --role operator
	"$juno" key generate eve.key --name eve --role client
	mkdir founded recovered
	"$juno" init founding --threshold 3 "${old[@]}" --member bank.key.pub
	hash=$(hash_of founding)
	for p in ann ben cem dan; do "$juno" join founded/$p founding --ledger "$hash" --key $p.node; done
	"$juno" join recovered/clients founding --ledger "$hash" "${admins[@]}" --key bank.key
	start founded
	at=(--connect recovered/clients)
	"$juno" status "${at[@]}" --wait 1m
	"$juno" key enrol recovered/clients eve.key.pub --as bank
	"$juno" join recovered/clients --key eve.key
	as bank 'CreateCurrency USD 2' 'Open "cash" kind asset floor none' 'Open "eve" kind liability owner "eve"'
	last=$(as bank 'Post ref "before" debit "cash" 100 USD, credit "eve" 100 USD' | sed -E 's/ok, entry ([0-9]+).*/\1/')
	"$juno" receipt "${at[@]}" --as bank "$last" -o "$out/founded-receipt.json"
	"$juno" receipt "${at[@]}" --as bank -o "$out/founded-query-receipt.json" \
		--query "SELECT name, balance FROM accounts WHERE currency = 'USD' ORDER BY name"
	sleep 3
	kill $(jobs -p); wait
	cp founding/genesis "$out/founded.genesis"
	"$juno" snapshot export founded/ann "$out/founded-whole.juno" --whole
	"$juno" recover approve recovered/clients genesis2 --from founded/ann --from founded/ben "${new[@]}"
	hash=$(hash_of genesis2)
	"$juno" recover adopt recovered/clients genesis2 --ledger "$hash"
	for p in ann ben cem dan; do "$juno" join recovered/$p genesis2 --ledger "$hash" --key ${p}2.node; done
	"$juno" recover seed recovered/ann founded/ann || "$juno" recover seed recovered/ann founded/ben
	start recovered
	"$juno" status "${at[@]}" --as bank --wait 1m
	last=$(as eve 'Post ref "after" debit "eve" 30 USD, credit "cash" 30 USD' | sed -E 's/ok, entry ([0-9]+).*/\1/')
	"$juno" receipt "${at[@]}" --as bank "$last" -o "$out/recovered-receipt.json"
	sleep 3
	kill $(jobs -p); wait
	cp recovered/clients/genesis "$out/recovered.genesis"
	"$juno" snapshot export recovered/ann "$out/recovered-whole.juno" --whole
	pack recovered
}

# Rules version 4: pending entries in every state, atomic batches, payment ids, corrections, prices,
# imports and an audit package. What stays open is due in 2199, so no result depends on the day of the check.
payments() {
	at=(payments)
	local far='until "2199-01-01T00:00:00Z"' id
	pay() { echo "debit \"$1\" $3 USD, credit \"$2\" $3 USD"; }
	statement() { "$juno" import payments "payments/$1" --as bank --account "assets:$2" --create "${@:3}"; }
	"$juno" init payments --clients bank,ann,shop
	as bank 'CreateCurrency USD 2' 'CreateCurrency EUR 2' 'Open "assets:cash" kind asset floor none' \
		'Open "assets:bank" kind asset floor none' 'Open "income:sales" kind income' 'Open "fees" kind income' \
		'Open "ann" kind liability owner "ann" currencies USD' 'Open "shop" kind liability owner "shop"' \
		'Open "barred" kind liability floor none' 'Open "wages" kind liability' 'CloseBooks ahead none' \
		"Post id \"pay-1\" ref \"top-up\" date 2026-01-02 $(pay assets:cash ann 1000)" \
		"Post ref \"sale-1\" date 2026-01-10 $(pay assets:cash income:sales 70)" \
		'Reverse "sale-1" ref "refund-1" date 2026-01-12 amount 60 USD' 'Tag "sale-1" "case" "47"' \
		"Group ref \"pair\" { Post date 2026-01-13 $(pay assets:cash fees 2); Post date 2026-01-13 $(pay assets:cash fees 3) }" \
		'Reverse "pair" ref "pair-r" date 2026-01-14' \
		'Post ref "sale-2" date 2026-01-20 debit "assets:cash" 200 EUR, credit "income:sales" 200 EUR' \
		"Post ref \"inv-204\" date 2026-02-03 $(pay assets:bank income:sales 120)" \
		"Post ref \"postdated\" date 2198-06-01 $(pay assets:cash fees 1)" \
		'Price 2026-01-01 EUR 1.10 USD' 'Price 2026-02-01 EUR 1.25 USD' 'Assert "assets:cash" 1010 USD on 2026-01-31' \
		'CloseBooks 2026-01-05' 'CloseBooks ahead 31 days' 'SetQuota "shop" batch 1000'
	as ann "Post ref \"open\" memo \"Hotel\" tag \"room\" \"12\" pending $far holder \"shop\" $(pay ann shop 50)" \
		'Adjust "open" ref "raise" amount 70 USD' "Post ref \"endless\" pending $(pay ann shop 5)" \
		"Post ref \"scheduled\" pending $far then capture $(pay ann shop 90)" \
		"Post ref \"split\" pending $far debit \"ann\" 20 USD, credit \"shop\" 19 USD, credit \"fees\" 1 USD" \
		"Post ref \"captured\" pending $far holder \"shop\" $(pay ann shop 40)" \
		"Post ref \"voided\" pending $far $(pay ann shop 6)" 'Void "voided" ref "void-1"' \
		"Post ref \"expired\" pending for 1 seconds $(pay ann shop 7)" \
		"Post ref \"due\" pending for 1 seconds then capture $(pay ann shop 8)"
	as bank "Group { Post ref \"failed\" pending for 1 seconds then capture $(pay barred shop 9); SetAccount \"barred\" status blocked }"
	sleep 2
	as shop 'Capture "open" of "ann" ref "cap-1" date 2026-02-10 amount 30 USD keep' \
		'Capture "captured" of "ann" ref "cap-2" date 2026-02-11 amount 35 USD'
	refused shop 'Capture "open" of "ann" ref "cap-3" amount 41 USD'

	# The first row is linked to inv-204. The second is recategorized, and the last file is undone.
	cat >payments/bank.ofx <<-'END'
		OFXHEADER:100

		<OFX><BANKMSGSRSV1><STMTTRNRS><STMTRS><CURDEF>USD<BANKACCTFROM><ACCTID>1</BANKACCTFROM>
		<BANKTRANLIST><DTSTART>20260201<DTEND>20260228
		<STMTTRN><TRNTYPE>CREDIT<DTPOSTED>20260205<TRNAMT>120.00<FITID>F71<NAME>Payment inv-204</STMTTRN>
		<STMTTRN><TRNTYPE>DEBIT<DTPOSTED>20260209<TRNAMT>-45.00<FITID>F72<NAME>Rent</STMTTRN>
		</BANKTRANLIST><LEDGERBAL><BALAMT>75.00<DTASOF>20260228</LEDGERBAL></STMTRS></STMTTRNRS></BANKMSGSRSV1></OFX>
	END
	cat >payments/giro.xml <<-'END'
		<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><BkToCstmrStmt><Stmt>
		<Ntry><Amt Ccy="EUR">33.00</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts>
		<BookgDt><Dt>2026-02-12</Dt></BookgDt><AcctSvcrRef>B9</AcctSvcrRef><NtryDtls>
		<TxDtls><Amt Ccy="EUR">11.00</Amt><RmtInf><Ustrd>Dues, January</Ustrd></RmtInf></TxDtls>
		<TxDtls><Amt Ccy="EUR">22.00</Amt><RmtInf><Ustrd>Dues, February</Ustrd></RmtInf></TxDtls>
		</NtryDtls></Ntry></Stmt></BkToCstmrStmt></Document>
	END
	printf '%s\n' :20:1 :25:2 :28C:1 :60F:C260213EUR0, :61:2602130213C17,NTRFNONREF//A1 :86:Gift \
		:61:2602130213D4,NCHGNONREF :86:Charges :62F:C260213EUR13, - >payments/savings.sta
	printf '%s\n' '!Type:Cash' D2/14/2026 T-3.50 PStamps ^ D2/15/2026 T-8.25 PMarket SFood '$-8' SBags '$-0.25' ^ >payments/till.qif
	printf '2026-02-%s Paper\n  expenses:office  %s USD\n  assets:petty\n' 16 2.10 17 6.40 >payments/petty.journal
	printf 'Date,Description,Amount,Currency\n2026-02-18,Mistake,-19.00,USD\n' >payments/undone.csv
	echo 'match rent -> expenses:rent' >payments/bank.rules
	statement bank.ofx bank
	statement bank.ofx bank --rules payments/bank.rules --recategorize
	statement giro.xml giro
	statement savings.sta savings
	statement till.qif till --currency USD
	"$juno" import payments payments/petty.journal --as bank --create
	statement undone.csv other
	id=$(value 'SELECT id FROM imports ORDER BY log_index DESC LIMIT 1')
	"$juno" import payments --as bank --undo "$id"
	"$juno" snapshot create payments

	# Atomic batches: a large one, which fills a column block, a keyed one and a refused one.
	as bank "INSERT INTO transfers (source, target, amount, currency, reference, date)
		SELECT 'assets:cash', 'wages', 0.01, 'USD', 'wage-' || n, '2026-04-01' FROM generate_series(1, 8200) AS s(n)" >/dev/null
	"$juno" gateway payments --listen "127.0.0.1:$port" --sign-as ann &>gateway.log &
	entry() { printf '{"postings":[{"account":"ann","debit":"%s","currency":"USD"},{"account":"shop","credit":"%s","currency":"USD"}]}' "$1" "$1"; }
	batch() {
		echo "{\"entries\":[$(entry 1),$(entry "$2")]}" >"payments/$1.json"
		curl -sS --retry 60 --retry-delay 1 --retry-connrefused -H "Idempotency-Key: $1" \
			--json "@payments/$1.json" "http://127.0.0.1:$port/v1/batches"
	}
	batch applied 2 | grep '"applied"'
	batch refused 99999 | grep E-FUNDS
	for _ in {1..60}; do ls payments/state/*.col &>/dev/null && break; sleep 1; done
	kill $!; wait
	ls payments/state/*.col payments/state/*.ref
	for id in wage-8150:batch cap-1:capture due:due; do
		"$juno" receipt payments "$(value "SELECT log_index FROM journal WHERE reference = '${id%:*}'")" \
			-o "$out/payments-${id#*:}-receipt.json"
	done
	"$juno" audit payments --from 2026-01-11 --to 2026-03-31 --timezone Europe/Berlin -o audit
	"$juno" snapshot export payments "$out/payments-whole.juno" --whole
	"$juno" snapshot export payments "$out/payments-tail.juno"
	pack audit
	pack payments
}

# A ledger that has dropped its first segment, and reads those entries from its archive.
tiered() {
	at=(tiered/ledger)
	local n first more='batch test:300 Post date 2026-02-01 debit "cash" 1 USD, credit "shop" 1 USD'
	mkdir tiered
	"$juno" init tiered/ledger --clients bank --checkpoint-every 300
	as bank 'CreateCurrency USD 2' 'Open "cash" kind asset floor none' 'Open "shop"' \
		'Post ref "early" date 2026-01-05 memo "archived" debit "cash" 100 USD, credit "shop" 100 USD' \
		'Post ref "held" pending until "2199-01-01T00:00:00Z" debit "shop" 10 USD, credit "cash" 10 USD'
	# A segment has 32 MiB. These commands fill one, and compress to almost nothing.
	for n in {1..570}; do printf '(+ %s%60000s1)\n' "$n" ''; done >filler
	"$juno" shell tiered/ledger --as bank -f filler >/dev/null
	as bank "$more" >/dev/null
	printf 'log_kept = archived\narchive = ../archive\n' >>tiered/ledger/juno.conf
	"$juno" archive tiered/ledger --to tiered/archive
	# Entries are dropped in the background, by a process that stays.
	first=$(ls tiered/ledger/log/0* | head -1)
	"$juno" gateway tiered/ledger --listen "127.0.0.1:$port" &>gateway.log &
	curl -sS --retry 60 --retry-delay 1 --retry-connrefused "http://127.0.0.1:$port/livez"
	for _ in {1..10}; do [ -e "$first" ] || break; as bank "$more" >/dev/null; sleep 2; done
	curl -sSf -o /dev/null "http://127.0.0.1:$port/v1/entries/5/receipt" # the first read writes the anchors
	kill $!; wait
	[ ! -e "$first" ]
	ls tiered/ledger/anchors tiered/ledger/archived
	pack tiered
}

# Rules version 5: forced payments, refunds by the payee, pending entries in sorted files, links and open
# items, a closed and restated period, and a chain of audit packages.
quarters() {
	at=(quarters)
	local far='until "2199-01-01T00:00:00Z"' id
	pay() { echo "debit \"$1\" $3 USD, credit \"$2\" $3 USD"; }
	statement() { "$juno" import quarters "quarters/$1" --as bank --account "assets:$2" --currency USD --create "${@:3}"; }
	"$juno" init quarters --clients bank,ann,shop
	as bank 'CreateCurrency USD 2' 'CreateCurrency EUR 2' 'Open "assets:cash" kind asset floor none' \
		'Open "assets:bank" kind asset floor none' 'Open "income:sales" kind income floor none' \
		'Open "expenses:rent" kind expense floor none' 'Open "expenses:tools" kind expense floor none' 'Open "fees" kind income' \
		'Open "equity:earnings" kind equity floor none' 'Open "equity:conversion" kind equity floor none' \
		'Open "ann" kind liability owner "ann"' 'Open "agent" kind liability owner "ann"' \
		'Open "shop" kind liability owner "shop"' 'Open "card" kind liability' 'Price 2026-01-01 EUR 1.10 USD' \
		"Post ref \"top-up\" date 2026-01-02 $(pay assets:cash ann 1000)" \
		"Post ref \"load\" date 2026-01-02 $(pay assets:cash card 50)" \
		"Post ref \"dinner\" pending $far $(pay card shop 50)" 'Capture "dinner" ref "tip" date 2026-01-05 amount 58 USD force' \
		"Post ref \"offline\" date 2026-01-06 force $(pay card shop 80)" \
		"Post ref \"drill\" date 2026-01-07 $(pay expenses:tools assets:cash 75)" \
		"Post ref \"exchange\" date 2026-01-08 $(pay equity:conversion assets:cash 112), debit \"assets:cash\" 100 EUR, credit \"equity:conversion\" 100 EUR"
	refused ann "Post force $(pay ann shop 5000)"
	refused ann 'Reverse "nothing"'
	as ann "Post ref \"order-1\" date 2026-01-10 $(pay ann shop 30)" "Post id \"pay-2\" date 2026-01-11 $(pay ann shop 12)" \
		"Post ref \"through\" pending $far $(pay ann agent 20), $(pay agent shop 18), $(pay agent fees 2)" \
		"Post ref \"hotel\" pending $far holder \"shop\" $(pay ann shop 60)" "Post ref \"taxi\" pending $far $(pay ann shop 9)"
	as shop 'Reverse "order-1" of "ann" ref "refund-1" date 2026-01-12 amount 20 USD' \
		'Reverse id "pay-2" ref "refund-2" date 2026-01-13 amount 5 USD' \
		'Capture "hotel" of "ann" ref "night-1" date 2026-01-14 amount 25 USD keep'
	as ann 'Reverse "refund-1" of "shop" ref "returned-1" date 2026-01-15'
	"$juno" shell quarters --as ann --cosign shop -c "Post ref \"swap\" date 2026-01-16 $(pay ann shop 3), $(pay shop fees 1)"
	# The commit of this transaction has a condition on a pending entry.
	"$juno" shell quarters --as ann <<-'END'
		BEGIN ISOLATION LEVEL SERIALIZABLE;
		SELECT state FROM pending_entries WHERE reference = 'taxi' FOR UPDATE;
		Void "taxi" ref "no-taxi"
		Tag "order-1" "case" "47"
		COMMIT;
	END

	# One row is linked by its reference, and one as a sum. The cheque stays open, and April has a plan.
	as bank "Post ref \"inv-101\" date 2026-03-02 $(pay assets:bank income:sales 2000)" \
		"Post ref \"till-1\" date 2026-03-09 $(pay assets:bank income:sales 31.10)" \
		"Post ref \"till-2\" date 2026-03-09 $(pay assets:bank income:sales 42.20)" \
		"Post ref \"cheque-7\" date 2026-03-27 memo \"Rent\" $(pay expenses:rent assets:bank 900)"
	printf '%s\n' Date,Description,Amount,Balance '2026-03-04,Payment inv-101,2000.00,2000.00' \
		2026-03-10,Deposit,73.30,2073.30 '2026-03-31,Account fee,-12.00,2061.30' >quarters/march.csv
	printf '%s\n' Date,Description,Amount '2026-04-03,Rent cheque-7,-900.00' 2026-04-08,Transfer,250.00 >quarters/april.csv
	statement march.csv bank
	as bank 'Assert "assets:bank" 2061.30 USD on 2026-03-31 cleared' \
		"Post ref \"result\" date 2026-03-31 tag \"closing\" \"q1\" $(pay income:sales equity:earnings 2073.30)" 'CloseBooks 2026-02-28'
	"$juno" audit quarters --from 2026-01-01 --to 2026-03-31 --timezone Europe/Berlin --currency USD -o q1
	as bank "Post ref \"forgotten\" date 2026-03-20 $(pay expenses:rent assets:cash 15)" 'CloseBooks 2026-03-31' \
		'SetAccount "expenses:tools" kind asset' 'Price 2026-02-01 EUR 1.25 USD' \
		"Post ref \"inv-102\" date 2026-04-06 $(pay assets:bank income:sales 250)"

	# Two statements with equal rows, as one import, and then a report whose statement has not come yet.
	day() { printf '%s\n' ":20:$1" :25:2 ":28C:$1" ":60F:C260413USD$2," ":61:2604130413C$3,NTRFNONREF" ":86:$4" \
		":62F:C260413USD$(($2 + $3))," - >"quarters/$1.sta"; }
	day 1 0 20 Dues; day 2 20 20 Dues; day 3 40 17 'Gift for the roof'
	printf '%s\n' :20:9 :25:2 :28C:3/1 :34F:USD0, :13D:2604131700+0200 :61:2604130413C17,NTRFNONREF :86:Credit \
		:90C:1USD17, - >quarters/report.sta
	statement 1.sta savings quarters/2.sta
	statement report.sta savings
	statement april.csv bank --plan plan.csv
	sed s/,review,/,link,/ plan.csv >quarters/decisions.csv
	"$juno" snapshot create quarters
	as ann 'Adjust "hotel" ref "longer" amount 45 USD'
	ls quarters/state/*.pen

	"$juno" audit quarters --after q1 --to 2026-06-30 -o q2
	mkdir chain; mv q1 q2 chain
	for id in tip:forced refund-2:refund; do
		"$juno" receipt quarters "$(value "SELECT log_index FROM journal WHERE reference = '${id%:*}'")" \
			-o "$out/quarters-${id#*:}-receipt.json"
	done
	printf 'ref\ninv-101\ninv-999\n' >list.csv
	"$juno" receipt quarters -o "$out/quarters-csv-receipt.json" \
		--query "SELECT l.ref, j.date FROM read_csv('list.csv') l LEFT JOIN journal j ON j.reference = l.ref ORDER BY 1"
	"$juno" snapshot export quarters "$out/quarters-whole.juno" --whole
	"$juno" snapshot export quarters "$out/quarters-tail.juno"
	pack chain
	pack quarters
}

# Copies of a ledger, each with two overdue pending entries: a backup,
# its restore with held deadlines, a restore to an earlier entry, and the ledger that continues from there.
copies() {
	at=(original)
	local point
	pay() { echo "debit \"cash\" $1 USD, credit \"shop\" $1 USD"; }
	mkdir copies
	"$juno" init original --clients bank
	as bank 'CreateCurrency USD 2' 'Open "cash" kind asset floor none' 'Open "shop"' \
		"Post ref \"old\" pending until \"2199-01-01T00:00:00Z\" $(pay 3), $(pay 4)"
	as bank "Post ref \"rent\" pending for 5 seconds then capture $(pay 900)" "Post ref \"hotel\" pending for 5 seconds $(pay 50)" \
		"Post ref \"sale\" $(pay 1)" "Post ref \"mistake\" $(pay 70000)"
	"$juno" backup original copies/backup
	point=$(value "SELECT log_index FROM journal WHERE reference = 'sale'")
	sleep 5
	"$juno" restore copies/backup copies/held --hold-deadlines | grep '1 to be paid, 1 to expire'
	"$juno" restore copies/backup copies/rewound --to "$point"
	"$juno" recover continue copies/rewound copies/continued --hold-deadlines
	at=(copies/continued)
	as bank "Post ref \"right\" $(pay 70)"
	"$juno" receipt copies/continued "$(value "SELECT log_index FROM journal WHERE reference = 'right'")" \
		-o "$out/continued-receipt.json"
	"$juno" snapshot export copies/continued "$out/continued-whole.juno" --whole
	"$juno" snapshot export copies/held "$out/held-whole.juno" --whole
	pack copies
}

# Rules version 6: deals in every stage, a chargeback, refunds by a limited payee and
# of a capture without a reference, and an export with checkpoints.
parties() {
	at=(parties)
	local far='until "2199-01-01T00:00:00Z"' name id
	pay() { echo "debit \"$1\" $3 USD, credit \"$2\" $3 USD"; }
	swap() { echo "Post ref \"$1\" date 2026-05-04 $(pay north south 10), debit \"south\" $2 EUR, credit \"north\" $2 EUR"; }
	propose() {
		swap "$1" "$2" >"parties/$1.txt"
		"$juno" shell parties --as north --cosign south --sign-only "parties/$1.deal" "${@:3}" -c "$(<"parties/$1.txt")"
	}
	cosign() { "$juno" shell south --as south --with "parties/$1.deal" -c "$(<"parties/$1.txt")"; }
	submit() { "$juno" shell parties --as north --with "parties/$1.deal"; }
	"$juno" init parties --clients bank,north,south,kiosk --checkpoint-every 20
	as bank 'CreateCurrency USD 2' 'CreateCurrency EUR 2' 'Open "cash" kind asset floor none' 'Open "seller"' \
		'Open "north" owner "north"' 'Open "south" owner "south"' 'Open "kiosk" owner "kiosk"' 'SetScope "kiosk" "kiosk"' \
		"Post ref \"top-up\" date 2026-05-01 $(pay cash north 1000), debit \"cash\" 100 EUR, credit \"south\" 100 EUR"

	mkdir -p south/keys; cp parties/genesis south; mv parties/keys/south.key south/keys
	propose expired 9 --until '15 seconds'
	cosign expired
	for name in executed withdrawn signed half; do propose $name 9 --until 2199-01-01T00:00:00Z; done
	propose unfunded 500
	for name in executed withdrawn signed unfunded; do cosign $name; done
	mv south/keys/south.key parties/keys
	submit executed
	"$juno" shell parties --as north --withdraw parties/withdrawn.deal
	if submit unfunded; then exit 1; fi

	as bank "Post ref \"sale\" date 2026-05-05 $(pay cash seller 40)" "Post date 2026-05-05 $(pay seller cash 40)" \
		'Reverse "sale" ref "chargeback" date 2026-05-06 amount 25 USD force' 'Open "seller" if not exists'
	as north "Post ref \"snack\" date 2026-05-07 $(pay north kiosk 6)" "Post ref \"offer\" pending $far $(pay north kiosk 2)" \
		"Post ref \"room\" pending $far holder \"south\" $(pay north south 50)"
	as kiosk 'Reverse "snack" ref "refund-1" date 2026-05-08 amount 1 USD' \
		"Void \"offer\" index $(value "SELECT log_index FROM pending_entries WHERE reference = 'offer'")" \
		"Reverse \"snack\" index $(value "SELECT log_index FROM journal WHERE reference = 'snack'") ref \"refund-2\" amount 2 USD"
	as south 'Capture "room" of "north" date 2026-05-09 amount 30 USD' 'Reverse "room" of "north" ref "refund-3" amount 4 USD'
	as bank "INSERT INTO transfers (source, target, amount, currency, memo) VALUES ('cash', 'seller', 30, 'USD', 'returning')
		RETURNING payment_id"
	"$juno" snapshot create parties
	as bank "Post ref \"last\" date 2026-05-10 $(pay cash seller 100)"
	sleep 15

	for id in executed:deal chargeback:chargeback refund-1:refund; do
		"$juno" receipt parties "$(value "SELECT log_index FROM journal WHERE reference = '${id%:*}'")" \
			-o "$out/parties-${id#*:}-receipt.json"
	done
	grep '"juno receipt 3"' "$out/parties-deal-receipt.json"
	"$juno" snapshot export parties "$out/parties-whole.juno" --whole
	"$juno" snapshot export parties "$out/parties-tail.juno"
	"$juno" verify "$out/parties-whole.juno" --unpinned | grep 'checkpoint [1-9]'
	pack parties
}

# One ledger in several places. "second" has taken over from "first" with juno promote --accept-loss, and "standby" and "auditor"
# are updatable copies that lack its last payment.
sites() {
	pay() { "$juno" shell "$1" --as bank -c "Post ref \"$2\" date 2026-06-01 debit \"cash\" $3 USD, credit \"shop\" $3 USD"; }
	mkdir sites; cd sites
	at=(first)
	"$juno" init first --clients bank --checkpoint-every 5
	as bank 'CreateCurrency USD 2' 'Open "cash" kind asset floor none' 'Open "shop"'
	pay first one 1
	"$juno" snapshot create first
	"$juno" archive first --to vault
	echo 'archive = ../vault' >>first/juno.conf
	"$juno" restore first second --update
	pay first two 2
	"$juno" archive first --to vault
	"$juno" restore first second --update
	"$juno" promote second --accept-loss
	pay second three 4
	"$juno" archive second --to vault
	"$juno" restore second standby --update
	"$juno" restore vault auditor --update
	"$juno" restore second sandbox --sandbox
	pay second four 8
	"$juno" archive second --to vault
	pay sandbox trial 1000
	at=(sandbox)
	"$juno" receipt sandbox "$(value "SELECT log_index FROM journal WHERE reference = 'trial'")" -o "$out/sandbox-receipt.json"
	"$juno" snapshot export sandbox "$out/sandbox-whole.juno" --whole
	"$juno" verify vault --unpinned | grep 'checkpoint [1-9]'
	ls vault/*/writer-*-resumed second/writers second/archive.agreed
	cd ..
	pack sites
}

# A halt as four nodes, a backup, an archive and a restored copy store it. The archive also has an earlier halt
# and its resume, with which "earlier" ends. The scheduled payment "rent" falls due during the halt.
halts() {
	local n
	mkdir halts; cd halts
	at=(--connect town)
	"$juno" init town --nodes 4 --clients bank --listen "127.0.0.1:$port"
	for n in 1 2 3 4; do "$juno" server town/node$n &>"../halts$n.log" & done
	"$juno" status "${at[@]}" --wait 1m
	as bank 'CreateCurrency USD 2' 'Open "cash" kind asset floor none' 'Open "shop"' \
		'Post ref "sale" debit "cash" 1 USD, credit "shop" 1 USD'
	"$juno" freeze town --reason drill --number 1
	sleep 2
	"$juno" archive town/node1 --to vault
	"$juno" resume town --number 2
	sleep 2
	"$juno" archive town/node1 --to vault
	cp -a vault earlier
	as bank 'Post ref "rent" pending for 20 seconds then capture debit "cash" 900 USD, credit "shop" 900 USD'
	"$juno" freeze town --reason 'a stolen key' --number 3
	sleep 22
	"$juno" archive town/node1 --to vault
	"$juno" backup town/node1 backup
	kill $(jobs -p); wait
	"$juno" restore vault restored
	ls vault/*/order-{halt-1,resume-2,halt-3}-*
	cd ..
	pack halts
}

# What archive.known stores: "fenced" has a fence, "spare" the archive of its original, and "former" a successor.
# Their archives are deleted, so only that file can tell.
memories() {
	pay() { "$juno" shell "$1" --as bank -c "Post ref \"$2\" date 2026-07-01 debit \"cash\" $3 USD, credit \"shop\" $3 USD"; }
	local name
	mkdir memories; cd memories
	for name in fenced former; do
		at=($name)
		"$juno" init $name --clients bank
		as bank 'CreateCurrency USD 2' 'Open "cash" kind asset floor none' 'Open "shop"'
		pay $name one 1
		"$juno" archive $name --to $name-vault
	done
	"$juno" restore fenced spare --update
	for name in fenced former; do echo "archive = $PWD/$name-vault" >>$name/juno.conf; done
	"$juno" restore fenced spare --update
	"$juno" restore fenced heir --update
	"$juno" promote heir --accept-loss
	pay heir two 2
	"$juno" archive heir --to fenced-vault
	if pay fenced late 4; then exit 1; fi

	pay former mistake 70000
	"$juno" archive former --to former-vault
	"$juno" restore former before --to "$(value "SELECT log_index FROM journal WHERE reference = 'one'")"
	"$juno" recover continue before successor
	pay successor right 70
	"$juno" archive successor --to former-vault
	"$juno" scrub former
	rm -r before heir successor ./*-vault
	grep -E 'proven|"fence"' fenced/archive.known
	grep original spare/archive.known
	grep successor former/archive.known
	cd ..
	pack memories
}

# Deals with an id, tags from INSERT, a respelled command, and receipts of joins, ties and frames.
joins() {
	at=(joins)
	local name sql
	deal() { echo "Post id \"id-$1\" ref \"$1\" date 2026-07-09 debit \"north\" 3 USD, credit \"south\" 3 USD, debit \"south\" 1 USD, credit \"shop\" 1 USD"; }
	"$juno" init joins --clients bank,north,south
	as bank 'CreateCurrency USD 2' 'Open "cash" kind asset floor none' 'Open "shop" kind income' 'Open "idle"' \
		'Open "north" kind liability owner "north"' 'Open "south" kind liability owner "south"' \
		"POST DEBIT cash 5 USD, CREDIT 'shop' 5 USD REF 'typed' DATE 2026-07-01;" \
		"INSERT INTO transfers (source, target, amount, currency, reference, date, tags)
		SELECT 'cash', CASE n % 3 WHEN 0 THEN 'south' WHEN 1 THEN 'shop' ELSE 'north' END, 10 + n % 4, 'USD', 'p' || n,
			'2026-07-0' || (1 + n % 5), json_object('till', 't' || (n % 2)) FROM generate_series(1, 24) AS s(n)"
	for name in executed cancelled open; do
		"$juno" shell joins --as north --cosign south --until 2199-01-01T00:00:00Z --sign-only joins/$name.deal -c "$(deal $name)"
	done
	"$juno" shell joins --as north --with joins/executed.deal
	"$juno" shell joins --as south --cancel joins/cancelled.deal
	mkdir joins/receipts
	while read -r name sql; do "$juno" receipt joins -o "joins/receipts/$name.json" --query "$sql"; done <<-'END'
		unordered SELECT a.name, p.reference, p.amount FROM accounts a JOIN postings p ON p.account = a.name WHERE a.kind = 'liability'
		tied SELECT a.kind, p.reference, p.amount FROM postings p JOIN accounts a ON p.account = a.name ORDER BY p.amount
		cut SELECT a.name, t.reference FROM accounts a JOIN transfers t ON t.target = a.name ORDER BY t.amount DESC LIMIT 4 OFFSET 1
		outer SELECT a.name, t.reference FROM accounts a FULL JOIN transfers t ON t.target = a.name AND t.amount > 12
		grouped SELECT g.value, t.target, sum(t.amount) FROM journal_tags g JOIN transfers t USING (log_index, entry) GROUP BY 1, 2
		descending SELECT reference, account FROM postings WHERE reference IN ('typed', 'executed') ORDER BY log_index DESC
		range SELECT reference, sum(amount) OVER (ORDER BY amount RANGE 1 PRECEDING) FROM transfers ORDER BY log_index, op
		ranked SELECT t.reference, row_number() OVER (PARTITION BY a.kind ORDER BY t.amount) FROM accounts a JOIN transfers t ON t.target = a.name
	END
	"$juno" snapshot export joins "$out/joins-whole.juno" --whole
	pack joins
}

# Each stored index: holds in every state, over more than one node of the tree that counts them, changes of accounts,
# cosigned commands and reversals. The last commands follow the snapshot.
indexes() {
	at=(indexes)
	local n far='until "2199-01-01T00:00:00Z"'
	pay() { echo "debit \"$1\" $3 USD, credit \"$2\" $3 USD"; }
	"$juno" init indexes --clients bank,ann,ben
	as bank 'CreateCurrency USD 2' 'Open "cash" kind asset floor none' 'Open "ann" owner "ann"' 'Open "ben" owner "ben"' \
		'Open "shop"' 'Open "shop:eu"' 'Open "idle"' "Post ref \"top-up\" date 2026-08-01 $(pay cash ann 100)"
	for n in {1..300}; do
		echo "Post ref \"h$n\" pending $far $(pay cash "$([ $((n % 20)) = 0 ] && echo shop:eu || echo shop)" $n)"
	done >holds.txt
	for n in {1..300}; do
		case $((n % 7)) in
		0 | 1) ;;
		2) echo "Adjust \"h$n\" amount 1 USD" ;;
		3 | 4) echo "Void \"h$n\"" ;;
		*) echo "Capture \"h$n\" ref \"c$n\" date 2026-08-02" ;;
		esac
	done >>holds.txt
	"$juno" shell indexes --as bank -f holds.txt >/dev/null
	as bank 'SetAccount "idle" status frozen' 'SetAccount "shop:eu" tag "region" "eu"' 'Reverse "c5" ref "r5" date 2026-08-03' \
		'Reverse "c6" ref "r6" date 2026-08-03 amount 1 USD'
	"$juno" shell indexes --as ann --cosign ben -c "Post ref \"swap\" date 2026-08-04 $(pay ann ben 3), $(pay ben cash 1)"
	"$juno" snapshot create indexes
	as bank "Post ref \"late\" pending $far $(pay cash shop:eu 7)" 'Void "h140"' 'Reverse "c12" ref "r12" date 2026-08-05' 'Open "new"'
	"$juno" receipt indexes -o "$out/indexes-receipt.json" \
		--query "SELECT reference, amount FROM pending_postings WHERE account = 'shop:eu' ORDER BY log_index"
	pack indexes
}

# Two ledgers whose log begins with a snapshot. The archive of "lost" has lost its first file, which is kept in "found",
# and in "accepted" that loss was given up. "emptied" has its whole log, and an archive that was begun again.
losses() {
	pay() { "$juno" shell "$1" --as bank -c "Post ref \"$2\" date 2026-08-01 debit \"cash\" $3 USD, credit \"shop\" $3 USD"; }
	local name
	mkdir losses; cd losses
	for name in lost accepted; do
		mkdir $name
		at=(whole)
		"$juno" init whole --clients bank
		as bank 'CreateCurrency USD 2' 'Open "cash" kind asset floor none' 'Open "shop"'
		pay whole one 1
		"$juno" archive whole --to $name/vault
		pay whole two 2
		"$juno" snapshot create whole
		"$juno" archive whole --to $name/vault
		"$juno" snapshot export whole tail.juno
		"$juno" restore tail.juno $name/ledger --keys whole
		"$juno" resume $name/ledger --accept-loss
		"$juno" archive $name/ledger --to $name/vault
		echo 'archive = ../vault' >>$name/ledger/juno.conf
		pay $name/ledger three 4
		"$juno" archive $name/ledger --to $name/vault
		rm -r whole tail.juno
	done
	mkdir lost/found; mv lost/vault/*/000000000001-000000000006.juno lost/found
	rm accepted/vault/*/000000000001-000000000006.juno
	for name in lost accepted; do
		if "$juno" archive $name/ledger --to $name/vault; then exit 1; fi
	done
	"$juno" archive accepted/ledger --to accepted/vault --accept-loss
	mkdir emptied
	"$juno" init emptied/ledger --clients bank
	"$juno" shell emptied/ledger -c 'Open "cash"'
	"$juno" archive emptied/ledger --to emptied/vault
	rm -r emptied/vault/*
	"$juno" archive emptied/ledger --to emptied/vault
	ls lost/vault/*/lost-1-6 accepted/vault/*/loss-accepted-1-6 emptied/vault/*/restarted-*
	grep '"gone"' lost/ledger/archive.coverage
	grep '"given_up"' accepted/ledger/archive.coverage
	grep '"restarted"' emptied/ledger/archive.coverage
	cd ..
	pack losses
}

# A restore that was killed while it executed, with its source. The programs are slow and small.
unfinished() {
	at=(slow)
	local n pid
	mkdir unfinished
	"$juno" init slow --clients bank --checkpoint-every 10
	as bank 'CreateCurrency USD 2' 'Open "cash" kind asset floor none' 'Open "shop"'
	for n in {1..100}; do
		echo "Post ref \"p$n\" date 2026-08-01 debit \"cash\" $n USD, credit \"shop\" $n USD"
		echo "(fold (lambda (a k) (fold + a (range 0 5000))) $n (range 0 40))"
	done >slow.txt
	"$juno" shell slow --as bank --gas 5000000 -f slow.txt >/dev/null
	"$juno" backup slow unfinished/backup
	for n in {3..60}; do # a longer wait each time, until the state has a part of the entries
		rm -rf unfinished/target
		"$juno" restore unfinished/backup unfinished/target --execute-all &>/dev/null & pid=$!
		until [ -e unfinished/target/state/MANIFEST ]; do sleep 0.02; done
		sleep "$((n * n / 10)).$((n * n % 10))"
		kill -KILL $pid; wait $pid || true
		if grep -qsa p10 unfinished/target/state/*; then break; fi
	done
	ls unfinished/target/UNFINISHED
	pack unfinished
}

# The root of a gateway --books. "north" has a token of each kind, and "north.old" is a copy that .served keeps out.
# The file "secrets" has a line for each token: a label, the name and the secret.
tenants() {
	local name
	token() {
		local label=$1 file=$2; shift 2
		echo "$label $1 $("$juno" token "$@" 2>&1 >>"$file" | sed 's/.* //')" >>tenants/secrets
	}
	mkdir -p tenants/root
	for name in north south; do
		at=(tenants/root/$name)
		"$juno" init tenants/root/$name --clients app,till
		as app 'CreateCurrency USD 2' 'Open "cash" kind asset floor none' 'Open "shop"' 'SetScope "till" "shop"' \
			"Post id \"inv-1\" memo \"$name\" debit \"cash\" 5 USD, credit \"shop\" 5 USD"
		token $name tenants/root/$name/tokens web submit
	done
	name=tenants/root/north/tokens
	token second $name web submit
	token monitor $name ops read --monitor
	token expiring $name auditor read --until 2199-03-31
	token limited $name report read --accounts shop --until 2199-03-31T18:00:00Z
	token expired $name guest read --until "$(date -u -d '20 seconds' +%Y-%m-%dT%H:%M:%SZ)"
	token operator tenants/operators prometheus read
	"$juno" gateway --books tenants/root --tokens tenants/operators --sign-as app --listen "127.0.0.1:$port" &>gateway.log &
	for _ in {1..60}; do [ "$(ls tenants/root/.served 2>/dev/null | wc -l)" = 2 ] && break; sleep 1; done
	sleep 20
	kill $!; wait
	[ "$(ls tenants/root/.served | wc -l)" = 2 ]
	cp -a tenants/root/north tenants/root/north.old
	pack tenants
}

# Records of imports with --unit, one of them undone, and tags from columns.
units() {
	at=(units)
	"$juno" init units --clients bank
	printf '%s\n' 'id,created_at,source,target,amount_cents,currency,metadata' \
		't1,1785578400000000,cash,ann,2550,USD,"{""order"":17,""id"":""x"",""gift"":true}"' \
		't2,1785664800000000,cash,ben,2550,JPY,{}' 't3,1785751200000000,ann,ben,5,USD,' >units/cents.csv
	printf '%s\n' Date,Description,Amount '2026-08-05,Grant,12.5' '2026-08-06,Roof,-3' >units/thousands.csv
	"$juno" import units units/cents.csv --create --unit minor --payments wallets --columns created_at=date,created_at=tag,metadata=tags
	"$juno" import units units/thousands.csv --create --account assets:bank --currency USD --unit 100
	"$juno" import units --undo "$(value "SELECT id FROM imports WHERE file_name = 'thousands.csv'")"
	"$juno" import units units/thousands.csv --account assets:bank --currency USD --unit 1000
	pack units
}

# A root whose token files are bound to their ledgers, its archive, and a backup of all books. "north" has paid once more
# since the backup. The file "secrets" has a line for each book: its name and the secret of its token.
estate() {
	local name
	mkdir -p estate/root; cd estate
	for name in north south; do
		at=(root/$name)
		"$juno" init root/$name --clients app
		as app 'CreateCurrency USD 2' 'Open "cash" kind asset floor none' 'Open "shop"' \
			"Post ref \"one\" memo \"$name\" debit \"cash\" 5 USD, credit \"shop\" 5 USD"
		echo "$name $("$juno" token web submit 2>&1 >>root/$name/tokens | sed -n '1s/.* //p')" >>secrets
		grep '^# juno: tokens of ledger' root/$name/tokens
	done
	"$juno" backup --books root backup
	at=(root/north)
	as app 'Post ref "two" debit "cash" 2 USD, credit "shop" 2 USD'
	"$juno" archive --books root --to vault
	ls {root,backup}/north/backup.round
	cd ..
	pack estate
}

# Daily sums and the index of tags in sorted files, imported refunds, and writes with conditions. Each request is kept in
# requests/, in the order in which it was sent, beside its answer. The last commands follow the snapshot.
conditions() {
	at=(conditions)
	local n=0 version
	"$juno" init conditions --clients bank
	as bank 'CreateCurrency USD 2' 'Open "cash" kind asset floor none' 'Open "till" kind asset floor none' 'Open "sales" kind income' \
		'Open "ann"' 'Open "shop"' 'Post ref "top-up" date 2026-09-01 debit "cash" 200 USD, credit "ann" 200 USD' \
		"INSERT INTO transfers (source, target, amount, currency, reference, date, tags)
		SELECT 'till', 'sales', n, 'USD', 's' || n, '2026-09-' || (10 + n % 20), json_object('lane', 'l' || (n % 50))
		FROM generate_series(1, 600) AS s(n)" >/dev/null
	printf '%s\n' payment_id,date,source,target,amount,currency,refund_of pay-1,2026-09-02,ann,shop,40.00,USD, \
		pay-2,2026-09-02,ann,shop,9.00,USD, back-1,2026-09-03,shop,ann,30.00,USD,pay-1 back-2,2026-09-03,shop,ann,9.00,USD,pay-2 \
		again-2,2026-09-04,ann,shop,4.00,USD,back-2 >conditions/orders.csv
	"$juno" import conditions conditions/orders.csv --payments wallets --columns refund_of=reverses

	version=$(value "SELECT count(*) FROM postings WHERE account = 'ann'")
	mkdir conditions/requests
	"$juno" token till submit 2>&1 >>conditions/tokens | sed -n '1s/.* //p' >conditions/secret
	"$juno" gateway conditions --listen "127.0.0.1:$port" --tokens conditions/tokens --sign-as bank &>gateway.log &
	entry() { # the name's field, the amount, the condition
		printf '{%s,"postings":[{"account":"ann","debit":"%s","currency":"USD"},{"account":"shop","credit":"%s","currency":"USD"}],' "$1" "$2" "$2"
		printf '"expect":[{"account":"ann","currency":"USD",%s}]}' "$3"
	}
	send() { # the route, a text that the answer must have, the body, and an idempotency key if it has one
		local file=conditions/requests/$((++n))-$1${4:+-$4}
		echo "$3" >"$file.json"
		curl -sS --retry 60 --retry-delay 1 --retry-connrefused -H "Authorization: Bearer $(<conditions/secret)" \
			${4:+-H "Idempotency-Key: $4"} --json "@$file.json" "http://127.0.0.1:$port/v1/$1?balances=1" >"$file.answer"
		grep "$2" "$file.answer"
	}
	send journal '"applied"' "$(entry '"reference":"versioned"' 10 "\"version\":$version")"
	send journal '"applied"' "$(entry '"reference":"bounded"' 20 '"balance_min":"150","balance_max":"160"')"
	send pending '"applied"' "$(entry '"reference":"held","until":"2199-01-01T00:00:00Z"' 30 '"available_min":"120"')"
	send batches '"applied"' "{\"entries\":[$(entry '"reference":"first"' 1 '"balance_min":"150"'),$(entry '"reference":"second"' 50 '"balance_max":"110"')]}"
	send journal '"replayed":true' "$(entry '"reference":"versioned"' 10 "\"version\":$((version + 4))")"
	send journal E-CONFLICT "$(entry '"reference":"stale"' 1 "\"version\":$version")"
	send journal E-REQUIRE "$(entry '"reference":"too-much"' 1 '"balance_min":"500"')"
	send journal E-REFERENCE "$(entry '"reference":"bounded"' 20 '"balance_min":"1"')"
	send journal '"applied"' "$(entry '"memo":"no reference"' 2 '"balance_min":"103"')" paid
	send batches '"applied"' "{\"entries\":[$(entry '"memo":"a"' 1 '"balance_min":"102"'),$(entry '"memo":"b"' 1 '"balance_min":"101"')]}" both
	kill $!; wait
	"$juno" snapshot create conditions
	as bank 'Post ref "late" date 2026-09-12 tag "lane" "l7" debit "till" 1000 USD, credit "sales" 1000 USD' \
		'Assert "cash" 200 USD on 2026-09-01'
	ls conditions/state/*.day conditions/state/*.tag
	"$juno" receipt conditions "$(value "SELECT log_index FROM journal WHERE reference = 'bounded'")" -o "$out/conditions-receipt.json"
	"$juno" snapshot export conditions "$out/conditions-whole.juno" --whole
	pack conditions
}

ready() { curl -sSf --retry 120 --retry-delay 1 --retry-all-errors "$@"; }
secret() { "$juno" token "${@:2}" 2>&1 >>"$1" | sed -n '1s/.* //p'; } # appends a token to a file, and prints its secret

# Rules version 7: callers, shares, sweeps, a reversal of a postdated entry, events, a cosigned scheduled
# payment, one whose key is revoked, and a read-only client. The last commands follow the snapshot.
shares() {
	at=(shares)
	local far='until "2199-01-01T00:00:00Z"' id
	pay() { echo "debit \"$1\" $3 USD, credit \"$2\" $3 USD"; }
	send() { ready -H "Authorization: Bearer $(<shares/secret)" "${@:3}" --json "$2" "http://127.0.0.1:$port/v1/$1"; }
	"$juno" init shares --clients bank,ann,ben,eve,reader
	as bank 'CreateCurrency USD 2' 'Open "cash" kind asset floor none' 'Open "store"' 'Open "platform" kind income' \
		'Open "ann" owner "ann"' 'Open "ben" owner "ben"' 'Open "eve" owner "eve"' 'SetQuota "reader" 0' \
		'Post ref "top-up" date 2026-10-01 debit "cash" 90 USD, credit "ann" 30 USD, credit "ben" 30 USD, credit "eve" 30 USD' \
		"Post by \"clerk\" ref \"auth\" pending $far debit \"cash\" 100 USD, credit \"store\" 96.80 USD, credit \"platform\" 3.20 USD" \
		'Capture "auth" ref "ship" date 2026-10-02 amount 60 USD prorata keep' \
		'Reverse by "support" "ship" ref "return" date 2026-10-03 amount 33.33 USD prorata' \
		"Post ref \"payout\" pending $far debit \"store\" all USD, credit \"platform\" 0.25 USD, credit \"cash\" rest USD" \
		"Post ref \"postdated\" date 2035-06-01 $(pay cash platform 4)" 'Reverse "postdated" ref "postdated-r"'
	as ann '(emit! "ordered" (tuple 17 "blue"))' "(emit! \"long\" \"$(printf %0300d 0)\")"
	"$juno" shell shares --as ann --cosign ben -c "Post ref \"joint\" pending $far then capture $(pay ann platform 2), $(pay ben platform 3)"
	as eve "Post ref \"stolen\" pending $far then capture $(pay eve platform 20)"
	"$juno" key revoke shares "$(value "SELECT key_id FROM keys WHERE subject = 'eve'")" --as bank
	"$juno" snapshot create shares

	secret shares/tokens till submit >shares/secret
	"$juno" gateway shares --listen "127.0.0.1:$port" --tokens shares/tokens --sign-as bank --record-callers &>gateway.log &
	send commands '{"text":"Capture \"auth\" ref \"ship-2\" date 2026-10-04 amount 10 USD prorata keep"}' | grep '"applied"'
	echo '{"text":"Post date 2026-10-05 debit \"store\" all USD, credit \"cash\" rest USD"}' >shares/sweep.json
	send commands @shares/sweep.json -H 'Idempotency-Key: sweep' | grep '"applied"'
	kill $!; wait
	as ben '(emit! "shipped" 17)'
	for id in return:share payout:sweep ship-2:caller; do
		"$juno" receipt shares "$(value "SELECT log_index FROM journal WHERE reference = '${id%:*}'
			UNION SELECT log_index FROM pending_entries WHERE reference = '${id%:*}'")" -o "$out/shares-${id#*:}-receipt.json"
	done
	"$juno" audit shares --from 2026-10-01 --to 2026-10-31 -o shares/package
	ls shares/package/{callers,captures}.csv
	"$juno" dataset shares --to shares/dataset
	"$juno" snapshot export shares "$out/shares-whole.juno" --whole --with-snapshot
	pack shares
}

# A ledger of the previous set, upgraded. The import of May has posted an opening entry, and that of April has moved it back.
openings() {
	at=(openings)
	statement() { "$juno" import openings "openings/$1.csv" --account assets:giro --currency USD --create; }
	tar xzf "$here/7b9665f/units.tar.gz" --no-same-owner
	mv units openings
	"$juno" upgrade openings
	printf '%s\n' Date,Description,Amount,Balance 2026-03-06,Dues,100.00,400.00 2026-03-20,Stamps,-10.00,390.00 >openings/march.csv
	printf '%s\n' Date,Description,Amount,Balance 2026-04-07,Grant,200.00,590.00 2026-04-21,Paper,-90.00,500.00 >openings/april.csv
	printf '%s\n' Date,Description,Amount,Balance 2026-05-05,Gift,70.00,570.00 2026-05-19,Rent,-450.00,120.00 >openings/may.csv
	statement may
	statement april
	pack openings
}

# An archive with a tail. "west" has taken over from "east", which was killed and does not know that. The payment "last" is only in
# the tail and in "west", which was killed too. The token "gone" is revoked, and "old-tokens" still has its line.
tails() {
	pay() { "$juno" shell "$1" --as bank -c "Post ref \"$2\" date 2026-10-01 debit \"cash\" $3 USD, credit \"shop\" $3 USD"; }
	serve() {
		"$juno" gateway "$1" --archive vault --archive-every 1h --tokens tokens --sign-as bank --listen "127.0.0.1:$port" &>"../$1.log" &
		ready "http://127.0.0.1:$port/readyz"
	}
	local name
	mkdir tails; cd tails
	at=(east)
	"$juno" init east --clients bank
	as bank 'CreateCurrency USD 2' 'Open "cash" kind asset floor none' 'Open "shop"'
	for name in kept gone; do echo "$name $(secret tokens $name submit)" >>secrets; done
	cp -p tokens old-tokens
	serve east
	pay east one 1
	mkdir saved; cp -r east/keys east/genesis east/juno.conf saved
	"$juno" restore vault west --keys saved
	"$juno" token gone revoke --tokens tokens --dir east
	pay east two 2
	kill -KILL $!; wait $! || true
	"$juno" promote west
	serve west
	sleep 10 # for its first round
	pay west last 4
	kill -KILL $!; wait $! || true
	rm -f ./*/socket
	ls vault/tail/*/0* vault/*/tokens-* west/{tail,identity,tokens.seen,requests.skipped}
	cd ..
	pack tails
}

# An archive with a snapshot, and its restore "quick", which has taken a payment before its history is built.
attached() {
	at=(large)
	mkdir -p attached/saved
	"$juno" init large --clients bank
	as bank 'CreateCurrency USD 2' 'Open "cash" kind asset floor none' 'Open "shop"' \
		'Post ref "early" date 2026-10-01 debit "cash" 100 USD, credit "shop" 100 USD'
	as bank 'batch test:4000 transfer(cash->shop, 0.01 USD)'{,} 'batch test:2000 transfer(cash->shop, 0.01 USD)' >/dev/null
	"$juno" archive large --to attached/vault
	cp -r large/keys large/genesis attached/saved
	"$juno" restore attached/vault attached/quick --keys attached/saved
	"$juno" resume attached/quick --accept-loss
	at=(attached/quick)
	as bank 'Post ref "late" date 2026-10-02 debit "cash" 7 USD, credit "shop" 7 USD'
	ls attached/vault/tail/snapshots/*/* attached/quick/{rebuilding,state.interim}
	pack attached
}

# A root whose book "north" was created by a managing call, with its archive and a copy of the master key. Its token "gone" is revoked.
# The file "secrets" has a line for each token: its name and its secret.
managed() {
	local name signup
	call() { ready -X "$1" -H "Authorization: Bearer $2" "http://127.0.0.1:$port/$3" "${@:4}"; }
	mkdir -p managed/root; cd managed
	(umask 077; echo a-master-key-for-these-checks-only-0123456789 | tee saved.key >root/.master-key)
	signup=$(secret operators signup read --manage)
	echo "signup $signup" >secrets
	"$juno" gateway --books root --tokens operators --sign-as app --archive vault --listen "127.0.0.1:$port" &>../gateway.log &
	call PUT "$signup" -/books/north
	for name in kept gone; do
		echo "$name $name-is-a-secret-for-these-checks-only" >>secrets
		call PUT "$signup" -/books/north/tokens/$name --json "{\"role\":\"submit\",\"secret\":\"$name-is-a-secret-for-these-checks-only\"}"
	done
	cp -p root/north/tokens old-tokens
	call DELETE "$signup" -/books/north/tokens/gone
	call POST kept-is-a-secret-for-these-checks-only north/v1/commands --json '{"text":"Group ref \"setup\" { Do \"CreateCurrency USD 2\"; Open \"cash\" kind asset floor none; Open \"shop\"; Post debit \"cash\" 5 USD, credit \"shop\" 5 USD }"}'
	kill $!; wait $!
	ls vault/books/north
	cd ..
	pack managed
}

# Four validators of juno-comet. Node 4 is killed before the last payments.
comet() {
	at=(--connect comet)
	local n
	"$juno" init comet --nodes 4 --clients bank --listen 127.0.0.1:24601
	"$comet" init comet --apart 4
	for n in 1 2 3 4; do "$comet" start comet/node$n &>comet$n.log & done
	"$juno" status "${at[@]}" --wait 3m
	as bank 'CreateCurrency USD 2' 'Open "cash" kind asset floor none' 'Open "shop"' \
		'Post ref "held" pending until "2199-01-01T00:00:00Z" debit "cash" 7 USD, credit "shop" 7 USD' \
		'many test:20 transfer(cash->shop, 1 USD)' >/dev/null
	"$juno" status "${at[@]}" --wait 3m
	kill -KILL $!
	as bank 'many test:10 transfer(cash->shop, 1 USD)' >/dev/null
	sleep 5
	kill $(jobs -pr); wait
	rm -f comet/node*/socket
	pack comet
}

comet=$(dirname "$juno")/juno-comet
if [ $# = 0 ]; then
	set -- single cluster books consortium payments tiered quarters copies parties sites halts memories joins \
		indexes losses unfinished tenants units estate conditions shares openings tails attached managed
	if [ -x "$comet" ]; then set -- "$@" comet; fi
fi
for part; do "$part"; mv "$out"/* "$dir"; done
chmod 644 "$dir"/*
