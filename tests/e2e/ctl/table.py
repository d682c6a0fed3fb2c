# SPDX-License-Identifier: Apache-2.0
# SPDX-FileCopyrightText: The Raftarium authors
"""Commands for etcdctl and etcdutl, which run once on each server, in order. Every command and flag of the real tools
appears at least once, and the suite reports any that are missing.

Each line is parsed as a shell would parse it. @MEMBER@, @LEASE@, @HOST@ (without a scheme), @URL@, @DIR@ and @OTHER@ (a
second server's address) are replaced with the values of the current run."""
from __future__ import annotations

import shlex
from dataclasses import dataclass, field


@dataclass(frozen=True)
class Row:
    line: str
    stdin: str = ""
    env: dict[str, str] = field(default_factory=dict)
    # For a command that does not exit by itself: once its output contains `ready`, the `meanwhile` commands are run.
    # Once it contains `until`, the command is interrupted, or killed if it does not exit.
    ready: str = ""
    meanwhile: tuple[str | tuple[str, str], ...] = ()  # a pair is repeated until its second text is printed
    until: str = ""
    kill: bool = False
    # Why our error message differs. Everything else is still compared.
    says: str = ""
    # Why our behavior differs. Nothing is compared.
    differs: str = ""

    def words(self) -> list[str]:
        return shlex.split(self.line)


def lines(text: str, **options: object) -> list[Row]:
    return [Row(each.strip(), **options) for each in text.strip().splitlines() if each.strip()]  # type: ignore[arg-type]


def formats(line: str, **options: object) -> list[Row]:
    return [Row(f"{line} -w {each}", **options)  # type: ignore[arg-type]
            for each in ("simple", "json", "fields", "table", "protobuf")]


KEYS = [
    *lines("""
        put a 1
        put a 2 --prev-kv
        put ab 10
        put abc 100
        put b 5
        put b --ignore-value
        put b 6 --ignore-lease
        put none --ignore-value
        put c --ignore-value x
        put k
        put
        put a b c
        put num -100
        put -- num -100
        put a b --lease=zz
        put a b --lease=77
        put k --nosuch
        get
        get a
        get a c
        get a b c
        get --prefix a
        get --prefix ''
        get '' --from-key --limit 2
        get --from-key b
        get --prefix --from-key a
        get --prefix a b
        get a --rev=2
        get a --rev=1
        get a --rev=99999
        get a --rev=x
        get a --rev
        get --prefix a --limit=2 -w json
        get --prefix a --order=DESCEND --sort-by=KEY
        get --prefix a --order=ascend --sort-by=MODIFY
        get --prefix a --order=DESCEND --sort-by=VERSION
        get --prefix a --order=DESCEND --sort-by=VALUE
        get --prefix a --order=ASCEND --sort-by=CREATE
        get a --order=x
        get a --sort-by=x
        get --prefix a --keys-only
        get --prefix a --keys-only -w json
        get --prefix a --count-only
        get --prefix a --count-only -w fields
        get --prefix a --count-only -w json
        get --prefix a --count-only --keys-only
        get a --print-value-only
        get a --print-value-only -w json
        get a --consistency=s
        get a --consistency=l
        get a --consistency=x
        get a --hex
        get a --hex -w json
        get a --hex=false
        get a -w=json
        get a -wjson
        get a -w bogus
        get a --prefix=maybe
        get missing
        del
        del missing
        del a b c
        del --prefix --from-key a
        del b --prev-kv
        del --prefix ab --prev-kv -w json
        del x y --range
        del y --from-key
    """),
    Row("put k", stdin="from stdin"),
    Row("get k"),
    Row("put k ''"),
    Row("put 'a b' \"c\nd\""),
    Row("get 'a b' -w fields"),
    *[row for line in ("put a 3 --prev-kv", "get --prefix a", "get none", "del a --prev-kv") for row in formats(line)],
]

TXN_INPUT = 'mod("a") > "0"\n\nput a 2\nget a\ndel none\n\nput a 3 --prev-kv\nget --prefix a\n\n'
TXN = [
    Row("put a 1"),
    *formats("txn", stdin=TXN_INPUT),
    *formats("txn", stdin='value("a") = "none"\n\nput a 2\n\nput a 3 --prev-kv\nget a\ndel k --prev-kv\n\n'),
    *[Row("txn --interactive", stdin=TXN_INPUT), Row("txn -i", stdin='ver("none") = "1"\n\n\nget a\n\n')],
    *[Row("txn", stdin=each) for each in (
        'c("a") > "1"\nm("a") > "1"\nval("a") != "x"\ncreate("a") < "100"\n\nget a --rev=1\n\n\n',
        '\nput dup 1\nput dup 2\n\n\n', '\n\n\n', 'foo("a") = "1"\n\n\n\n', 'a\n\n\n\n', '\nfoo a\n\n\n',
        "\nput 'b' 'x'\n\n\n", '\nput "quo\\"ted" "with blanks"\nget a\n\n\n')],
    Row("txn", stdin='version("a") = "x"\n\n\n\n', says="the number is named"),
    Row("txn x"),
]

