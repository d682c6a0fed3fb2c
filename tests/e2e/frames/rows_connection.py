# SPDX-License-Identifier: Apache-2.0
# SPDX-FileCopyrightText: The Raftarium authors
"""Preface, frame sizes, stream ids, windows and settings (RFC 9113)."""
import struct

from etcd_messages import PUT, RANGE, WATCH, field, framed, get, parse, put, watch
from rows import connection_error, row, stream_error
from server import call_headers
from wire import (ACK, CONTINUATION, DATA, ENABLE_PUSH, END_HEADERS, END_STREAM, GOAWAY, HEADER_TABLE_SIZE, HEADERS,
                  INITIAL_WINDOW_SIZE, MAX_CONCURRENT_STREAMS, MAX_FRAME_SIZE, PADDED, PING, PREFACE, PRIORITISED, PRIORITY,
                  PUSH_PROMISE, RST_STREAM, SETTINGS, WINDOW_UPDATE, raw_frame, setting)


def call(connection, path=PUT, message=None, extra=()):
    """A whole unary call; a put unless told otherwise."""
    stream = connection.open(call_headers(path, extra))
    connection.data(stream, framed(put("k") if message is None else message), end=True)
    return connection.wait_answer(stream)


def open_watch(connection, key="w", end=""):
    stream = connection.open(call_headers(WATCH))
    connection.data(stream, framed(watch(key, end)))
    connection.wait_messages(stream, 1)
    return stream


# --- Preface ---
@row("preface/wrong", r"closed|GOAWAY PROTOCOL_ERROR|http 400, closed")
def preface_wrong(server):
    """A preface that goes wrong behind its first line ends the connection."""
    with server.connect(start=False) as c:
        c.send(b"PRI * HTTP/2.0\r\n\r\nXX\r\n\r\n" + raw_frame(SETTINGS, 0, 0))
        c.pump(lambda: c.goaways or c.pipe.closed or c.pipe.input[:5] == b"HTTP/", 10)
        http = "http 400, " if bytes(c.pipe.input[:12]) == b"HTTP/1.1 400" else ""
        c.pump(lambda: c.pipe.closed, 10)
        return f"GOAWAY {c.goaways[0][1]}" if c.goaways else http + ("closed" if c.pipe.closed else "hangs")


@row("preface/no settings", connection_error("PROTOCOL_ERROR"))
def preface_without_settings(server):
    """The first frame behind the preface must be SETTINGS."""
    with server.connect(start=False) as c:
        c.send(PREFACE)
        c.open(call_headers(PUT))
        return c.fate()


@row("preface/byte by byte", "grpc 0")
def preface_in_bytes(server):
    """Bytes may come in any pieces."""
    with server.connect(start=False) as c:
        everything = (PREFACE + raw_frame(SETTINGS, 0, 0) +
                      raw_frame(HEADERS, END_HEADERS, 1, c.block(call_headers(PUT))) +
                      raw_frame(DATA, END_STREAM, 1, framed(put("k"))))
        for byte in everything:
            c.send(bytes([byte]))
        return str(c.wait_answer(1))


@row("preface/one segment", "grpc 0")
def preface_in_one_segment(server):
    """A client may send its first call at once, before it has seen the server's SETTINGS."""
    with server.connect(start=False) as c:
        c.send(PREFACE + raw_frame(SETTINGS, 0, 0) + raw_frame(HEADERS, END_HEADERS, 1, c.block(call_headers(PUT))) +
               raw_frame(DATA, END_STREAM, 1, framed(put("k"))))
        return str(c.wait_answer(1))


@row("preface/cut off", "serves")
def preface_cut(server):
    """A client that leaves in the middle of the preface harms nobody."""
    for length in (1, 3, 14, 23):
        with server.connect(start=False) as c:
            c.send(PREFACE[:length])
    return "serves"


@row("preface/settings first", "SETTINGS first")
def settings_first(server):
    """The server's first frame is SETTINGS, not an acknowledgement; ours is acknowledged."""
    with server.connect() as c:
        c.pump(lambda: c.settings_frames or c.settings_acks)
        first = "SETTINGS first" if c.settings_frames else "ACK first"
        return first if c.pump(lambda: c.settings_acks == 1) else "no acknowledgement"


