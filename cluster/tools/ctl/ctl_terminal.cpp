// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/tools/ctl/ctl_terminal.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/text_encoding.h"

#include <algorithm>

namespace raftarium::tools {
namespace {

bool isSafeForTerminal(std::string_view line) {
    if (line.ends_with('\r')) line.remove_suffix(1);
    const auto isC0Control = [](unsigned char byte) { return (byte < ' ' && byte != '\t') || byte == 0x7F; };
    const auto isC1Control = [](unsigned char lead, unsigned char byte) { return lead == 0xC2 && byte < 0xA0; };
    return base::isValidUtf8(line) && std::ranges::none_of(line, isC0Control) &&
           std::ranges::adjacent_find(line, isC1Control) == line.end();
}

}  // namespace

std::string escapeForTerminal(std::string_view output) {
    std::string escaped;
    while (true) {
        const std::size_t end = output.find('\n');
        const std::string_view line = output.substr(0, end);
        escaped += isSafeForTerminal(line) ? std::string(line) : base::byteText(line);
        if (end == std::string_view::npos) return escaped;
        escaped += '\n';
        output.remove_prefix(end + 1);
    }
}

}  // namespace raftarium::tools