# These run before any lease exists, because lease IDs are random and are part of the hash.
HASHES = [
    *formats("endpoint hashkv"),
    *lines("""
        endpoint --cluster=true hashkv
        endpoint hashkv --cluster
        endpoint hashkv --rev=3
        endpoint hashkv --rev=99999
        endpoint hashkv --rev=x
    """),
]

LEASES = [
    *lines("""
        lease grant 1000
        put l1 1 --lease=@LEASE@
        put l1 2 --ignore-lease
        lease timetolive @LEASE@
        lease timetolive @LEASE@ --keys
        lease keep-alive @LEASE@ --once
        lease list
        lease revoke @LEASE@
        lease timetolive @LEASE@
        lease keep-alive @LEASE@
        lease keep-alive @LEASE@ --once
        lease revoke 1234
        lease revoke zz
        lease revoke
        lease revoke 1 2
        lease grant
        lease grant x
        lease grant 1 2
        lease timetolive
        lease timetolive zz
        lease keep-alive
        lease keep-alive zz
        lease
    """),
    Row("lease grant 1000"),
    Row("lease revoke @LEASE@ -w json"),
    *[row for each in ("json", "fields", "protobuf", "table") for row in lines(f"""
        lease grant 1000 -w {each}
        lease grant 1000
        put l1 1 --lease=@LEASE@
        lease timetolive @LEASE@ -w {each}
        lease timetolive @LEASE@ --keys -w {each}
        lease keep-alive @LEASE@ --once -w {each}
        lease revoke @LEASE@
        lease timetolive @LEASE@ -w {each}
        lease list -w {each}
    """)],
    Row('lease frob', differs='a wrong word is an error here'),
]

# `until` must end with the watch's last event. Otherwise, the output depends on when the watch is killed.
WATCHES = [
    Row("watch w --rev=1", ready="", meanwhile=("put w 1",), until="w\n1\n", kill=True),
    Row("watch w wz --rev=1 --prev-kv", meanwhile=("put w 2", "del w", "put wa 3"), until="wa\n3\n", kill=True),
    *[Row(f"watch --prefix w --rev=1 --prev-kv -w {form}", ready=ready, meanwhile=(f"put wend {form}",), until=until,
          kill=True)
      for form, ready, until in (("json", "]", '"value":"anNvbg=="'), ("fields", '"wa"', '"Value" : "fields"\n"Lease" : 0\n'))],
    Row("watch w --rev=1 -- sh -c 'echo $ETCD_WATCH_REVISION $ETCD_WATCH_EVENT_TYPE $ETCD_WATCH_KEY $ETCD_WATCH_VALUE'",
        until='"DELETE" "w" ""\n', kill=True),
    Row("watch w --rev=1 -- sh -c 'exit 3'", says="in plain words"),
    Row("watch w --rev=1 -- nosuchprogram", says="in plain words"),
    Row("watch --rev=1 -- sh -c 'echo $ETCD_WATCH_KEY'", env={"ETCDCTL_WATCH_KEY": "w"}, until='"w"\n' * 3, kill=True),
    Row("watch --rev=1", env={"ETCDCTL_WATCH_KEY": "w", "ETCDCTL_WATCH_RANGE_END": "wz"}, until="wend\nfields\n", kill=True),
    Row("watch x", env={"ETCDCTL_WATCH_KEY": "w"}),
    Row("watch", env={"ETCDCTL_WATCH_RANGE_END": "w"}),
    Row("watch -i", stdin="watch --prefix w --rev=1\n", until="wend\nfields\n", kill=True),
    Row("watch -i", stdin="watch quiet\nprogress\n", until="progress notify: ", kill=True),
    Row("watch --interactive", stdin="foo\nwatch\n"),
    Row("watch -i", stdin="progress\nfrobnicate\n\n"),
    *lines("""
        watch
        watch a b --prefix
        watch --prefix --from-key a
        watch a --rev=x
        watch a --
        watch a -w bogus
    """),
    Row("watch w --progress-notify --rev=1", until="DELETE\nw\n\n", kill=True),
]

LOCKS = [
    Row("lock l1", until="l1/", kill=False),
    Row("lock l1 --ttl=5 -- sh -c 'echo $ETCD_LOCK_KEY $ETCD_LOCK_REV'"),
    Row("lock l1 sh"),
    Row("lock l1 -- sh -c 'exit 7'"),
    Row("lock l1 nosuchprogram", says="in plain words"),
    Row("lock l1 -w json", until='"count":1}\n'),
    Row("lock"),
    Row("lock l1 --ttl=x"),
    Row("get --prefix l1/"),
    Row("elect e1 me", until="\nme\n"),
    Row("elect e1 me -w fields", until='"Count" : 1\n'),
    Row("elect e1"),
    Row("elect -l e1 me"),
    Row("elect"),
    Row("elect a b c"),
    Row("elect --listen e1", meanwhile=("put e1/abc you",), until="\nyou\n"),
    Row("del --prefix e1/"),
]

