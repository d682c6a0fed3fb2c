// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file provides stand-ins for the Qt value types that the drawing code uses, so that it compiles unchanged for the
// browser. They behave like Qt's types, and tests compare the drawings from both.
#pragma once

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <vector>

using qreal = double;
using qint64 = std::int64_t;
using quint64 = std::uint64_t;

inline qreal qDegreesToRadians(qreal degrees) { return degrees * (M_PI / 180); }
inline qreal qRadiansToDegrees(qreal radians) { return radians * (180 / M_PI); }
inline int qRound(qreal value) { return static_cast<int>(value >= 0 ? value + 0.5 : value - 0.5); }
inline bool qFuzzyIsNull(qreal value) { return std::abs(value) <= 1e-12; }
inline bool qFuzzyCompare(qreal a, qreal b) { return std::abs(a - b) * 1e12 <= std::min(std::abs(a), std::abs(b)); }

class QPointF {
public:
    constexpr QPointF() = default;
    constexpr QPointF(qreal x, qreal y) : m_x(x), m_y(y) {}
    constexpr qreal x() const { return m_x; }
    constexpr qreal y() const { return m_y; }
    qreal& rx() { return m_x; }
    qreal& ry() { return m_y; }
    void setX(qreal x) { m_x = x; }
    void setY(qreal y) { m_y = y; }
    bool isNull() const { return m_x == 0 && m_y == 0; }
    QPointF& operator+=(QPointF other) { return *this = {m_x + other.m_x, m_y + other.m_y}; }
    QPointF& operator-=(QPointF other) { return *this = {m_x - other.m_x, m_y - other.m_y}; }
    QPointF& operator*=(qreal times) { return *this = {m_x * times, m_y * times}; }
    QPointF& operator/=(qreal by) { return *this = {m_x / by, m_y / by}; }
    friend constexpr QPointF operator+(QPointF a, QPointF b) { return {a.m_x + b.m_x, a.m_y + b.m_y}; }
    friend constexpr QPointF operator-(QPointF a, QPointF b) { return {a.m_x - b.m_x, a.m_y - b.m_y}; }
    friend constexpr QPointF operator-(QPointF a) { return {-a.m_x, -a.m_y}; }
    friend constexpr QPointF operator*(QPointF a, qreal times) { return {a.m_x * times, a.m_y * times}; }
    friend constexpr QPointF operator*(qreal times, QPointF a) { return a * times; }
    friend constexpr QPointF operator/(QPointF a, qreal by) { return {a.m_x / by, a.m_y / by}; }
    friend bool operator==(QPointF a, QPointF b) {
        const auto same = [](qreal one, qreal two) {
            return one == 0 || two == 0 ? qFuzzyIsNull(one - two) : qFuzzyCompare(one, two);
        };
        return same(a.m_x, b.m_x) && same(a.m_y, b.m_y);
    }
    static constexpr qreal dotProduct(QPointF a, QPointF b) { return a.m_x * b.m_x + a.m_y * b.m_y; }

private:
    qreal m_x = 0, m_y = 0;
};

class QSizeF {
public:
    constexpr QSizeF() = default;
    constexpr QSizeF(qreal width, qreal height) : m_width(width), m_height(height) {}
    constexpr qreal width() const { return m_width; }
    constexpr qreal height() const { return m_height; }
    void setWidth(qreal width) { m_width = width; }
    void setHeight(qreal height) { m_height = height; }
    bool isEmpty() const { return m_width <= 0 || m_height <= 0; }
    QSizeF& operator*=(qreal times) { return *this = {m_width * times, m_height * times}; }
    QSizeF& operator/=(qreal by) { return *this = {m_width / by, m_height / by}; }
    friend constexpr QSizeF operator*(qreal times, QSizeF a) { return {a.m_width * times, a.m_height * times}; }
    friend constexpr QSizeF operator*(QSizeF a, qreal times) { return times * a; }
    friend constexpr QSizeF operator/(QSizeF a, qreal by) { return {a.m_width / by, a.m_height / by}; }
    friend constexpr QSizeF operator+(QSizeF a, QSizeF b) { return {a.m_width + b.m_width, a.m_height + b.m_height}; }
    friend constexpr QSizeF operator-(QSizeF a, QSizeF b) { return {a.m_width - b.m_width, a.m_height - b.m_height}; }
    friend constexpr bool operator==(QSizeF a, QSizeF b) = default;

private:
    qreal m_width = -1, m_height = -1;
};

