// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/text/typed_bytes.h"

#include "gui/session/models/text/say.h"

#include <QRegularExpression>

#include <algorithm>

namespace raftarium::gui {

namespace {

constexpr QChar kByteOrderMark(0xFEFF);

base::Result<std::string> unreadable(base::TextTemplate why) {
    return base::sayError(base::Errc::invalidArgument, {why, {}});
}

// One pass without a regular expression, because the hex of a large value has a million separators.
base::Result<std::string> readHex(const QString& typed) {
    QByteArray digits;
    digits.reserve(typed.size());
    for (qsizetype i = 0; i < typed.size(); ++i) {
        const QChar c = typed[i], next = i + 1 < typed.size() ? typed[i + 1] : QChar();
        if ((c == u'0' && (next == u'x' || next == u'X')) || (c == u'\\' && next == u'x'))
            ++i;
        else if (!c.isSpace() && c != u',' && c != u':' && c != u';')
            digits.append(c.toLatin1());  // other letters become NUL
    }
    const bool all = std::all_of(digits.begin(), digits.end(), [](char c) {
        return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F');
    });
    if (!all || digits.size() % 2 != 0)
        return unreadable(RAFTARIUM_TEXT("Bytes", "Invalid hex: use two digits per byte, such as 0a ff."));
    return QByteArray::fromHex(digits).toStdString();
}

base::Result<std::string> readBase64(QString typed) {
    static const QRegularExpression kBlanks(QStringLiteral("\\s+"));
    typed.remove(kBlanks);
    QByteArray letters = typed.toLatin1();
    while (letters.endsWith('=')) letters.chop(1);
    letters.replace('-', '+').replace('_', '/');
    const auto read = QByteArray::fromBase64Encoding(letters, QByteArray::AbortOnBase64DecodingErrors);
    if (!read || letters.size() % 4 == 1) return unreadable(RAFTARIUM_TEXT("Bytes", "Invalid base64."));
    return (*read).toStdString();
}

}  // namespace

base::Result<std::string> TypedBytes::read(const QString& typed, int form) {
    if (form == Hex) return readHex(typed);
    if (form == Base64) return readBase64(typed);
    return typed.toStdString();
}

QByteArray TypedBytes::bytes(const QString& typed, int form) const {
    const auto read = TypedBytes::read(typed, form);
    return read ? QByteArray::fromStdString(*read) : QByteArray();
}

QString TypedBytes::problem(const QString& typed, int form) const {
    const auto read = TypedBytes::read(typed, form);
    return read ? QString() : say(read.error());
}

QString TypedBytes::write(const QByteArray& bytes, int form) {
    if (form == Base64) return QString::fromLatin1(bytes.toBase64());
    if (form == Hex) return QString::fromLatin1(bytes.toHex(' '));
    const QString text = QString::fromUtf8(bytes);  // may leave a byte order mark out
    const bool isLost = bytes.startsWith("\xEF\xBB\xBF") && !text.startsWith(kByteOrderMark);
    return isLost ? kByteOrderMark + text : text;
}

int TypedBytes::formOf(const QByteArray& bytes) {
    const bool controls = std::any_of(bytes.begin(), bytes.end(), [](unsigned char c) { return c < ' ' || c == 0x7F; });
    return !controls && write(bytes, Text).toUtf8() == bytes ? Text : Hex;
}

QString TypedBytes::inForm(const QString& typed, int now, int next, bool written) const {
    if (written && next != Text && read(typed, next)) return typed;
    const auto same = read(typed, now);
    if (!same) return typed;
    const QByteArray bytes = QByteArray::fromStdString(*same);
    return next != Text || write(bytes, Text).toUtf8() == bytes ? write(bytes, next) : typed;
}

}  // namespace raftarium::gui
