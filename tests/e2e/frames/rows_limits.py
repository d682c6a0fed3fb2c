# SPDX-License-Identifier: Apache-2.0
# SPDX-FileCopyrightText: The Raftarium authors
"""Floods, resets, pings, stream limits, slow readers and the end of a server."""
import time

from etcd_messages import PUT, RANGE, WATCH, framed, get, parse, put, watch
from rows import Skipped, row
from rows_connection import call, large_key, open_watch
from rows_headers import memory_kept
from server import call_headers
from wire import DATA, END_HEADERS, END_STREAM, HEADERS, INITIAL_WINDOW_SIZE, PING, RST_STREAM, raw_frame


# --- Resets ---
def reset_frames(connection, count, path=PUT, body=None):
    out = []
    for _ in range(count):
        stream = connection.take_id()
        out.append(raw_frame(HEADERS, END_HEADERS, stream, connection.block(call_headers(path))))
        if body is not None:
            out.append(raw_frame(DATA, 0, stream, body))
        out.append(raw_frame(RST_STREAM, 0, stream, b"\0\0\0\x08"))
    return out


@row("reset/5,000 cancelled calls", "grpc 0")
def cancelled_calls(server):
    """5,000 calls that a client cancels at once leave the connection usable."""
    with server.connect() as c:
        for piece in reset_frames(c, 5000):
            c.send(piece)
        return str(call(c))


@row("reset/5,000 cancelled watches", "grpc 0")
def cancelled_watches(server):
    """The same for calls that had begun."""
    with server.connect() as c:
        frames = reset_frames(c, 5000, WATCH, framed(watch("w")))
        c.send(b"".join(frames))
        return str(call(c))