# --- Sizes ---
def frame_row(name, want, doc, make, stream=None, differs=""):
    """A row that sends one frame on a new connection and looks what becomes of it."""

    def run(server):
        with server.connect() as c:
            c.pump(lambda: c.settings_frames)
            c.send(make(c))
            return c.fate(stream)

    run.__doc__ = doc
    row(name, want, differs=differs)(run)


def on_open_stream(name, want, doc, make):
    """The same on a connection with a Watch open on stream 1."""

    def run(server):
        with server.connect() as c:
            stream = open_watch(c)
            c.send(make(c, stream))
            return c.fate(stream)

    run.__doc__ = doc
    row(name, want)(run)


LAX = "grpc-go does not look at it"
SIZE, PROTOCOL = connection_error("FRAME_SIZE_ERROR"), connection_error("PROTOCOL_ERROR")

on_open_stream("size/DATA over the limit", SIZE, "A frame longer than SETTINGS_MAX_FRAME_SIZE is refused.",
               lambda c, s: raw_frame(DATA, 0, s, bytes(c.settings.get(MAX_FRAME_SIZE, 16384) + 1)))
frame_row("size/16 MiB of length", SIZE, "A length beyond the limit is refused before its payload comes.",
          lambda c: raw_frame(DATA, 0, 1, b"x", length=0xFFFFFF))
frame_row("size/HEADERS over the limit", SIZE, "The limit holds for HEADERS too.",
          lambda c: raw_frame(HEADERS, END_HEADERS, 1, bytes(c.settings.get(MAX_FRAME_SIZE, 16384) + 1)))
frame_row("size/PING of 7", SIZE, "PING has 8 bytes.", lambda c: raw_frame(PING, 0, 0, bytes(7)))
frame_row("size/SETTINGS of 5", SIZE, "SETTINGS has a multiple of 6 bytes.", lambda c: raw_frame(SETTINGS, 0, 0, bytes(5)))
frame_row("size/SETTINGS ACK with payload", SIZE, "An acknowledgement of SETTINGS is empty.",
          lambda c: raw_frame(SETTINGS, ACK, 0, setting(MAX_FRAME_SIZE, 16384)))
frame_row("size/GOAWAY of 7", SIZE, "GOAWAY has at least 8 bytes.", lambda c: raw_frame(GOAWAY, 0, 0, bytes(7)))
on_open_stream("size/WINDOW_UPDATE of 3", SIZE, "WINDOW_UPDATE has 4 bytes.",
               lambda c, s: raw_frame(WINDOW_UPDATE, 0, s, bytes(3)))
on_open_stream("size/RST_STREAM of 3", SIZE, "RST_STREAM has 4 bytes.", lambda c, s: raw_frame(RST_STREAM, 0, s, bytes(3)))
on_open_stream("size/PRIORITY of 4", stream_error("FRAME_SIZE_ERROR"), "PRIORITY has 5 bytes.",
               lambda c, s: raw_frame(PRIORITY, 0, s, bytes(4)))
on_open_stream("size/DATA padding", stream_error("PROTOCOL_ERROR"), "Padding must be shorter than the frame.",
               lambda c, s: raw_frame(DATA, PADDED, s, b"\x05abc"))
frame_row("size/HEADERS padding", stream_error("PROTOCOL_ERROR", "FRAME_SIZE_ERROR"), "Padding must be shorter than the frame.",
          lambda c: raw_frame(HEADERS, PADDED | END_HEADERS, 1, b"\xff" + c.block(call_headers(PUT))), stream=1)
frame_row("size/empty DATA with padding flag", connection_error("FRAME_SIZE_ERROR", "PROTOCOL_ERROR", "STREAM_CLOSED"),
          "A padded frame without the length of its padding is refused.", lambda c: raw_frame(DATA, PADDED, 1, b""))
