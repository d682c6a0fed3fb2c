# SPDX-License-Identifier: Apache-2.0
# SPDX-FileCopyrightText: The Raftarium authors
"""HTTP/2 connections whose every frame the caller chooses, good or bad.

hyperframe and hpack code single frames and header blocks; nothing here keeps a client from breaking a rule. A connection
answers SETTINGS and PING by itself, and gives windows back, unless it is told not to.
"""
import binascii
import functools
import select
import socket
import ssl
import struct
import time
from collections.abc import Iterable

import hpack
from hyperframe import frame as frames

PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
WITHIN_S = 30.0  # how long anything that must come may take

ERRORS = ["NO_ERROR", "PROTOCOL_ERROR", "INTERNAL_ERROR", "FLOW_CONTROL_ERROR", "SETTINGS_TIMEOUT", "STREAM_CLOSED",
          "FRAME_SIZE_ERROR", "REFUSED_STREAM", "CANCEL", "COMPRESSION_ERROR", "CONNECT_ERROR", "ENHANCE_YOUR_CALM",
          "INADEQUATE_SECURITY", "HTTP_1_1_REQUIRED"]

DATA, HEADERS, PRIORITY, RST_STREAM, SETTINGS, PUSH_PROMISE, PING, GOAWAY, WINDOW_UPDATE, CONTINUATION = range(10)
END_STREAM, ACK, END_HEADERS, PADDED, PRIORITISED = 0x1, 0x1, 0x4, 0x8, 0x20
HEADER_TABLE_SIZE, ENABLE_PUSH, MAX_CONCURRENT_STREAMS, INITIAL_WINDOW_SIZE, MAX_FRAME_SIZE, MAX_HEADER_LIST_SIZE = range(1, 7)


def error_name(code):
    return ERRORS[code] if code < len(ERRORS) else str(code)


def raw_frame(kind, flags, stream, payload=b"", length=None):
    """A frame as it is told, also with a length that is not its payload's."""
    length = len(payload) if length is None else length
    return struct.pack(">I", length)[1:] + bytes([kind, flags]) + struct.pack(">I", stream) + payload


def setting(key, value):
    return struct.pack(">HI", key, value)


def encode_unindexed(encoder: hpack.Encoder, headers: Iterable[tuple]) -> bytes:
    return encoder.encode([hpack.NeverIndexedHeaderTuple(*each) for each in headers], huffman=False)


@functools.lru_cache(maxsize=16)
def stateless_block(headers: tuple[tuple, ...]) -> bytes:
    """Returns the block that an unused encoder produces. It is cached because floods repeat it thousands of times."""
    return encode_unindexed(hpack.Encoder(), headers)


@functools.cache
def tls_context(ca: str, cert: str | None, key: str | None, alpn: tuple[str, ...]) -> ssl.SSLContext:
    """Connections share their context, because loading the certificates takes longer than a handshake."""
    context = ssl.create_default_context(cafile=ca)
    context.check_hostname = False
    # Some systems prefer P-384, which makes a handshake four times as expensive in OpenSSL 3.0.
    context.set_ecdh_curve("prime256v1")
    if cert:
        context.load_cert_chain(cert, key)
    if alpn:
        context.set_alpn_protocols(list(alpn))
    return context


class Address:
    """Where a server listens and how it is reached: host, port, and TLS files or None."""

    def __init__(self, text, ca=None, cert=None, key=None):
        host, _, port = text.rpartition(":")
        self.host, self.port = host.strip("[]") or "127.0.0.1", int(port)
        self.ca, self.cert, self.key = ca, cert, key

    @property
    def tls(self):
        return self.ca is not None

    def open(self, alpn=("h2",), plain=False):
        sock = socket.create_connection((self.host, self.port), timeout=WITHIN_S)
        sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if not self.tls or plain:
            return sock
        context = tls_context(self.ca, self.cert, self.key, tuple(alpn or ()))
        return context.wrap_socket(sock, server_hostname="localhost")