class QRectF {
public:
    constexpr QRectF() = default;
    constexpr QRectF(qreal x, qreal y, qreal width, qreal height) : m_x(x), m_y(y), m_width(width), m_height(height) {}
    constexpr QRectF(QPointF corner, QSizeF size) : QRectF(corner.x(), corner.y(), size.width(), size.height()) {}
    constexpr QRectF(QPointF topLeft, QPointF bottomRight)
        : QRectF(topLeft.x(), topLeft.y(), bottomRight.x() - topLeft.x(), bottomRight.y() - topLeft.y()) {}
    constexpr qreal x() const { return m_x; }
    constexpr qreal y() const { return m_y; }
    constexpr qreal width() const { return m_width; }
    constexpr qreal height() const { return m_height; }
    constexpr qreal left() const { return m_x; }
    constexpr qreal top() const { return m_y; }
    constexpr qreal right() const { return m_x + m_width; }
    constexpr qreal bottom() const { return m_y + m_height; }
    constexpr QPointF topLeft() const { return {left(), top()}; }
    constexpr QPointF topRight() const { return {right(), top()}; }
    constexpr QPointF bottomLeft() const { return {left(), bottom()}; }
    constexpr QPointF bottomRight() const { return {right(), bottom()}; }
    constexpr QPointF center() const { return {m_x + m_width / 2, m_y + m_height / 2}; }
    constexpr QSizeF size() const { return {m_width, m_height}; }
    constexpr bool isNull() const { return m_width == 0 && m_height == 0; }
    constexpr bool isEmpty() const { return m_width <= 0 || m_height <= 0; }
    void setLeft(qreal x) { *this = {{x, m_y}, bottomRight()}; }
    void setTop(qreal y) { *this = {{m_x, y}, bottomRight()}; }
    void setRight(qreal x) { m_width = x - m_x; }
    void setBottom(qreal y) { m_height = y - m_y; }
    void setWidth(qreal width) { m_width = width; }
    void setHeight(qreal height) { m_height = height; }
    void translate(QPointF by) { *this = translated(by); }
    void translate(qreal x, qreal y) { translate(QPointF(x, y)); }
    void moveTopLeft(QPointF to) { *this = {to, size()}; }
    void moveCenter(QPointF to) { *this = {to.x() - m_width / 2, to.y() - m_height / 2, m_width, m_height}; }
    void moveLeft(qreal x) { m_x = x; }
    void moveTop(qreal y) { m_y = y; }
    constexpr QRectF translated(QPointF by) const { return {topLeft() + by, size()}; }
    constexpr QRectF translated(qreal x, qreal y) const { return translated(QPointF(x, y)); }
    constexpr QRectF adjusted(qreal left, qreal top, qreal right, qreal bottom) const {
        return {m_x + left, m_y + top, m_width + right - left, m_height + bottom - top};
    }
    bool contains(QPointF at) const {
        return at.x() >= left() && at.x() <= right() && at.y() >= top() && at.y() <= bottom() && !isNull();
    }
    bool contains(const QRectF& other) const {
        return !isNull() && !other.isNull() && other.left() >= left() && other.right() <= right() &&
               other.top() >= top() && other.bottom() <= bottom();
    }
    bool intersects(const QRectF& other) const {
        return m_width != 0 && m_height != 0 && other.m_width != 0 && other.m_height != 0 && left() < other.right() &&
               other.left() < right() && top() < other.bottom() && other.top() < bottom();
    }
    QRectF united(const QRectF& other) const {
        if (isNull()) return other;
        if (other.isNull()) return *this;
        return {{std::min(left(), other.left()), std::min(top(), other.top())},
                QPointF{std::max(right(), other.right()), std::max(bottom(), other.bottom())}};
    }
    friend QRectF operator|(const QRectF& a, const QRectF& b) { return a.united(b); }
    friend constexpr bool operator==(const QRectF& a, const QRectF& b) = default;

private:
    qreal m_x = 0, m_y = 0, m_width = 0, m_height = 0;
};

class QPolygonF : public std::vector<QPointF> {
public:
    using std::vector<QPointF>::vector;
    void append(QPointF point) { push_back(point); }
    QPolygonF& operator<<(QPointF point) {
        push_back(point);
        return *this;
    }
    // Uses the odd-even rule.
    bool containsPoint(QPointF at, int) const {
        bool inside = false;
        for (std::size_t i = 0, before = size() - 1; i < size(); before = i++) {
            const QPointF a = (*this)[i], b = (*this)[before];
            if ((a.y() > at.y()) != (b.y() > at.y()) &&
                at.x() < (b.x() - a.x()) * (at.y() - a.y()) / (b.y() - a.y()) + a.x())
                inside = !inside;
        }
        return inside;
    }
};
