// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file provides stand-ins for QString and translation; see qt_geometry.h. Strings are stored as UTF-8.
#pragma once

#include <concepts>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

using qreal = double;
using qsizetype = std::ptrdiff_t;

class QLatin1Char {
public:
    constexpr explicit QLatin1Char(char value) : m_value(value) {}
    constexpr char toLatin1() const { return m_value; }

private:
    char m_value;
};

class QChar {
public:
    enum SpecialCharacter : char16_t { Nbsp = 0x00a0 };
    constexpr QChar(char32_t value) : m_value(value) {}
    constexpr QChar(SpecialCharacter value) : m_value(value) {}
    int digitValue() const { return m_value >= U'0' && m_value <= U'9' ? static_cast<int>(m_value - U'0') : -1; }
    constexpr char32_t code() const { return m_value; }

private:
    char32_t m_value;
};

class QString {
public:
    QString() = default;
    QString(QLatin1Char one) : m_text(1, one.toLatin1()) {}
    QString(QChar one);
    static QString fromStdString(std::string_view text) { return QString(std::string(text)); }
    static QString fromUtf8(std::string_view text) { return fromStdString(text); }
    static QString fromUtf8(const char* text, qsizetype bytes) {
        return fromStdString({text, static_cast<std::size_t>(bytes)});
    }
    static QString fromLatin1(const char* text) { return fromStdString(text); }
    static QString number(double value, char format, int decimals);
    template <std::integral T>
    static QString number(T value) {
        return QString(std::to_string(value));
    }
    static QString number(std::uint64_t value, int base);

    const std::string& toStdString() const { return m_text; }
    bool isEmpty() const { return m_text.empty(); }
    std::ptrdiff_t size() const { return static_cast<std::ptrdiff_t>(characters().size()); }
    std::ptrdiff_t length() const { return size(); }
    // These make `for (const QChar one : text)` work.
    auto begin() const { return Walk{*this, 0}; }
    auto end() const { return Walk{*this, static_cast<std::size_t>(size())}; }

    // Replaces the lowest placeholder from %1 to %9. Several arguments are replaced in one pass and are not scanned for
    // placeholders.
    QString arg(const QString& value) const { return filled({&value}); }
    template <typename... More>
    QString arg(const QString& first, const QString& second, const More&... more) const {
        return filled({&first, &second, &more...});
    }
    template <std::integral T>
    QString arg(T value) const {
        return arg(number(value));
    }
    template <std::integral T>
    QString arg(T value, int width, int base, QLatin1Char fill) const {
        return arg(padded(number(static_cast<std::uint64_t>(value), base), width, fill));
    }

    // Positions are UTF-8 byte offsets, so use them only with these functions.
    qsizetype lastIndexOf(std::string_view what) const { return placeOf(m_text.rfind(what)); }
    qsizetype indexOf(std::string_view what) const { return placeOf(m_text.find(what)); }
    QString left(qsizetype count) const { return QString(m_text.substr(0, static_cast<std::size_t>(count))); }
    QString mid(qsizetype from) const { return QString(m_text.substr(static_cast<std::size_t>(from))); }
    bool contains(std::string_view what) const { return m_text.find(what) != std::string::npos; }
    bool startsWith(std::string_view what) const { return m_text.starts_with(what); }

    QString& replace(QLatin1Char what, QChar with);
    void prepend(const QString& text) { m_text = text.m_text + m_text; }
    void append(const QString& text) { m_text += text.m_text; }
    QString& operator+=(const QString& text) {
        m_text += text.m_text;
        return *this;
    }
    friend QString operator+(const QString& a, const QString& b) { return QString(a.m_text + b.m_text); }
    friend bool operator==(const QString&, const QString&) = default;

private:
    struct Walk {
        const QString& text;
        std::size_t at;
        QChar operator*() const { return text.characters()[at]; }
        Walk& operator++() {
            ++at;
            return *this;
        }
        bool operator!=(const Walk& other) const { return at != other.at; }
    };
    static qsizetype placeOf(std::size_t found) {
        return found == std::string::npos ? -1 : static_cast<qsizetype>(found);
    }
    explicit QString(std::string text) : m_text(std::move(text)) {}
    std::vector<char32_t> characters() const;
    QString filled(const std::vector<const QString*>& values) const;
    static QString padded(const QString& text, int width, QLatin1Char fill);

    std::string m_text;
};
#define QStringLiteral(text) QString::fromUtf8(text)
using QLatin1String = std::string_view;

class QStringList : public std::vector<QString> {
public:
    using std::vector<QString>::vector;
    QString value(std::ptrdiff_t place) const {
        return place >= 0 && static_cast<std::size_t>(place) < size() ? (*this)[static_cast<std::size_t>(place)]
                                                                      : QString();
    }
    void append(const QString& text) { push_back(text); }
    bool isEmpty() const { return empty(); }
    QString join(const QString& between) const;
};

#define QT_TRANSLATE_NOOP(context, text) text

class QCoreApplication {
public:
    static QString translate(const char* context, const char* text, const char* note = nullptr, int number = -1);
};
