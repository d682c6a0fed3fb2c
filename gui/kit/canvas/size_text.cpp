// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/canvas/size_text.h"

#include "cluster/common/base/binary_size.h"

#include <QCoreApplication>

namespace raftarium::gui {

QString sizeText(std::int64_t bytes, bool precise) {
    // lupdate overlooks a text of translate() whose number is an expression.
    const int few = static_cast<int>(bytes);
    if (bytes < 1024) return QCoreApplication::translate("Size", "%n bytes", nullptr, few);
    return QString::fromStdString(base::binarySize(static_cast<std::uint64_t>(bytes), precise));
}

QString countText(std::uint64_t count) {
    std::string digits = std::to_string(count);
    for (std::size_t end = digits.size(); end > 3; end -= 3) digits.insert(end - 3, ",");
    return QString::fromStdString(digits);
}

}  // namespace raftarium::gui