@row("reset/a flood starves nobody", r"others answered; memory kept")
def reset_flood(server):
    """Another connection is served while one opens and resets 60,000 calls."""
    before = server.memory_bytes()
    with server.connect() as flooder, server.connect() as other:
        flood = b"".join(reset_frames(flooder, 20_000, WATCH, framed(watch("w"))))
        answered, at = 0, 0
        while at < len(flood) and not flooder.pipe.closed:
            flooder.send(flood[at:at + (1 << 18)], 5)
            at += 1 << 18
            answered += str(call(other)) == "grpc 0"
        wanted = -(-at // (1 << 18))
        return f"others {'answered' if answered == wanted else f'{answered} of {wanted}'}; {memory_kept(server, before)}"


@row("reset/by the server for bad frames", r"(survived|GOAWAY \w+|closed); others answered")
def made_you_reset(server):
    """A client that makes the server reset 5,000 streams by bad frames starves nobody."""
    with server.connect() as flooder, server.connect() as other:
        for _ in range(5000):
            stream = flooder.take_id()
            if not flooder.send(raw_frame(HEADERS, END_HEADERS, stream, flooder.block(call_headers(WATCH))) +
                                raw_frame(8, 0, stream, bytes(4))):
                break
        fate = flooder.fate()
        answered = str(call(other)) == "grpc 0"
        return f"{'survived' if fate == 'goes on' else fate}; others {'answered' if answered else 'wait'}"


# --- Pings ---
TLS_PINGS = "over TLS etcd answers by Go's HTTP server, which counts no pings and sends none"


def pings(connection, count):
    for i in range(count):
        connection.frame(PING, 0, 0, i.to_bytes(8, "big"))


def strikes(connection):
    connection.pump(lambda: connection.pipe.closed, 5)
    return f"GOAWAY {connection.goaways[-1][1]} '{connection.goaways[-1][2]}'" if connection.goaways else "goes on"


@row("ping/answered", "answered")
def ping_answered(server):
    """A PING is answered with its own bytes."""
    with server.connect() as c:
        return "answered" if c.ping() else "not answered"


@row("ping/third strike", "GOAWAY ENHANCE_YOUR_CALM 'too_many_pings', closed", differs_tls=TLS_PINGS)
def ping_strikes(server):
    """The first ping is free; each that comes too soon is a strike, the third ends the connection."""
    with server.connect() as c:
        open_watch(c)
        c.ping()
        pings(c, 4)
        fate = strikes(c)
        return f"{fate}, {'closed' if c.pipe.closed else 'not closed'}"


@row("ping/two strikes", "goes on")
def ping_two_strikes(server):
    """Two strikes are forgiven."""
    with server.connect() as c:
        open_watch(c)
        c.ping()
        pings(c, 2)
        call(c)
        return "goes on" if not c.goaways and not c.pipe.closed else strikes(c)


@row("ping/strikes reset by answers", "goes on")
def ping_strikes_reset(server):
    """Every HEADERS or DATA that the server sends clears the strikes, and makes the next ping free."""
    with server.connect() as c:
        for _ in range(20):
            if str(call(c)) != "grpc 0":
                return strikes(c)
            for i in range(2):
                c.frame(PING, 0, 0, i.to_bytes(8, "big"))
        return "goes on" if str(call(c)) == "grpc 0" else strikes(c)


@row("ping/strikes reset by a watch's events", "goes on")
def ping_strikes_reset_by_events(server):
    """Events clear the strikes too."""
    with server.connect() as c, server.connect() as writer:
        stream = open_watch(c, "ping-events")
        for i in range(10):
            call(writer, message=put("ping-events"))
            if len(c.wait_messages(stream, i + 2)) < i + 2:
                return strikes(c)
            # Wait for the responses. Otherwise the next event can overtake these pings, and the server sees four in a row.
            if not (c.ping() and c.ping()):
                return strikes(c) if c.goaways else f"no response to a ping after event {i + 1}"
        return "goes on" if not c.goaways and not c.pipe.closed else strikes(c)


@row("ping/without streams", "GOAWAY ENHANCE_YOUR_CALM 'too_many_pings'", flags=("--grpc-keepalive-min-time=1ms",), differs_tls=TLS_PINGS)
def ping_without_streams(server):
    """Without an open stream pings may come every two hours, however short the least time is."""
    with server.connect() as c:
        for _ in range(5):
            c.ping(3)
            time.sleep(0.01)  # longer than the least time, so that only the rule of two hours can strike
        return strikes(c)


@row("ping/least time kept", "goes on", flags=("--grpc-keepalive-min-time=1ms",))
def ping_min_time(server):
    """With an open stream pings at the least time are no strikes."""
    with server.connect() as c:
        open_watch(c)
        for _ in range(10):
            c.ping()
            time.sleep(0.01)
        return c.fate()


@row("ping/of the server", "a ping of the server", flags=("--grpc-keepalive-interval=1s", "--grpc-keepalive-timeout=1s"),
     differs_tls=TLS_PINGS)
def server_ping(server):
    """The server asks a silent client whether it is there."""
    with server.connect() as c:
        open_watch(c)
        return "a ping of the server" if c.pump(lambda: c.pings, 10) else "none"


@row("ping/of the server not answered", "closed", flags=("--grpc-keepalive-interval=1s", "--grpc-keepalive-timeout=1s"),
     differs_tls=TLS_PINGS)
def server_ping_unanswered(server):
    """A client that does not answer is gone."""
    with server.connect() as c:
        c.auto_ping = False
        open_watch(c)
        return "closed" if not c.pump(lambda: c.pipe.closed, 15) and c.pipe.closed or c.pipe.closed else "not closed"


@row("ping/flood of a client that reads nothing", r"others answered; memory kept")
def ping_flood(server):
    """100,000 pings whose answers nobody reads take no memory and hold nobody."""
    before = server.memory_bytes()
    with server.connect() as c:
        open_watch(c)
        c.pipe.reading = False
        c.send(raw_frame(PING, 0, 0, bytes(8)) * 100_000, 3)
        answered = server.serves()
        return f"others {'answered' if answered else 'wait'}; {memory_kept(server, before)}"


# --- Streams at once ---
@row("limit/streams", "10 told; the 11th: RST REFUSED_STREAM; goes on; another after one ended",
     flags=("--max-concurrent-streams=10",), differs_tls="over TLS Go's HTTP server says PROTOCOL_ERROR")
def stream_limit(server):
    """Over --max-concurrent-streams a call is refused by RST_STREAM(REFUSED_STREAM), and nothing else."""
    with server.connect() as c:
        c.pump(lambda: c.settings_frames)
        told = c.settings.get(3)
        c.pump(lambda: c.settings_acks)
        c.ping()
        streams = [open_watch(c) for _ in range(10)]
        extra = c.open(call_headers(WATCH))
        answer = c.wait_answer(extra)
        out = f"{told} told; the 11th: {answer}; {c.fate()}"
        c.reset(streams[0])
        c.ping()
        return out + ("; another after one ended" if str(call(c)) == "grpc 0" else "; none after one ended")


@row("limit/1,000 streams", "1000 watches")
def many_streams(server):
    """1,000 watches on one connection."""
    with server.connect() as c:
        streams = []
        for _ in range(1000):
            streams.append(c.open(call_headers(WATCH)))
            c.data(streams[-1], framed(watch("many")))
        return f"{sum(len(c.wait_messages(each, 1)) == 1 for each in streams)} watches"


# --- Flow control ---
@row("flow/a stream without window holds nobody", "grpc 0, grpc 0, then grpc 0")
def slow_stream(server):
    """A stream whose client gives no window holds no other stream of the connection."""
    large_key(server)
    with server.connect(auto_window=False, settings=[(INITIAL_WINDOW_SIZE, 0)]) as c:
        slow = c.open(call_headers(RANGE))
        c.data(slow, framed(get("large")), end=True)
        out = []
        for _ in range(2):
            stream = c.open(call_headers(PUT))
            c.give_window(stream, 1000)
            c.data(stream, framed(put("k")), end=True)
            out.append(str(c.wait_answer(stream)))
        c.give_window(0, 1 << 20)
        c.give_window(slow, 1 << 20)
        return f"{', '.join(out)}, then {c.wait_answer(slow)}"


@row("flow/the connection's window comes back at once", "grpc 0 after 64 MiB")
def connection_window(server):
    """Bytes of calls that wait for their rest do not use up the connection's window."""
    with server.connect() as c:
        c.pump(lambda: c.settings_frames)
        waiting, sent = [], 0
        while sent < 64 << 20 and len(waiting) < 900:
            stream = c.open(call_headers(PUT))
            size = min(1_500_000, c.stream_window(stream))
            payload = framed(put("k", "x" * 1_500_000))[:size]
            if not c.data(stream, payload):
                return f"stuck after {sent >> 20} MiB"
            sent += len(payload)
            waiting.append(stream)
            if len(waiting) >= 40:  # not more memory than that of some calls
                c.reset(waiting.pop(0))
        return f"{call(c)} after {64 if sent >= 58 << 20 or len(waiting) == 900 else sent >> 20} MiB"


@row("flow/watchers that do not read", "others answered; memory kept")
def slow_watchers(server):
    """50 connections whose clients read nothing hold nobody and have bounded queues."""
    large_key(server)
    connections = []
    before = server.memory_bytes()
    try:
        for _ in range(50):
            c = server.connect(auto_window=False)
            open_watch(c, "flow", "flox")
            c.pipe.reading = False
            connections.append(c)
        with server.connect() as writer:
            answered = sum(str(call(writer, message=put("flow", "y" * 20_000))) == "grpc 0" for _ in range(200))
        return f"others {'answered' if answered == 200 else answered}; {memory_kept(server, before, 256 << 20)}"
    finally:
        for c in connections:
            c.pipe.close()


@row("flow/large answers that nobody reads", "others answered; memory kept",
     reference_also="others grpc 14 'etcdserver: request timed out'; memory kept")  # on a busy machine, while etcd copies 200 MB
def unread_answers(server):
    """200 large answers on one connection that nobody reads hold no other connection."""
    large_key(server, 1_000_000)
    before = server.memory_bytes()
    with server.connect(auto_window=False) as c:
        c.pipe.reading = False
        for _ in range(200):
            stream = c.open(call_headers(RANGE))
            c.frame(DATA, END_STREAM, stream, framed(get("large")))
        failures = {server.put() for _ in range(3)} - {"grpc 0"}
        return f"others {', '.join(failures) or 'answered'}; {memory_kept(server, before, 512 << 20)}"


# --- The end of a server ---
@row("stop/GOAWAY", r"GOAWAY 2147483647 NO_ERROR, a ping, GOAWAY 1 NO_ERROR, watch: .*, closed, exit 0", own=True,
     differs="etcd closes its watches and connections itself")
def stop_goaway(server):
    """SIGTERM: GOAWAY(2^31-1), a ping, upon its answer GOAWAY(last id); endless streams end after a bound."""
    if server.process is None:
        raise Skipped("the server is not ours to stop")
    with server.connect() as c:
        c.auto_ping = False
        watcher = open_watch(c)
        c.ping()
        c.pings.clear()  # grpc-go measures its window by pings of its own
        server.terminate()
        out = []
        c.pump(lambda: c.goaways and c.pings)
        out += [f"GOAWAY {last} {code}" for last, code, _ in c.goaways]
        if c.pings:
            out.append("a ping")
            told = len(c.goaways)
            for data in c.pings:
                c.frame(PING, 1, 0, data)
            c.pump(lambda: len(c.goaways) > told)
            out += [f"GOAWAY {last} {code}" for last, code, _ in c.goaways[told:]]
        c.pump(lambda: c.pipe.closed)
        out.append(f"watch: {c.answer(watcher)}")
        out.append("closed" if c.pipe.closed else "not closed")
        out.append(f"exit {exit_code(server)}")
        return ", ".join(out)


def exit_code(server):
    try:
        code = server.process.wait(30)
        return 0 if code in (0, -15) else code  # etcd ends itself by the signal
    except Exception:
        return "never"


@row("stop/new calls while it stops", r"exit 0", own=True)
def stop_with_clients(server):
    """Clients that go on calling do not keep a server from ending."""
    if server.process is None:
        raise Skipped("the server is not ours to stop")
    with server.connect() as c:
        open_watch(c)
        server.terminate()
        while server.process.poll() is None and not c.pipe.closed:
            call(c)
            c.pump(lambda: c.pipe.closed, 0.05)
        return f"exit {exit_code(server)}"


@row("stop/idle and half-open connections", r"exit 0", own=True, differs="etcd waits for connections that have said nothing yet")
def stop_with_idle(server):
    """Connections that say nothing do not keep a server from ending."""
    if server.process is None:
        raise Skipped("the server is not ours to stop")
    with server.connect(start=False), server.connect() as c, server.connect(start=False) as half:
        half.send(b"PRI * HT")
        c.ping()
        c.pipe.reading = False
        server.terminate()
        return f"exit {exit_code(server)}"
