# SPDX-License-Identifier: Apache-2.0
# SPDX-FileCopyrightText: The Raftarium authors
"""A small WebSocket client (RFC 6455) that lets a test choose every frame, including invalid ones."""
import json
import socket
import ssl
from urllib.parse import urlsplit

CONTINUATION, TEXT, BINARY, CLOSE, PING, PONG = 0, 1, 2, 8, 9, 10


class WebSocket:
    def __init__(self, url: str, headers: dict[str, str] | None = None, timeout: float = 60) -> None:
        parts = urlsplit(url)
        self.socket = socket.create_connection((parts.hostname, parts.port or 80), timeout)
        if parts.scheme == "https":
            context = ssl.create_default_context()
            context.check_hostname = False  # the test's own server has a self-signed certificate
            context.verify_mode = ssl.CERT_NONE
            self.socket = context.wrap_socket(self.socket)
        self.input = self.socket.makefile("rb")
        fields = {"Host": parts.netloc, "Connection": "keep-alive, Upgrade", "Upgrade": "websocket",
                  "Sec-WebSocket-Version": "13", "Sec-WebSocket-Key": "dGhlIHNhbXBsZSBub25jZQ==", **(headers or {})}
        lines = [f"GET {parts.path} HTTP/1.1", *(f"{name}: {value}" for name, value in fields.items()), "", ""]
        self.socket.sendall("\r\n".join(lines).encode())
        self.status = int(self.input.readline().split()[1])
        self.headers: dict[str, str] = {}
        while line := self.input.readline().decode().strip():
            name, value = line.split(":", 1)
            self.headers[name.lower()] = value.strip()

    def send_frame(self, opcode: int, payload: bytes, final: bool = True, size: int | None = None) -> None:
        size = len(payload) if size is None else size
        head = bytes([final << 7 | opcode])
        if size < 126:
            head += bytes([0x80 | size])
        elif size < 1 << 16:
            head += b"\xfe" + size.to_bytes(2, "big")
        else:
            head += b"\xff" + size.to_bytes(8, "big")
        mask = b"\x01\x02\x03\x04"
        self.socket.sendall(head + mask + bytes(byte ^ mask[i % 4] for i, byte in enumerate(payload)))

    def send(self, message: object) -> None:
        self.send_frame(TEXT, (message if isinstance(message, str) else json.dumps(message)).encode())

    def frame(self) -> tuple[int, bytes]:
        """The next message or control frame. The end of the connection is an empty CLOSE."""
        opcode, payload = 0, b""
        while len(head := self.input.read(2)) == 2:
            size = head[1] if head[1] < 126 else int.from_bytes(self.input.read(2 if head[1] == 126 else 8), "big")
            opcode, payload = opcode or head[0] & 15, payload + self.input.read(size)
            if head[0] & 0x80:
                return opcode, payload
        return CLOSE, b""

    def close(self) -> None:
        self.input.close()
        self.socket.close()
