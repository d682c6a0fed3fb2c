// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/rewind/custom_title.h"

#include "cluster/common/base/text_encoding.h"
#include "cluster/common/os/atomic_write.h"
#include "cluster/control/rewind/run_paths.h"
#include "cluster/control/supervisor/node_command.h"

#include <absl/strings/ascii.h>

#include <algorithm>

namespace raftarium::control {

namespace custom_title {
namespace {

constexpr std::size_t kMaxCharacters = 80, kMaxBytes = 4 * kMaxCharacters;

std::u32string codePointsOf(std::string_view validUtf8) {
    std::u32string points;
    for (const char each : validUtf8) {
        const char32_t byte = static_cast<unsigned char>(each);
        if ((byte & 0xC0U) == 0x80U)
            points.back() = points.back() << 6U | (byte & 0x3FU);
        else
            points.push_back(byte & (byte < 0x80U ? 0x7FU : byte < 0xE0U ? 0x1FU : byte < 0xF0U ? 0x0FU : 0x07U));
    }
    return points;
}

// These characters control a terminal, break the line, or change the direction of the text after them.
bool isControl(char32_t point) {
    return point < 0x20 || (point >= 0x7F && point <= 0x9F) || (point >= 0x2028 && point <= 0x202E) ||
           (point >= 0x2066 && point <= 0x2069);
}

bool isValid(std::string_view title) {
    if (title.size() > kMaxBytes || !base::isValidUtf8(title)) return false;
    const std::u32string points = codePointsOf(title);
    return points.size() <= kMaxCharacters && std::ranges::none_of(points, isControl);
}

}  // namespace
}  // namespace custom_title

std::string readCustomTitle(const std::string& runDirectory) {
    std::string title = readTail(customTitleFileOf(runDirectory), custom_title::kMaxBytes + 1);
    absl::StripAsciiWhitespace(&title);
    return custom_title::isValid(title) ? title : std::string();
}

base::Status writeCustomTitle(const std::string& runDirectory, const std::string& title) {
    std::string stripped = title;
    absl::StripAsciiWhitespace(&stripped);
    if (stripped.empty()) return removeTree(customTitleFileOf(runDirectory));
    if (!custom_title::isValid(stripped))
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT("Control", "a branch's title must be one line of text with at most {0} characters"),
             {custom_title::kMaxCharacters}});
    return os::writeTextAtomically(customTitleFileOf(runDirectory), stripped, {.durable = true});
}

}  // namespace raftarium::control
