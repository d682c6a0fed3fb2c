// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/canvas/view_metrics.h"

#include "cluster/common/base/byte_text.h"

#include <algorithm>
#include <cmath>

namespace raftarium::gui {
namespace {

// Advance widths of Inter 3 and 4, as a share of the font size, rounded up within each class of characters.
qreal asciiAdvance(char character) {
    const auto isOneOf = [character](std::string_view all) { return all.find(character) != std::string_view::npos; };
    if (isOneOf(" iljI")) return 0.29;
    if (isOneOf(".,:;'!")) return 0.33;
    if (isOneOf("ft()[]/\\|")) return 0.39;
    if (character == 'r') return 0.41;
    if (isOneOf("W@%")) return 1.05;
    if (isOneOf("mwM")) return 0.93;
    if (isOneOf("ACDGHNOQUV")) return 0.77;
    if (character >= 'A' && character <= 'Z') return 0.72;
    if (isOneOf("bdgpq")) return 0.63;
    if (isOneOf("hnou")) return 0.605;
    if (character >= 'a' && character <= 'z') return 0.595;
    if (isOneOf("04&")) return 0.656;
    if (isOneOf("+<=>~")) return 0.667;
    return 0.65;
}

QString shortenedLabel(std::string_view bytes, const Lettering& look, qreal maxWidth,
                       std::string (*shorten)(std::string_view, std::size_t)) {
    constexpr std::size_t kMinBytes = 8;  // the limit of base::byteTextBegin
    auto limit = kMinBytes + static_cast<std::size_t>(std::max<qreal>(0, 3 * maxWidth / std::max(look.pixels, 1)));
    for (;;) {
        const std::string text = shorten(bytes, limit);
        QString label = QString::fromStdString(text);
        const qreal width = textWidth(label, look);
        if (width <= maxWidth || limit <= kMinBytes) return label;
        const auto fitting =
            static_cast<std::size_t>(static_cast<qreal>(text.size()) * std::max<qreal>(0, maxWidth) / width);
        limit = std::max(kMinBytes, std::min(limit - 1, fitting));
    }
}

}  // namespace

int minTextPixels(const ViewInput& input) {
    if (isNarrow(input)) return 14;
    // The lines pass through 18 px at 1200×440 and 22 px at 1840×720.
    const qreal byWidth = 10.5 + (input.size.width() + input.objectsWidth) / 160;
    const qreal byHeight = 18 + (input.size.height() + input.objectsHeight - 440) / 70;
    return std::max(13, static_cast<int>(std::floor(std::min(byWidth, byHeight))));
}

bool isNarrow(const QSizeF& size) { return size.width() < 560; }

bool isNarrow(const ViewInput& input) { return isNarrow(input.size); }

qreal textWidth(const QString& text, const Lettering& look) {
    constexpr qreal kFixedAdvance = 0.61;
    qreal width = 0;
    for (const char character : text.toStdString()) {
        const auto byte = static_cast<unsigned char>(character);
        if (byte < 0x80)
            width += look.fixed ? kFixedAdvance : asciiAdvance(character);
        else if (byte >= 0xe0)  // starts a Han character, an arrow or an ellipsis
            width += 1;
        else if (byte >= 0xc0)
            width += 0.65;
    }
    const qreal weight = !look.fixed && look.weight > QFont::Medium ? 1.05 : 1;
    return std::ceil(width * weight * look.pixels);
}

qreal textWidthInEm(const QString& text, bool fixed) {
    constexpr int kPixels = 100;
    return textWidth(text, {.color = {}, .pixels = kPixels, .weight = QFont::Bold, .fixed = fixed}) / kPixels;
}

QString elidedLabel(std::string text, const Lettering& look, qreal width) {
    QString label = QString::fromStdString(text);
    while (!text.empty()) {
        const qreal needed = textWidth(label, look);
        if (needed <= width) break;
        auto size = static_cast<std::size_t>(static_cast<qreal>(text.size()) * std::max<qreal>(0, width) / needed);
        size = std::min(size, text.size() - 1);
        while (size > 0 && (static_cast<unsigned char>(text[size]) & 0xc0U) == 0x80) --size;
        text.resize(size);
        label = QString::fromStdString(text + "…");
    }
    return label;
}

std::vector<QString> wrappedLines(const QString& text, const Lettering& look, qreal width) {
    std::string rest = text.toStdString();
    // A line can break after a space or before a Han character, but not before full-width punctuation.
    const auto mayBreakBefore = [&rest](std::size_t at) {
        const auto byte = static_cast<unsigned char>(rest[at]);
        return rest[at - 1] == ' ' || (byte >= 0xe4 && byte <= 0xe9);
    };
    const auto firstBytes = [&rest](std::size_t size) {
        return QString::fromStdString(rest.substr(0, rest[size - 1] == ' ' ? size - 1 : size));
    };
    std::vector<QString> lines;
    while (!rest.empty()) {
        std::size_t end = rest.size();
        for (std::size_t at = end - 1; at > 0; --at) {
            if (!mayBreakBefore(at)) continue;
            if (textWidth(firstBytes(end), look) <= width) break;
            end = at;
        }
        lines.push_back(firstBytes(end));
        rest.erase(0, end);
    }
    return lines;
}

QString keyLabel(std::string_view key, const Lettering& look, qreal maxWidth) {
    return shortenedLabel(key, look, maxWidth, base::byteTextEnds);
}

QString valueLabel(std::string_view value, const Lettering& look, qreal maxWidth) {
    return shortenedLabel(value, look, maxWidth, base::byteTextBegin);
}

qreal animationProgress(const ViewInput& input, observe::TimeNs atNs, int durationMs, int delayMs) {
    if (!input.playing || input.reducedMotion || input.speed <= 0) return 1;
    const qreal elapsedMs = static_cast<qreal>(input.now - atNs) / 1e6 / input.speed;
    return std::clamp((elapsedMs - delayMs) / std::max(durationMs, 1), 0.0, 1.0);
}

qreal runAnimation(const ViewInput& input, ViewOutput& output, observe::TimeNs atNs, int durationMs, int delayMs) {
    const qreal progress = atNs == 0 ? 1 : animationProgress(input, atNs, durationMs, delayMs);
    if (progress < 1) output.moving = true;
    return progress;
}

QRectF mix(const QRectF& from, const QRectF& to, qreal progress) {
    return {mix(from.left(), to.left(), progress), mix(from.top(), to.top(), progress),
            mix(from.width(), to.width(), progress), mix(from.height(), to.height(), progress)};
}

}  // namespace raftarium::gui
