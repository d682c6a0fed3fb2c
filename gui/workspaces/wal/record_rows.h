// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These structs are the rows and values that the WAL models give to the compact panel.
#pragma once

#include <QList>
#include <QObject>
#include <QString>
#include <QtQml/qqmlregistration.h>

#include <cstdint>

namespace raftarium::gui {

struct WalSegmentRow {
    Q_GADGET
    QML_VALUE_TYPE(walSegmentRow)
    Q_PROPERTY(QString name MEMBER name CONSTANT)  // empty if there is no such segment
    Q_PROPERTY(double sequence MEMBER sequence CONSTANT)
    Q_PROPERTY(double firstIndex MEMBER firstIndex CONSTANT)
    Q_PROPERTY(double used MEMBER used CONSTANT)  // bytes
    Q_PROPERTY(double size MEMBER size CONSTANT)
    Q_PROPERTY(bool reserved MEMBER reserved CONSTANT)  // the file is preallocated for the next segment

public:
    QString name;
    double sequence = 0, firstIndex = 0, used = 0, size = 0;
    bool reserved = false;
    friend bool operator==(const WalSegmentRow&, const WalSegmentRow&) = default;
};

struct WalProblemRow {
    Q_GADGET
    QML_VALUE_TYPE(walProblemRow)
    Q_PROPERTY(QString text MEMBER text CONSTANT)
    Q_PROPERTY(double record MEMBER record CONSTANT)  // -1 if no readable record is there
    Q_PROPERTY(bool torn MEMBER torn CONSTANT)        // an interrupted write, which the next start truncates

public:
    QString text;
    double record = -1;
    bool torn = false;
    friend bool operator==(const WalProblemRow&, const WalProblemRow&) = default;
};

// A WalByteLabel holds the hex digits of some bytes, or their meaning.
struct WalByteLabel {
    Q_GADGET
    QML_VALUE_TYPE(walByteLabel)
    Q_PROPERTY(QString text MEMBER text CONSTANT)
    Q_PROPERTY(int begin MEMBER begin CONSTANT)  // the first byte, counted from the start of the record
    Q_PROPERTY(int part MEMBER part CONSTANT)    // length, type, CRC, data or padding, from 0

public:
    QString text;
    int begin = 0, part = 0;
    friend bool operator==(const WalByteLabel&, const WalByteLabel&) = default;
};

struct WalByteRow {
    Q_GADGET
    QML_VALUE_TYPE(walByteRow)
    Q_PROPERTY(QString offset MEMBER offset CONSTANT)                          // in the segment, in hex
    Q_PROPERTY(QList<raftarium::gui::WalByteLabel> runs MEMBER runs CONSTANT)  // one for each color
    Q_PROPERTY(QList<raftarium::gui::WalByteLabel> meanings MEMBER meanings CONSTANT)

public:
    QString offset;
    QList<WalByteLabel> runs, meanings;
    friend bool operator==(const WalByteRow&, const WalByteRow&) = default;
};

inline QString walOffsetText(std::uint64_t offset) { return QStringLiteral("%1").arg(offset, 4, 16, QLatin1Char('0')); }
inline QString walOffsetWithPrefix(std::uint64_t offset) { return QStringLiteral("0x") + walOffsetText(offset); }

}  // namespace raftarium::gui