frame_row("size/unknown type", "goes on", "Frames of unknown types are ignored.", lambda c: raw_frame(0xBE, 0xFF, 1, b"anything"))


@row("size/padding", "grpc 0")
def padding(server):
    """Padded HEADERS and DATA are understood."""
    with server.connect() as c:
        block = c.block(call_headers(PUT))
        c.frame(HEADERS, END_HEADERS | PADDED, 1, bytes([7]) + block + bytes(7))
        c.frame(DATA, END_STREAM | PADDED, 1, bytes([255]) + framed(put("k")) + bytes(255))
        return str(c.wait_answer(1))


@row("size/priority in HEADERS", "grpc 0")
def priority_in_headers(server):
    """Priorities are read over."""
    with server.connect() as c:
        c.frame(PRIORITY, 0, 3, struct.pack(">IB", 0, 15))
        c.frame(HEADERS, END_HEADERS | PRIORITISED, 1, struct.pack(">IB", 0, 200) + c.block(call_headers(PUT)))
        c.frame(DATA, END_STREAM, 1, framed(put("k")))
        return str(c.wait_answer(1))


# --- Streams that frames may not stand on ---
CLOSED = connection_error("PROTOCOL_ERROR", "STREAM_CLOSED")
frame_row("stream/DATA on 0", PROTOCOL, "DATA belongs to a stream.", lambda c: raw_frame(DATA, 0, 0, b"x"))
frame_row("stream/HEADERS on 0", PROTOCOL, "HEADERS belongs to a stream.",
          lambda c: raw_frame(HEADERS, END_HEADERS, 0, c.block(call_headers(PUT))))
frame_row("stream/RST_STREAM on 0", PROTOCOL, "RST_STREAM belongs to a stream.", lambda c: raw_frame(RST_STREAM, 0, 0, bytes(4)))
frame_row("stream/PRIORITY on 0", "goes on|" + PROTOCOL, "PRIORITY belongs to a stream; who has no priorities may read it over.", lambda c: raw_frame(PRIORITY, 0, 0, bytes(5)))
frame_row("stream/CONTINUATION on 0", PROTOCOL, "CONTINUATION belongs to a stream.",
          lambda c: raw_frame(CONTINUATION, END_HEADERS, 0, b""))
frame_row("stream/SETTINGS on 1", PROTOCOL, "SETTINGS belongs to the connection.", lambda c: raw_frame(SETTINGS, 0, 1))
frame_row("stream/PING on 1", PROTOCOL, "PING belongs to the connection.", lambda c: raw_frame(PING, 0, 1, bytes(8)))
frame_row("stream/GOAWAY on 1", PROTOCOL, "GOAWAY belongs to the connection.", lambda c: raw_frame(GOAWAY, 0, 1, bytes(8)))
frame_row("stream/PUSH_PROMISE", PROTOCOL, "A client promises nothing.",
          lambda c: raw_frame(PUSH_PROMISE, END_HEADERS, 1, struct.pack(">I", 2)), differs=LAX)
frame_row("stream/even id", PROTOCOL, "A client's streams have odd ids.",
          lambda c: raw_frame(HEADERS, END_HEADERS, 2, c.block(call_headers(PUT))))
frame_row("stream/DATA on an idle one", CLOSED, "DATA on a stream that was never opened ends the connection.",
          lambda c: raw_frame(DATA, 0, 5, b"x"), differs=LAX)
frame_row("stream/RST_STREAM on an idle one", CLOSED, "RST_STREAM on a stream that was never opened ends the connection.",
          lambda c: raw_frame(RST_STREAM, 0, 5, bytes(4)), differs=LAX)
frame_row("stream/WINDOW_UPDATE on an idle one", CLOSED,
          "WINDOW_UPDATE on a stream that was never opened ends the connection.",
          lambda c: raw_frame(WINDOW_UPDATE, 0, 5, struct.pack(">I", 1)), differs=LAX)
frame_row("stream/PRIORITY on an idle one", "goes on", "PRIORITY may stand on any stream.",
          lambda c: raw_frame(PRIORITY, 0, 99, struct.pack(">IB", 0, 1)))
