// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These rows present the verdict and the evidence of a post-mortem report in the current language. Indexes are strings,
// because QML would round large ones.
#pragma once

#include "cluster/inspect/postmortem/report.h"
#include "gui/kit/canvas/size_text.h"

#include <QList>
#include <QObject>
#include <QStringList>
#include <QtQml/qqmlregistration.h>

#include <vector>

namespace raftarium::gui {

// `headline` and `findings` are escaped for Text.StyledText, with <b> around the parts to emphasize.
struct ReportVerdict {
    Q_GADGET
    QML_VALUE_TYPE(reportVerdict)
    Q_PROPERTY(QString headline MEMBER headline CONSTANT)
    Q_PROPERTY(QStringList findings MEMBER findings CONSTANT)
    Q_PROPERTY(QStringList leadingWarnings MEMBER leadingWarnings CONSTANT)
    Q_PROPERTY(QStringList trailingWarnings MEMBER trailingWarnings CONSTANT)
    Q_PROPERTY(QString divergence MEMBER divergence CONSTANT)
    Q_PROPERTY(bool recommends MEMBER recommends CONSTANT)
    Q_PROPERTY(bool diverges MEMBER diverges CONSTANT)

public:
    QString headline;
    QStringList findings;
    QStringList leadingWarnings, trailingWarnings;  // shown before and after the verdict
    QString divergence;
    bool recommends = false, diverges = false;
    friend bool operator==(const ReportVerdict&, const ReportVerdict&) = default;
};

struct ReportMemberRow {
    Q_GADGET
    QML_VALUE_TYPE(reportMemberRow)
    Q_PROPERTY(QString name MEMBER name CONSTANT)
    Q_PROPERTY(QString fullName MEMBER fullName CONSTANT)
    Q_PROPERTY(QString folder MEMBER folder CONSTANT)
    Q_PROPERTY(QString directory MEMBER directory CONSTANT)
    Q_PROPERTY(qreal lastTerm MEMBER lastTerm CONSTANT)
    Q_PROPERTY(QString lastIndex MEMBER lastIndex CONSTANT)
    Q_PROPERTY(QString commit MEMBER commit CONSTANT)
    Q_PROPERTY(QString consistentIndex MEMBER consistentIndex CONSTANT)
    Q_PROPERTY(QString revision MEMBER revision CONSTANT)
    Q_PROPERTY(QString verdict MEMBER verdict CONSTANT)
    Q_PROPERTY(QString remark MEMBER remark CONSTANT)
    Q_PROPERTY(bool hasWal MEMBER hasWal CONSTANT)
    Q_PROPERTY(bool starts MEMBER starts CONSTANT)
    Q_PROPERTY(bool fails MEMBER fails CONSTANT)
    Q_PROPERTY(bool recommended MEMBER recommended CONSTANT)
    Q_PROPERTY(bool lagging MEMBER lagging CONSTANT)

public:
    QString name, fullName, folder, directory;
    qreal lastTerm = 0;
    QString lastIndex, commit, consistentIndex, revision;  // a dash if unknown
    QString verdict, remark;
    bool hasWal = false, starts = false, fails = false;
    bool recommended = false, lagging = false;  // a lagging member lacks part of the newest log, or cannot be used
    friend bool operator==(const ReportMemberRow&, const ReportMemberRow&) = default;
};

struct ReportWriteRow {
    Q_GADGET
    QML_VALUE_TYPE(reportWriteRow)
    Q_PROPERTY(QString entry MEMBER entry CONSTANT)
    Q_PROPERTY(QString summary MEMBER summary CONSTANT)
    Q_PROPERTY(QString size MEMBER size CONSTANT)
    Q_PROPERTY(QString storedOn MEMBER storedOn CONSTANT)
    Q_PROPERTY(QString status MEMBER status CONSTANT)
    Q_PROPERTY(bool committed MEMBER committed CONSTANT)

public:
    QString entry, summary, size, storedOn, status;
    bool committed = false;
    friend bool operator==(const ReportWriteRow&, const ReportWriteRow&) = default;
};

struct LogEndMark {
    Q_GADGET
    QML_VALUE_TYPE(logEndMark)
    Q_PROPERTY(qreal position MEMBER position CONSTANT)
    Q_PROPERTY(QString entry MEMBER entry CONSTANT)
    Q_PROPERTY(QString text MEMBER text CONSTANT)

public:
    qreal position = 0;  // within the term, from 0 to 1
    QString entry, text;
    friend bool operator==(const LogEndMark&, const LogEndMark&) = default;
};

// One row describes a term, or a run of terms that left neither entries nor a leader.
struct ReportTermRow {
    Q_GADGET
    QML_VALUE_TYPE(reportTermRow)
    Q_PROPERTY(qreal term MEMBER term CONSTANT)
    Q_PROPERTY(qreal entryCount MEMBER entryCount CONSTANT)
    Q_PROPERTY(qreal widthMin MEMBER widthMin CONSTANT)
    Q_PROPERTY(QString title MEMBER title CONSTANT)
    Q_PROPERTY(QString leader MEMBER leader CONSTANT)
    Q_PROPERTY(QString entries MEMBER entries CONSTANT)
    Q_PROPERTY(QString votes MEMBER votes CONSTANT)
    Q_PROPERTY(QList<raftarium::gui::LogEndMark> logEnds MEMBER logEnds CONSTANT)

public:
    qreal term = 0, entryCount = 0;
    qreal widthMin = 0;  // of the bar, in multiples of the font size
    QString title, leader;
    QString entries, votes;
    QList<LogEndMark> logEnds;  // of the logs that end before the newest log
    friend bool operator==(const ReportTermRow&, const ReportTermRow&) = default;
};

ReportVerdict reportVerdict(const inspect::PostMortemReport& report);
std::vector<ReportMemberRow> reportMemberRows(const inspect::PostMortemReport& report);
std::vector<ReportWriteRow> reportWriteRows(const inspect::PostMortemReport& report);
std::vector<ReportTermRow> reportTermRows(const inspect::PostMortemReport& report);

// Shortens a long name, such as a host name, to the part that is most likely to differ from the other members' names.
QString shortMemberName(const inspect::PostMortemReport& report, const std::string& name);
// Returns "a’s log ends" for the members whose log ends at `index`, or an empty string if there are none.
QString logEndText(const inspect::PostMortemReport& report, std::uint64_t index);

}  // namespace raftarium::gui
