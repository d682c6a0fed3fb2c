// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file provides stand-ins for QColor and QFont; see qt_geometry.h.
#pragma once

#include <algorithm>
#include <cmath>
#include <cstdint>

namespace Qt {
enum AlignmentFlag { AlignLeft = 1, AlignRight = 2, AlignHCenter = 4 };
enum GlobalColor { transparent, white, black };
enum FillRule { OddEvenFill, WindingFill };
}  // namespace Qt

// Alpha has 16 bits, as in Qt.
class QColor {
public:
    constexpr QColor() = default;
    constexpr QColor(Qt::GlobalColor color)
        : m_red(color == Qt::white ? 255 : 0),
          m_green(m_red),
          m_blue(m_red),
          m_alpha(color == Qt::transparent ? 0 : 0xffff) {}
    static QColor fromRgbF(float red, float green, float blue) { return {wholeOf(red), wholeOf(green), wholeOf(blue)}; }
    constexpr QColor(int red, int green, int blue, int alpha = 255)
        : m_red(byteOf(red)),
          m_green(byteOf(green)),
          m_blue(byteOf(blue)),
          m_alpha(static_cast<std::uint16_t>(alpha * 0x101)) {}
    constexpr int red() const { return m_red; }
    constexpr int green() const { return m_green; }
    constexpr int blue() const { return m_blue; }
    constexpr int alpha() const { return m_alpha >> 8; }
    float redF() const { return static_cast<float>(m_red) / 255.0F; }
    float greenF() const { return static_cast<float>(m_green) / 255.0F; }
    float blueF() const { return static_cast<float>(m_blue) / 255.0F; }
    float alphaF() const { return static_cast<float>(m_alpha) / 65535.0F; }
    void setAlphaF(float alpha) { m_alpha = static_cast<std::uint16_t>(std::lround(alpha * 65535.0F)); }
    float lightnessF() const {
        return static_cast<float>(std::max({m_red, m_green, m_blue}) + std::min({m_red, m_green, m_blue})) / 510.0F;
    }
    int lightness() const { return (std::max({m_red, m_green, m_blue}) + std::min({m_red, m_green, m_blue})) / 2; }
    // Divides the HSV value by `hundredths` / 100.
    QColor darker(int hundredths) const {
        const auto less = [hundredths](int part) { return (part * 100 + hundredths / 2) / hundredths; };
        QColor out(less(m_red), less(m_green), less(m_blue));
        out.m_alpha = m_alpha;
        return out;
    }
    friend constexpr bool operator==(const QColor&, const QColor&) = default;

private:
    static constexpr std::uint8_t byteOf(int value) { return static_cast<std::uint8_t>(value); }
    static int wholeOf(float share) { return static_cast<int>(std::lround(share * 255.0F)); }
    std::uint8_t m_red = 0, m_green = 0, m_blue = 0;
    std::uint16_t m_alpha = 0xffff;
};

class QFont {
public:
    enum Weight { Normal = 400, Medium = 500, DemiBold = 600, Bold = 700 };
};