on_open_stream("stream/PRIORITY on itself", r"goes on|" + stream_error("PROTOCOL_ERROR"),
               "A stream that depends on itself is an error of the stream; RFC 9113 lets it pass.",
               lambda c, s: raw_frame(PRIORITY, 0, s, struct.pack(">IB", s, 1)))


@row("stream/decreasing id", r"goes on|" + connection_error("PROTOCOL_ERROR", "STREAM_CLOSED"))
def decreasing_id(server):
    """A stream with a lower id than an earlier one is not opened."""
    with server.connect() as c:
        c.next_stream = 7
        call(c)
        c.open(call_headers(PUT), stream=3)
        c.frame(DATA, END_STREAM, 3, framed(put("k")))
        return c.fate(3)


@row("stream/reused id", r"goes on|" + stream_error("PROTOCOL_ERROR", "STREAM_CLOSED"))
def reused_id(server):
    """A stream that has ended is not opened again."""
    with server.connect() as c:
        call(c)
        c.streams.clear()
        c.open(call_headers(PUT), stream=1)
        return c.fate(1)


# grpc-go's closeStream() cancels the handler before it queues RST_STREAM, so the handler's status can arrive first.
@row("stream/DATA behind END_STREAM", stream_error("STREAM_CLOSED", "PROTOCOL_ERROR"),
     reference_also="grpc 1 'etcdserver: watch canceled', goes on")
def data_behind_end(server):
    """Who has ended its side of a stream sends no more on it."""
    with server.connect() as c:
        stream = c.open(call_headers(WATCH))
        c.data(stream, framed(watch("w")), end=True)
        c.wait_messages(stream, 1)
        c.frame(DATA, 0, stream, framed(watch("x")))
        return c.fate(stream)


@row("stream/HEADERS behind END_STREAM", stream_error("STREAM_CLOSED", "PROTOCOL_ERROR"))
def headers_behind_end(server):
    """The same for HEADERS."""
    with server.connect() as c:
        stream = c.open(call_headers(WATCH))
        c.data(stream, framed(watch("w")), end=True)
        c.wait_messages(stream, 1)
        c.open([("x", "y")], end=True, stream=stream)
        return c.fate(stream)


@row("stream/frames on a closed one", "goes on|" + connection_error("STREAM_CLOSED"))
def frames_on_closed(server):
    """What was under way when a call ended is read over: RST_STREAM and WINDOW_UPDATE harm nobody."""
    with server.connect() as c:
        call(c)
        c.streams.clear()
        c.reset(1)
        c.give_window(1, 100)
        return c.fate()


@row("stream/second HEADERS without END_STREAM", stream_error("PROTOCOL_ERROR"),
     differs="grpc-go takes a second HEADERS for a stream with a used id and closes the connection")
def second_headers(server):
    """HEADERS in the middle of a request are its trailers and must end it."""
    with server.connect() as c:
        stream = open_watch(c)
        c.open([("x", "y")], stream=stream)
        return c.fate(stream)


@row("stream/request trailers", r"grpc 0|closed", differs="grpc-go takes trailers for a stream with a used id and closes the connection")
def request_trailers(server):
    """A request may end with trailers, which are read over."""
    with server.connect() as c:
        stream = c.open(call_headers(PUT))
        c.data(stream, framed(put("k")))
        c.open([("x-checksum", "1")], end=True, stream=stream)
        answer = c.wait_answer(stream)
        return str(answer) if answer.done else "closed" if c.pipe.closed else "hangs"


# --- Windows ---
@row("window/update of 0 on a stream", stream_error("PROTOCOL_ERROR"), differs="grpc-go does not look at the increment")
def window_zero_stream(server):
    """A window update of 0 is an error of the stream."""
    with server.connect() as c:
        stream = open_watch(c)
        c.give_window(stream, 0)
        return c.fate(stream)


frame_row("window/update of 0 on the connection", PROTOCOL, "A window update of 0 is an error of the connection.",
          lambda c: raw_frame(WINDOW_UPDATE, 0, 0, bytes(4)))