class Pipe:
    """A socket that never blocks both ways: while it sends it also reads, so that floods cannot lock both ends."""

    def __init__(self, sock):
        self.sock = sock
        self.sock.setblocking(False)
        self.input = bytearray()
        self.received = 0
        self.closed = False  # the peer has ended the connection, with or without an error
        self.reading = True

    def _take(self):
        while self.reading and not self.closed:
            try:
                data = self.sock.recv(1 << 18)
            except (BlockingIOError, ssl.SSLWantReadError, ssl.SSLWantWriteError):
                return
            except OSError:
                self.closed = True
                return
            if not data:
                self.closed = True
            self.received += len(data)
            self.input += data

    def send(self, data, within=None):
        """False if the peer has gone before it took everything, or did not take it in time."""
        view = memoryview(bytes(data))
        deadline = time.monotonic() + (within or WITHIN_S)
        while view:
            try:
                view = view[self.sock.send(view[:1 << 16]):]
                continue
            except (BlockingIOError, ssl.SSLWantWriteError, ssl.SSLWantReadError):
                pass
            except OSError:
                self._take()
                self.closed = True
                return False
            left = deadline - time.monotonic()
            if left <= 0:
                return False
            self._poll(select.POLLOUT | (select.POLLIN if self.reading and not self.closed else 0), left)
            self._take()
        return True

    def _poll(self, events, seconds):
        # select() takes no descriptor above 1023, and a trial has thousands.
        poll = select.poll()
        poll.register(self.sock, events)
        poll.poll(seconds * 1000)

    def wait(self, left):
        """Reads what comes within a time; False when nothing came."""
        before = self.received
        self._take()
        if self.received == before and not self.closed and left > 0:
            self._poll(select.POLLIN, left)
            self._take()
        return self.received != before or self.closed

    def close(self):
        self.sock.close()


class Answer:
    """What came on one stream."""

    def __init__(self):
        self.blocks = []  # header lists, in order: response headers, then trailers
        self.data = b""
        self.ended = False
        self.reset = None  # a name of ERRORS
        self.order = []  # "HEADERS", "DATA", "HEADERS+END", "RST NO_ERROR", ...

    @property
    def done(self):
        return self.ended or self.reset is not None

    @property
    def headers(self):
        return dict(self.blocks[0]) if self.blocks else {}

    @property
    def trailers(self):
        return dict(self.blocks[-1]) if self.blocks else {}

    @property
    def http_status(self):
        return self.headers.get(":status")

    @property
    def trailers_only(self):
        return self.order[:1] == ["HEADERS+END"]

    @property
    def messages(self):
        out, at = [], 0
        while at + 5 <= len(self.data):
            length = struct.unpack(">I", self.data[at + 1:at + 5])[0]
            if at + 5 + length > len(self.data):
                break
            out.append(self.data[at + 5:at + 5 + length])
            at += 5 + length
        return out

    def __str__(self):
        """In short: how the call ended."""
        status = self.trailers.get("grpc-status")
        if status is not None:
            text = self.trailers.get("grpc-message", "")
            out = f"grpc {status}" + (f" '{text}'" if text else "")
            if self.http_status != "200":
                out += f" in http {self.http_status}"
            return out
        if self.blocks and self.ended:
            return f"http {self.http_status}"
        if self.reset:
            return f"RST {self.reset}"
        return "unfinished"


