// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/canvas/size_text.h"

#include <QCoreApplication>

namespace raftarium::gui {

QString sizeText(std::int64_t bytes, bool precise) {
    // lupdate overlooks a text of translate() whose number is an expression.
    const int few = static_cast<int>(bytes);
    if (bytes < 1024) return QCoreApplication::translate("Size", "%n bytes", nullptr, few);
    constexpr const char* kUnits[] = {QT_TRANSLATE_NOOP("Size", "%1 KiB"), QT_TRANSLATE_NOOP("Size", "%1 MiB"),
                                      QT_TRANSLATE_NOOP("Size", "%1 GiB")};
    double number = static_cast<double>(bytes) / 1024;
    std::size_t unit = 0;
    // Switch units before the number needs four digits.
    while (number >= 999.5 && unit + 1 < std::size(kUnits)) {
        number /= 1024;
        ++unit;
    }
    return QCoreApplication::translate("Size", kUnits[unit])
        .arg(QString::number(number, 'f',
                             precise && unit > 0 && number < 100 ? 2
                             : number < 9.95                     ? 1
                                                                 : 0));
}

QString countText(std::uint64_t count) {
    std::string digits = std::to_string(count);
    for (std::size_t end = digits.size(); end > 3; end -= 3) digits.insert(end - 3, ",");
    return QString::fromStdString(digits);
}

}  // namespace raftarium::gui
