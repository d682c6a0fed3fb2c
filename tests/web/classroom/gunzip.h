// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// chunkBytes() decodes a chunk of the stage feed.
#pragma once

#include <QByteArray>
#include <QtEndian>

#include <string>
#include <zlib.h>

namespace raftarium::test {

inline std::string chunkBytes(const QByteArray& base64) {
    QByteArray packed = QByteArray::fromBase64(base64);
    std::string out(qFromLittleEndian<quint32>(packed.right(4).constData()), '\0');
    z_stream stream{};
    inflateInit2(&stream, 16 + MAX_WBITS);
    stream.next_in = reinterpret_cast<Bytef*>(packed.data());
    stream.avail_in = static_cast<uInt>(packed.size());
    stream.next_out = reinterpret_cast<Bytef*>(out.data());
    stream.avail_out = static_cast<uInt>(out.size());
    const bool whole = inflate(&stream, Z_FINISH) == Z_STREAM_END;
    inflateEnd(&stream);
    return whole ? out : std::string();
}

}  // namespace raftarium::test