@row("window/stream overflow", stream_error("FLOW_CONTROL_ERROR"), differs="grpc-go does not look for overflow")
def window_overflow_stream(server):
    """A stream's window stays below 2^31."""
    with server.connect() as c:
        stream = open_watch(c)
        c.give_window(stream, 0x7FFFFFFF)
        return c.fate(stream)


@row("window/connection overflow", connection_error("FLOW_CONTROL_ERROR"), differs="grpc-go does not look for overflow")
def window_overflow_connection(server):
    """The connection's window stays below 2^31."""
    with server.connect() as c:
        c.give_window(0, 0x7FFFFFFF)
        return c.fate()


@row("window/overflow by SETTINGS", stream_error("FLOW_CONTROL_ERROR"), differs="grpc-go does not look for overflow")
def window_overflow_settings(server):
    """A new initial window may not lift the window of an open stream over 2^31 - 1."""
    with server.connect() as c:
        stream = open_watch(c)
        c.give_window(stream, 0x7FFFFFFF - 65535)
        c.frame(SETTINGS, 0, 0, setting(INITIAL_WINDOW_SIZE, 0x7FFFFFFF))
        return c.fate(stream)


def large_key(server, size=200_000):
    with server.connect() as c:
        assert str(call(c, message=put("large", "x" * size))) == "grpc 0"


@row("window/kept", "65535 of 200000, then all")
def window_kept(server):
    """The server sends no more than the client's windows allow, and the rest when they grow."""
    large_key(server)
    with server.connect(auto_window=False) as c:
        stream = c.open(call_headers(RANGE))
        c.data(stream, framed(get("large")), end=True)
        c.pump(lambda: len(c.answer(stream).data) >= 65535)
        c.ping()
        first = len(c.answer(stream).data)
        c.give_window(0, 1 << 20)
        c.ping()
        if len(c.answer(stream).data) != first:
            return "the stream's window was not kept"
        c.give_window(stream, 1 << 20)
        answer = c.wait_answer(stream)
        whole = len(parse(parse(answer.messages[0])[2][0])[5][0]) if answer.messages else 0
        return f"{first} of {whole}, then {'all' if str(answer) == 'grpc 0' else answer}"


@row("window/shrunk below zero", "grpc 0, nothing before")
def window_negative(server):
    """SETTINGS may make a stream's window negative; then more than that must be given first."""
    large_key(server)
    with server.connect(auto_window=False) as c:
        stream = c.open(call_headers(RANGE))
        c.data(stream, framed(get("large")), end=True)
        c.pump(lambda: len(c.answer(stream).data) >= 65535)
        c.frame(SETTINGS, 0, 0, setting(INITIAL_WINDOW_SIZE, 0))
        c.give_window(0, 1 << 20)
        c.give_window(stream, 65535)  # back to 0, not more
        c.ping()
        early = len(c.answer(stream).data) - 65535
        c.give_window(stream, 1 << 20)
        return f"{c.wait_answer(stream)}, {'nothing' if early == 0 else early} before"


@row("window/initial of 0", "grpc 0")
def window_initial_zero(server):
    """With an initial window of 0, headers come and data wait for WINDOW_UPDATE."""
    with server.connect(settings=[(INITIAL_WINDOW_SIZE, 0)], auto_window=False) as c:
        stream = c.open(call_headers(PUT))
        c.data(stream, framed(put("k")), end=True)
        c.ping()
        if c.answer(stream).data:
            return "sent data without a window"
        c.give_window(stream, 1000)
        return str(c.wait_answer(stream))


@row("window/DATA past it", r"(RST|GOAWAY) FLOW_CONTROL_ERROR.*|closed|grpc \d+.*",
     differs="a server that gives the window back while the bytes come sees no violation")