CLUSTER = [
    *[row for line in ("member list", "endpoint health", "endpoint status", "alarm list",
                       "endpoint status --cluster") for row in formats(line)],
    *lines("""
        member list --hex -w json
        member remove 1234
        endpoint health --cluster
        endpoint --cluster health
        endpoint
        member
        member add
        member add x
        member remove
        member remove zz
        member update
        member update zz
        member update 1234
        member update 1234 --peer-urls=http://127.0.0.1:7
        member promote
        member promote 1234
        member promote @MEMBER@
        member add x --learner --peer-urls=http://127.0.0.1:7
        member list
        member remove @MEMBER2@
        member add x --learner --peer-urls=http://127.0.0.1:7,http://127.0.0.1:8 -w json
        member update @MEMBER2@ --peer-urls=http://127.0.0.1:9
        member update @MEMBER2@ --peer-urls=http://127.0.0.1:10 -w json
        member promote @MEMBER2@
        member remove @MEMBER2@ -w json
        move-leader
        move-leader 1 2
        move-leader 1234
        move-leader @MEMBER@
        move-leader @MEMBER@ -w json
        alarm disarm
        alarm disarm -w json
        alarm
        compaction
        compaction 1 2
        compaction 99999
        compaction -1
        compaction 5
        compaction 5
        compact 6
        compaction 7 --physical
        get w --rev=2
        watch w --rev=2
        watch w --rev=2 -w json
        defrag
        defrag --cluster
        defrag x
    """),
    Row('endpoint frob', differs='a wrong word is an error here'),
    Row('member add x --peer-urls=foo', says='in plain words'),
    Row('move-leader zz', says='in plain words'),
    Row('compaction x', says='in plain words'),
]

USERS = [
    Row("auth enable"),
    *[row for line in ("auth status", "user list", "role list") for row in formats(line)],
    *lines("""
        user add root:top
        user add ada --new-user-password=love
        user add eve --no-password
        user add eve --no-password
        user add
        user add :x
        user get ada
        user get nobody
        user delete eve
        user delete eve
        role add some
        role add some
        role grant-permission some readwrite a c
        role grant-permission some --prefix write w/
        role grant-permission some read x --from-key
        role grant-permission some bogus x
        role grant-permission some read
        role get some
        user grant-role ada some
        user grant-role nobody some
        user get ada
        user get ada --detail
        user get ada -w json
        role get some -w json
        role get some -w fields
        role get some -w table
        role get some -w protobuf
        user list -w json
        role revoke-permission some a c
        role revoke-permission some --prefix w/
        role revoke-permission some x --from-key
        role revoke-permission some x
        role grant-permission some readwrite a
        user revoke-role ada none
    """),
    Row("user add bob --interactive=false", stdin="secret\n"),
    Row("user passwd bob --interactive=false", stdin="secret2\n"),
    Row("user revoke-role ada some"),
    Row("user grant-role ada some -w json"),
    *lines("""
        role delete none
        auth enable
        auth status
        auth status --user=root:top
        get a
        get a --user=ada:love
        get a --user=ada --password=love
        get b --user=ada:love
        get a --user=ada:hate
        get a --user=nobody:x
        put a 1 --user=ada:love
        watch b --user=ada:love
        member list --user=ada:love
        endpoint health
        endpoint health --user=ada:love
        endpoint status
        auth disable --user=ada:love
        auth disable --user=root:top
        user delete ada
        role delete some
        auth status
        auth
        user
        role
    """),
    Row("get a", env={"ETCDCTL_USER": "ada:love"}),
    Row('role frob', differs='a wrong word is an error here'),
]

