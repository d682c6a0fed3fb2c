// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/keys/value_excerpts.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/inspect/values/secrets.h"
#include "cluster/inspect/values/value_format.h"

#include <algorithm>

namespace raftarium::keys {
namespace {

bool isHiddenValue(const control::WriteStep& step, std::string_view value) {
    return inspect::isSecretValue(step.key, value) ||
           (!step.sourceKey.empty() && inspect::isSecretValue(step.sourceKey, value));
}

base::Text excerptFrom(const control::WriteStep& step, std::string_view value, std::size_t start, std::size_t maxBytes,
                       bool showsSecrets) {
    const std::string kind = base::byteTextBegin(inspect::identifyValue(value).kind, maxBytes);
    if (isHiddenValue(step, value) ? showsSecrets : kind.empty())
        return {{"", "\"{0}\""}, {(start > 0 ? "…" : "") + base::byteTextBegin(value.substr(start), maxBytes)}};
    return kind.empty() ? base::Text{RAFTARIUM_TEXT("Plan", "(hidden)"), {}} : base::Text{{"", "({0})"}, {kind}};
}

}  // namespace

bool hidesValues(const control::WriteStep& step) {
    const std::optional<std::string>&chosen = step.chosenState().value, &current = step.currentValue();
    return (chosen && isHiddenValue(step, *chosen)) || (current && isHiddenValue(step, *current));
}

ValueExcerpts valueExcerpts(const control::WriteStep& step, std::size_t maxBytes, bool showsSecrets) {
    const std::optional<std::string>&chosen = step.chosenState().value, &current = step.currentValue();
    const bool differs = current && current != chosen;
    std::size_t start = 0;
    if (differs && chosen) {
        const auto same = static_cast<std::size_t>(std::ranges::mismatch(*chosen, *current).in1 - chosen->begin());
        if (same > maxBytes / 2) start = same - maxBytes / 4;
        const auto continuesCharacter = [](char byte) { return (static_cast<unsigned char>(byte) & 0xC0) == 0x80; };
        while (start > 0 && start < same && continuesCharacter((*chosen)[start])) ++start;
    }
    ValueExcerpts excerpts;
    if (chosen) excerpts.chosen = excerptFrom(step, *chosen, start, maxBytes, showsSecrets);
    if (differs) excerpts.current = excerptFrom(step, *current, start, maxBytes, showsSecrets);
    return excerpts;
}

}  // namespace raftarium::keys