def data_past_window(server):
    """Who sends more than its window is stopped, unless the server had given more meanwhile or had answered."""
    with server.connect() as c:
        c.pump(lambda: c.settings_frames)
        c.ping()
        stream = c.open(call_headers(PUT))
        size = min(c.initial_window, c.window) + 65536
        one = framed(put("k", "x" * 1_400_000))
        payload = (one * -(-size // len(one)))[:size]
        frames = [raw_frame(DATA, 0, stream, payload[at:at + 16384]) for at in range(0, len(payload), 16384)]
        c.send(b"".join(frames) + raw_frame(DATA, END_STREAM, stream))
        c.wait_answer(stream)
        return c.fate(stream)


# --- Settings ---
def settings_row(name, want, doc, *pairs, differs=""):
    frame_row(name, want, doc, lambda c: raw_frame(SETTINGS, 0, 0, b"".join(setting(*each) for each in pairs)), differs=differs)


settings_row("settings/ENABLE_PUSH 2", PROTOCOL, "ENABLE_PUSH is 0 or 1.", (ENABLE_PUSH, 2), differs=LAX)
settings_row("settings/window of 2^31", connection_error("FLOW_CONTROL_ERROR"), "The initial window is below 2^31.",
             (INITIAL_WINDOW_SIZE, 0x80000000))
settings_row("settings/MAX_FRAME_SIZE 16383", PROTOCOL, "MAX_FRAME_SIZE is at least 2^14.", (MAX_FRAME_SIZE, 16383), differs=LAX)
settings_row("settings/MAX_FRAME_SIZE 2^24", PROTOCOL, "MAX_FRAME_SIZE is below 2^24.", (MAX_FRAME_SIZE, 1 << 24), differs=LAX)
settings_row("settings/unknown", "goes on", "Unknown settings are read over.", (0xABCD, 0xFFFFFFFF), (7, 0), (8, 1))


@row("settings/header table of 0", "grpc 0, grpc 0")
def header_table_zero(server):
    """A client that takes no dynamic table gets headers without one."""
    with server.connect(settings=[(HEADER_TABLE_SIZE, 0)]) as c:
        c.decoder.max_allowed_table_size = 0
        c.decoder.header_table_size = 0
        c.pump(lambda: c.settings_acks)
        return f"{call(c)}, {call(c)}"


@row("settings/header table of 2^32-1", "grpc 0, grpc 0")
def header_table_huge(server):
    """A client's huge table costs the server no memory."""
    with server.connect(settings=[(HEADER_TABLE_SIZE, 0xFFFFFFFF)]) as c:
        c.decoder.max_allowed_table_size = 0xFFFFFFFF
        return f"{call(c)}, {call(c)}"


@row("settings/no streams of the server's", "grpc 0")
def no_pushed_streams(server):
    """MAX_CONCURRENT_STREAMS 0 and ENABLE_PUSH 0 of a client concern pushes only."""
    with server.connect(settings=[(MAX_CONCURRENT_STREAMS, 0), (ENABLE_PUSH, 0)]) as c:
        return str(call(c))


@row("settings/flood", r"(goes on|closed|GOAWAY ENHANCE_YOUR_CALM); others work")
def settings_flood(server):
    """20,000 SETTINGS frames from a client that reads nothing hold nobody else."""
    with server.connect() as c:
        c.pipe.reading = False
        c.send(raw_frame(SETTINGS, 0, 0, setting(MAX_FRAME_SIZE, 16384)) * 20_000, 5)
        others = server.serves()
        c.pipe.reading = True
        return f"{c.fate()}; others {'work' if others else 'wait'}"


@row("goaway/of the client", "grpc 0")
def client_goaway(server):
    """A client's GOAWAY ends no call of its own that is under way."""
    with server.connect() as c:
        stream = c.open(call_headers(PUT))
        c.frame(GOAWAY, 0, 0, bytes(8))
        c.data(stream, framed(put("k")), end=True)
        return str(c.wait_answer(stream))


@row("goaway/client leaves in a call", "serves")
def client_leaves(server):
    """A connection that ends in the middle of frames and calls harms nobody."""
    for cut in (3, 9, 12, 40):
        with server.connect() as c:
            open_watch(c)
            stream = c.open(call_headers(PUT))
            c.send(raw_frame(DATA, END_STREAM, stream, framed(put("k") + field(2, "x" * 100)))[:cut])
    return "serves"
