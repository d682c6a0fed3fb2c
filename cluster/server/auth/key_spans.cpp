// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/auth/key_spans.h"

#include <algorithm>
#include <string_view>
#include <utility>

namespace raftarium::auth {
namespace {

constexpr std::string_view kToTheEnd("\0", 1);

bool endsBefore(std::string_view end, std::string_view other) {
    if (end.empty()) return false;
    return other.empty() || end < other;
}

}  // namespace

bool isRange(std::string_view key, std::string_view end) { return end.empty() || end == kToTheEnd || key < end; }

void KeySpans::add(std::string key, const std::string& end) {
    if (key.empty() || !isRange(key, end)) return;  // etcd sorts an empty key after all others
    Span span;
    if (end.empty())
        span.end = key + '\0';  // the next key there can be
    else if (end != kToTheEnd)
        span.end = end;
    span.begin = std::move(key);
    m_spans.push_back(std::move(span));
}

void KeySpans::join() {
    std::sort(m_spans.begin(), m_spans.end(), [](const Span& a, const Span& b) { return a.begin < b.begin; });
    std::vector<Span> joined;
    for (Span& span : m_spans) {
        if (joined.empty() || endsBefore(joined.back().end, span.begin))
            joined.push_back(std::move(span));
        else if (endsBefore(joined.back().end, span.end))
            joined.back().end = std::move(span.end);
    }
    m_spans = std::move(joined);
}

bool KeySpans::cover(const mvcc::KeyRange& range) const {
    auto span = std::upper_bound(m_spans.begin(), m_spans.end(), range.key,
                                 [](std::string_view key, const Span& each) { return key < each.begin; });
    if (span == m_spans.begin()) return false;
    --span;
    if (range.end.empty()) return span->end.empty() || range.key < span->end;
    if (range.end == kToTheEnd) return span->end.empty();
    return range.key < range.end && !endsBefore(span->end, range.end);
}

}  // namespace raftarium::auth
