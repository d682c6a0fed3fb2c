// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/binary_size.h"

#include <array>
#include <cmath>

namespace raftarium::base {

std::string binarySize(std::uint64_t bytes, bool precise) {
    if (bytes < 1024) return std::to_string(bytes) + " B";
    constexpr std::array<const char*, 3> kSizeUnits{" KiB", " MiB", " GiB"};
    double number = static_cast<double>(bytes) / 1024;
    std::size_t unit = 0;
    // Switch units before the number needs four digits.
    while (number >= 999.5 && unit + 1 < kSizeUnits.size()) {
        number /= 1024;
        ++unit;
    }
    int scale = number < 9.95 ? 10 : 1;
    if (precise && unit > 0 && number < 100) scale = 100;
    // The digits come from an integer, because printf's decimal point depends on the locale.
    const long long scaled = std::llround(number * scale);
    std::string text = std::to_string(scaled / scale);
    if (scale > 1) text.append(".").append(std::to_string(scale + scaled % scale), 1);
    return text + kSizeUnits[unit];
}

}  // namespace raftarium::base
