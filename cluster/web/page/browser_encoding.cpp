// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/web/page/browser_encoding.h"

#include "cluster/common/base/byte_text.h"

#include <absl/strings/escaping.h>

#include <zlib.h>

namespace raftarium::page {

using nlohmann::ordered_json;

std::string gzipped(std::string_view bytes) {
    constexpr int kGzip = 16 + 15;  // zlib's window bits: a gzip header, 32 KiB
    constexpr int kMemoryLevel = 9;
    z_stream stream{};
    if (::deflateInit2(&stream, Z_BEST_COMPRESSION, Z_DEFLATED, kGzip, kMemoryLevel, Z_DEFAULT_STRATEGY) != Z_OK)
        return {};
    std::string out(::deflateBound(&stream, bytes.size()), '\0');
    stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(bytes.data()));
    stream.avail_in = static_cast<uInt>(bytes.size());
    stream.next_out = reinterpret_cast<Bytef*>(out.data());
    stream.avail_out = static_cast<uInt>(out.size());
    const bool whole = ::deflate(&stream, Z_FINISH) == Z_STREAM_END;
    out.resize(whole ? stream.total_out : 0);
    ::deflateEnd(&stream);
    return out;
}

std::string base64(std::string_view bytes) { return absl::Base64Escape({bytes.data(), bytes.size()}); }

ordered_json textJson(const base::LocalizedText& words) { return {{"en", words.en}, {"zh", words.in(base::kChinese)}}; }

ordered_json viewJson(const observe::ViewChoice& choice) {
    auto keys = ordered_json::array();
    for (const std::string& key : choice.keys) keys.push_back(base::byteText(key));
    auto targets = ordered_json::array();
    for (const observe::Target& target : choice.targets) {
        auto& fields =
            targets.emplace_back(ordered_json::array({observe::syntaxOf(target.kind).name, target.node, target.name}));
        for (const std::string& fact : encodeFacts(target.facts)) fields.push_back(fact);
    }
    return {{"view", choice.view},     {"node", choice.node}, {"layers", choice.layers},
            {"accent", choice.accent}, {"keys", keys},        {"pendingRequest", choice.pendingRequest},
            {"targets", targets}};
}

}  // namespace raftarium::page