FLAGS = [
    *lines("""
        get a --dial-timeout=3s --command-timeout=4s --keepalive-time=2s --keepalive-timeout=6s
        get a --debug=false
        get a --insecure-transport --insecure-discovery --insecure-skip-tls-verify
        get a --insecure-transport=true --discovery-srv-name=x
        get a --command-timeout=x
        get a --dial-timeout=5
        get a --cert=
        get a --key=
        get a --cacert=
        get a --cert=/none --key=/none
        get a --cacert=/none
        get a --endpoints=
        put
        frobnicate
        version
        version -w json
        check
        check perf --load=x --prefix=p --auto-compact --auto-defrag
        check datascale --load=x --prefix=p --auto-compact --auto-defrag
        make-mirror
        make-mirror a b
        make-mirror @HOST@ --prefix=a --dest-prefix=b --no-dest-prefix
        make-mirror @HOST@ --dest-cert=/none --dest-key=/none --dest-cacert=/none
        comp
        mem li
    """),
    *[Row(f"completion {shell} --no-descriptions", differs="a script of our own") for shell in ("bash", "zsh", "fish")],
    Row("put mirror/1 one"),
    Row("make-mirror @HOST@ --prefix=mirror/ --dest-prefix=copy/ --dest-insecure-transport --dest-user=u --dest-password=p",
        meanwhile=(("get --prefix copy/", "copy/1\none"), "put mirror/2 two", "del mirror/1",
                   ("get --prefix copy/ --rev=0 --sort-by=MODIFY", "two"), ("get copy/1 -w json", "}}")), kill=True),
    Row("get --prefix copy/"),
    Row("get a", env={"ETCDCTL_WRITE_OUT": "json"}),
    Row("get a", env={"ETCDCTL_HEX": "true"}),
    Row("get a", env={"ETCDCTL_API": "3"}),
    Row("get a", env={"ETCDCTL_NOSUCH": "3"}),
    Row("get a -w simple", env={"ETCDCTL_WRITE_OUT": "json"}, differs="the flag wins; the real one refuses both"),
    Row('snap stat /nonexistent', says='in plain words'),
]

SNAPSHOTS = [
    *lines("""
        snapshot
        snapshot save
        snapshot save a b
        snapshot save @DIR@/snapshot.db
        snapshot save @DIR@/snapshot2.db --command-timeout=5s
        snapshot status
    """),
    *formats("snapshot status @DIR@/snapshot.db"),
    *lines("""
        snapshot restore
        snapshot restore @DIR@/snapshot.db --data-dir=@DIR@/r1
        snapshot restore @DIR@/snapshot.db --data-dir=@DIR@/r2 --bump-revision=1000
        snapshot restore @DIR@/snapshot.db --data-dir=@DIR@/r2 --mark-compacted
        snapshot restore @DIR@/snapshot.db --data-dir=@DIR@/r2 --bump-revision=1000 --mark-compacted
        snapshot restore @DIR@/snapshot.db --data-dir=@DIR@/r3 --wal-dir=@DIR@/w3 --name=x
        snapshot restore @DIR@/snapshot.db --data-dir=@DIR@/r3 --wal-dir=@DIR@/w3 --name=x --initial-cluster=x=http://127.0.0.1:1 --initial-advertise-peer-urls=http://127.0.0.1:1 --initial-cluster-token=t --skip-hash-check --initial-memory-map-size=1000000
        defrag --data-dir=@DIR@/r1
    """),
    Row("defrag --data-dir=@DIR@/none", differs="the real one panics"),
    Row('snapshot save /nonexistent/x', says='in plain words'),
    Row('snapshot status /nonexistent', says='in plain words'),
    Row("snapshot restore @DIR@/snapshot.db --data-dir=@DIR@/r1", says="in the words of 3.4"),
]

UTL = [
    *lines("""
        version
        snapshot
        snapshot save x
        snapshot status
        snapshot status @DIR@/snapshot.db
        snapshot restore @DIR@/snapshot.db
        snapshot restore
        snapshot restore @DIR@/snapshot.db --data-dir=@DIR@/u1
        snapshot restore @DIR@/snapshot.db --data-dir=@DIR@/u2 --bump-revision=10 --mark-compacted
        snapshot restore @DIR@/snapshot.db --data-dir=@DIR@/u3 --wal-dir=@DIR@/w4 --name=x --initial-cluster=x=http://127.0.0.1:1 --initial-advertise-peer-urls=http://127.0.0.1:1 --initial-cluster-token=t --skip-hash-check --initial-memory-map-size=1000000
        defrag
        defrag --data-dir=@DIR@/u1
        backup
        backup --data-dir=@DIR@/u1 --backup-dir=@DIR@/b1
        backup --data-dir=@DIR@/u3 --wal-dir=@DIR@/w4 --backup-dir=@DIR@/b2 --backup-wal-dir=@DIR@/b3 --with-v3
        frobnicate
        get a
    """),
    Row("snapshot status /nonexistent", says="in plain words"),
    Row("defrag --data-dir=@DIR@/none", differs="the real one panics"),
    *formats("snapshot status @DIR@/snapshot.db"),
    *lines("snapshot status @DIR@/snapshot.db -w bogus"),
    *[Row(f"completion {shell} --no-descriptions", differs="a script of our own") for shell in ("bash", "zsh", "fish")],
]

ETCDCTL: list[Row] = [*KEYS, *TXN, *HASHES, *LEASES, *WATCHES, *LOCKS, *FLAGS, *CLUSTER, *USERS, *SNAPSHOTS]
ETCDUTL: list[Row] = UTL
