// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/lessons/answer_sheet.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QSaveFile>
#include <QStandardPaths>

#include <algorithm>

namespace raftarium::gui {
namespace {

struct AnswerSheet {
    Q_DECLARE_TR_FUNCTIONS(AnswerSheet)
};

QString choiceLine(const lesson::Answer& mark, std::size_t choice, std::string_view language) {
    const base::LocalizedText& words = mark.choices[choice];
    QStringList notes;
    if (mark.chosen == choice) notes.append(AnswerSheet::tr("predicted"));
    if (mark.actual == choice) notes.append(AnswerSheet::tr("correct"));
    if (choice < mark.before.size()) notes.append(AnswerSheet::tr("1st vote: %1").arg(mark.before[choice]));
    if (choice < mark.after.size()) notes.append(AnswerSheet::tr("2nd vote: %1").arg(mark.after[choice]));
    const QString text = QString::fromStdString(words.in(language));
    const QString line = QStringLiteral("   %1  %2").arg(letterOf(choice), text);
    return notes.isEmpty() ? line : QStringLiteral("%1  [%2]").arg(line, notes.join(QStringLiteral("; ")));
}

QString verdictOf(const lesson::Answer& mark) {
    if (mark.right()) return QStringLiteral("✓");
    if (!mark.chosen && hasVotes(mark)) return AnswerSheet::tr("(tied vote)");
    return mark.chosen ? QStringLiteral("✗") : AnswerSheet::tr("(not answered)");
}

}  // namespace

bool hasVotes(const lesson::Answer& mark) {
    return std::ranges::any_of(mark.before, std::identity()) || std::ranges::any_of(mark.after, std::identity());
}

QString letterOf(const std::optional<std::size_t>& choice) {
    return choice ? QString(QChar(static_cast<char16_t>(u'A' + *choice))) : QString();
}

QString answerSheetText(const lesson::Run& run, std::string_view language, const QString& student,
                        const QDateTime& when) {
    const auto said = [language](const base::LocalizedText& words) {
        return QString::fromStdString(words.in(language));
    };
    const std::vector<lesson::Answer>& marks = run.answers();
    const auto right =
        std::count_if(marks.begin(), marks.end(), [](const lesson::Answer& mark) { return mark.right(); });
    const auto skipped = std::count_if(marks.begin(), marks.end(),
                                       [](const lesson::Answer& mark) { return !mark.chosen && !hasVotes(mark); });
    QStringList lines{said(run.lesson().title)};
    if (!student.isEmpty()) lines.append(AnswerSheet::tr("Name: %1").arg(student));
    lines.append(when.toString(QStringLiteral("yyyy-MM-dd HH:mm")));
    lines.append(AnswerSheet::tr("%1 of %2 correct").arg(right).arg(marks.size()));
    if (skipped > 0) lines.append(AnswerSheet::tr("Not answered: %1").arg(skipped));
    int number = 0;
    for (const lesson::Answer& mark : marks) {
        lines.append(QString());
        lines.append(QStringLiteral("%1. %2 %3").arg(++number).arg(verdictOf(mark), said(mark.question)));
        for (std::size_t i = 0; i < mark.choices.size(); ++i) lines.append(choiceLine(mark, i, language));
    }
    return lines.join(u'\n') + u'\n';
}

base::Result<QString> saveAnswerSheet(const QString& text, const std::string& lesson, const QDateTime& when) {
    const QString folder = QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation);
    const QString stem =
        QStringLiteral("%1/raftarium-%2-%3")
            .arg(folder, QString::fromStdString(lesson), when.toString(QStringLiteral("yyyy-MM-dd-HHmm")));
    QString path = stem + QStringLiteral(".txt");
    for (int number = 2; QFileInfo::exists(path); ++number) path = QStringLiteral("%1-%2.txt").arg(stem).arg(number);
    QDir().mkpath(folder);
    QSaveFile out(path);
    const QByteArray bytes = text.toUtf8();
    if (out.open(QIODevice::WriteOnly) && out.write(bytes) == bytes.size() && out.commit()) return path;
    return base::sayError(base::Errc::ioError, {RAFTARIUM_TEXT("AnswerSheet", "cannot write {0}: {1}"),
                                                {path.toStdString(), out.errorString().toStdString()}});
}

}  // namespace raftarium::gui
