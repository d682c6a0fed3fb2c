// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/text_blocks.h"

#include <cerrno>
#include <cstring>
#include <fstream>
#include <utility>

namespace raftarium::control {
namespace {

constexpr std::size_t kBlock = 1 << 16;

base::Error unreadableText(const std::string& path, int errorNumber) {
    return base::sayError(base::Errc::ioError, {RAFTARIUM_TEXT("Control", "{0} cannot be read: {1}"),
                                                {path, std::strerror(errorNumber != 0 ? errorNumber : EIO)}});
}

// Returns what the stream's first read delivers, and leaves it in the stream's buffer.
std::string peekAtHead(std::istream& in) {
    std::string head;
    if (in.peek() == std::istream::traits_type::eof()) return head;
    std::streambuf& buffer = *in.rdbuf();
    head.resize(static_cast<std::size_t>(buffer.in_avail()));
    for (char& byte : head) byte = static_cast<char>(buffer.sbumpc());
    for (std::size_t i = 0; i < head.size(); ++i) buffer.sungetc();
    return head;
}

}  // namespace

std::string_view TextBlocks::next() {
    while (m_in) {
        const std::size_t kept = m_bytes.size();  // the first part of a UTF-16 character
        m_bytes.resize(kept + kBlock);
        m_in.read(m_bytes.data() + kept, kBlock);
        std::string_view bytes(m_bytes.data(), kept + static_cast<std::size_t>(m_in.gcount()));
        if (!m_encoding) m_encoding = base::takeByteOrderMark(bytes);
        m_text.clear();
        if (m_encoding == base::TextEncoding::utf8)
            m_text = std::exchange(bytes, {});
        else
            base::appendUtf16(bytes, *m_encoding, !m_in, m_text);
        m_bytes = std::string(bytes);
        if (!m_text.empty()) return m_text;
    }
    return {};
}

base::Status openText(const std::string& path, std::ifstream& in, archive::FileUse use) {
    const archive::FileType type = archive::detectFile(path);
    if (auto checked = archive::checkFileKind(path, type, use); !checked) return checked;
    errno = 0;
    in.open(path, std::ios::binary);
    if (!in) return unreadableText(path, errno != 0 ? errno : ENOENT);
    if (type.kind != archive::FileKind::special) return {};
    // A pipe can be read only once, so its content could not be examined before.
    return archive::checkFileKind(path, archive::detectContent(peekAtHead(in)), use);
}

base::Result<std::string> readText(const std::string& path, archive::FileUse use) {
    std::ifstream in;
    if (auto opened = openText(path, in, use); !opened) return opened.error();
    TextBlocks blocks(in);
    std::string out;
    for (std::string_view block = blocks.next(); !block.empty(); block = blocks.next()) {
        out += block;
        if (out.size() > kTextFileBytesMax) return unreadableText(path, EFBIG);
    }
    if (in.bad()) return unreadableText(path, EIO);
    return out;
}

}  // namespace raftarium::control