class Connection:
    def __init__(self, address, settings=(), start=True, alpn=("h2",), plain=False, auto_window=True):
        self.pipe = Pipe(address.open(alpn, plain))
        self.encoder, self.decoder = hpack.Encoder(), hpack.Decoder()
        self.decoder.max_header_list_size = 1 << 24
        self.streams, self.next_stream = {}, 1
        self.goaways = []  # (last stream id, error name, debug text)
        self.pongs, self.pings = set(), []  # answers to ours; the server's own
        self.settings, self.settings_acks = {}, 0
        self.settings_frames = 0
        self.window, self.initial_window = 65535, 65535  # ours to send, of the connection; of a new stream
        self.stream_windows, self.window_updates = {}, []
        self.auto_window, self.auto_ping, self.auto_settings = auto_window, True, True
        self.ping_number = 0
        self.problems = []  # what the server sent and must not
        if start:
            self.send(PREFACE + raw_frame(SETTINGS, 0, 0, b"".join(setting(*each) for each in settings)))

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.pipe.close()

    # --- Sending ---
    def send(self, data, within=None):
        return self.pipe.send(data, within)

    def frame(self, kind, flags=0, stream=0, payload=b"", length=None):
        return self.send(raw_frame(kind, flags, stream, payload, length))

    def take_id(self):
        stream = self.next_stream
        self.next_stream += 2
        return stream

    def block(self, headers):
        """A header block without indexing, so that rows do not depend on each other's table."""
        table = self.encoder.header_table
        if table.resized or table.dynamic_entries:
            return encode_unindexed(self.encoder, headers)
        return stateless_block(tuple(map(tuple, headers)))

    def open(self, headers, end=False, stream=None):
        stream = self.take_id() if stream is None else stream
        self.frame(HEADERS, END_HEADERS | (END_STREAM if end else 0), stream, self.block(headers))
        return stream

    def data(self, stream, payload, end=False, size=16384):
        """DATA frames within the windows; waits for them as a client does. False if they did not come."""
        while True:
            piece = payload[:size]
            allowed = min(self.window, self.stream_window(stream))
            if piece and allowed <= 0:
                if not self.pump(lambda: min(self.window, self.stream_window(stream)) > 0 or self.answer(stream).done):
                    return False
                if self.answer(stream).done:
                    return False
                continue
            piece = piece[:max(0, allowed)]
            payload = payload[len(piece):]
            self.window -= len(piece)
            self.stream_windows[stream] = self.stream_window(stream) - len(piece)
            last = not payload
            self.frame(DATA, END_STREAM if end and last else 0, stream, piece)
            if last:
                return not self.pipe.closed

    def stream_window(self, stream):
        return self.stream_windows.setdefault(stream, self.initial_window)

    def reset(self, stream, code=8):
        self.frame(RST_STREAM, 0, stream, struct.pack(">I", code))

    def give_window(self, stream, amount):
        self.frame(WINDOW_UPDATE, 0, stream, struct.pack(">I", amount))

    # --- Receiving ---
    def answer(self, stream):
        return self.streams.setdefault(stream, Answer())

    def pump(self, until, within=None):
        """Reads frames until the condition holds; False if the connection ended or the time passed before."""
        deadline = time.monotonic() + (within or WITHIN_S)
        while True:
            while self._parse():
                pass
            if until():
                return True
            left = deadline - time.monotonic()
            if self.pipe.closed or left <= 0:
                return False
            self.pipe.wait(left)

    def wait_answer(self, stream, within=None):
        self.pump(lambda: self.answer(stream).done, within)
        return self.answer(stream)

    def wait_messages(self, stream, count, within=None):
        self.pump(lambda: len(self.answer(stream).messages) >= count or self.answer(stream).done, within)
        return self.answer(stream).messages

    def _parse(self):
        buffer = self.pipe.input
        if len(buffer) < 9:
            return False
        try:
            frame, length = frames.Frame.parse_frame_header(memoryview(bytes(buffer[:9])))
        except frames.InvalidFrameError as error:
            self.problems.append(f"bad frame: {error}")
            length, frame = int.from_bytes(buffer[:3], "big"), None
        if len(buffer) < 9 + length:
            return False
        body = bytes(buffer[9:9 + length])
        del buffer[:9 + length]
        if length > 16384:
            self.problems.append(f"a frame of {length} bytes")
        if frame is None:
            return True
        frame.parse_body(memoryview(body))
        self._handle(frame)
        return True

    def _handle(self, frame):
        if isinstance(frame, frames.SettingsFrame):
            if "ACK" in frame.flags:
                self.settings_acks += 1
                return
            self.settings_frames += 1
            if INITIAL_WINDOW_SIZE in frame.settings:
                change = frame.settings[INITIAL_WINDOW_SIZE] - self.initial_window
                self.initial_window += change
                for stream in self.stream_windows:
                    self.stream_windows[stream] += change
            self.settings.update(frame.settings)
            if HEADER_TABLE_SIZE in frame.settings:
                self.encoder.header_table_size = min(4096, frame.settings[HEADER_TABLE_SIZE])
            if self.auto_settings:
                self.frame(SETTINGS, ACK)
        elif isinstance(frame, frames.PingFrame):
            if "ACK" in frame.flags:
                self.pongs.add(bytes(frame.opaque_data))
            else:
                self.pings.append(bytes(frame.opaque_data))
                if self.auto_ping:
                    self.frame(PING, ACK, 0, frame.opaque_data)
        elif isinstance(frame, frames.GoAwayFrame):
            self.goaways.append((frame.last_stream_id, error_name(frame.error_code),
                                 bytes(frame.additional_data).decode("utf-8", "replace")))
        elif isinstance(frame, frames.WindowUpdateFrame):
            self.window_updates.append((frame.stream_id, frame.window_increment))
            if frame.stream_id == 0:
                self.window += frame.window_increment
            else:
                self.stream_windows[frame.stream_id] = self.stream_window(frame.stream_id) + frame.window_increment
        elif isinstance(frame, (frames.HeadersFrame, frames.ContinuationFrame)):
            self._handle_headers(frame)
        elif isinstance(frame, frames.DataFrame):
            answer = self.answer(frame.stream_id)
            answer.data += bytes(frame.data)
            self._ended(answer, "DATA", frame)
            if self.auto_window and frame.flow_controlled_length:
                self.give_window(0, frame.flow_controlled_length)
                if not answer.done:
                    self.give_window(frame.stream_id, frame.flow_controlled_length)
        elif isinstance(frame, frames.RstStreamFrame):
            answer = self.answer(frame.stream_id)
            answer.reset = error_name(frame.error_code)
            answer.order.append(f"RST {answer.reset}")

    def _handle_headers(self, frame):
        if isinstance(frame, frames.HeadersFrame):
            self._pending = [frame, bytes(frame.data)]
        else:
            self._pending[1] += bytes(frame.data)
        if "END_HEADERS" not in frame.flags:
            return
        first, block = self._pending
        answer = self.answer(first.stream_id)
        answer.blocks.append([(str(name), str(value)) for name, value in self.decoder.decode(block)])
        self._ended(answer, "HEADERS", first)

    def _ended(self, answer, kind, frame):
        if answer.ended:
            self.problems.append(f"{kind} behind END_STREAM on stream {frame.stream_id}")
        if "END_STREAM" in frame.flags:
            answer.ended = True
            kind += "+END"
        if not answer.order or answer.order[-1] != kind or kind != "DATA":
            answer.order.append(kind)

    # --- What became of it ---
    def ping(self, within=None):
        """True if the server answered a PING: it has seen everything before it."""
        self.ping_number += 1
        data = struct.pack(">Q", self.ping_number)
        if not self.frame(PING, 0, 0, data):
            self.pump(lambda: False, 1)  # what it said before it went
            return False
        return self.pump(lambda: data in self.pongs or any(code != "NO_ERROR" for _, code, _ in self.goaways),
                         within) and data in self.pongs

    def fate(self, stream=None, within=None):
        """Of the connection and of one stream, after something the server should have disliked or not."""
        alive = self.ping(within)
        out = []
        if stream is not None and self.answer(stream).done:
            out.append(str(self.answer(stream)))
        bad = [code for _, code, _ in self.goaways if code != "NO_ERROR"]
        if bad:
            out.append(f"GOAWAY {bad[0]}")
            if not self.pump(lambda: self.pipe.closed, within) and not self.pipe.closed:
                out.append("not closed")
        elif self.pipe.closed:
            out.append("closed")
        else:
            out.append("goes on" if alive else "hangs")
        return ", ".join(out)


def base64_of(data):
    return binascii.b2a_base64(data, newline=False).decode()
