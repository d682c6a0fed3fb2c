// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/lessons/answer_sheet.h"

#include "cluster/teaching/lesson/pick.h"
#include "gui/session/models/text/typed_path.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QSaveFile>

#include <algorithm>

namespace raftarium::gui {
namespace {

struct AnswerSheet {
    Q_DECLARE_TR_FUNCTIONS(AnswerSheet)
};

QString choiceLine(const lesson::Answer& mark, std::size_t choice, const QString& text) {
    QStringList notes;
    if (mark.chosen == choice) notes.append(AnswerSheet::tr("predicted"));
    if (mark.actual == choice) notes.append(AnswerSheet::tr("correct"));
    if (choice < mark.before.size()) notes.append(AnswerSheet::tr("1st vote: %1").arg(mark.before[choice]));
    if (choice < mark.after.size()) notes.append(AnswerSheet::tr("2nd vote: %1").arg(mark.after[choice]));
    const QString line = QStringLiteral("   %1  %2").arg(letterOf(choice), text);
    return notes.isEmpty() ? line : QStringLiteral("%1  [%2]").arg(line, notes.join(QStringLiteral("; ")));
}

QString verdictOf(const lesson::Answer& mark) {
    if (!mark.actual) return AnswerSheet::tr("(not revealed)");
    if (mark.right()) return QStringLiteral("✓");
    if (!mark.chosen && hasVotes(mark)) return AnswerSheet::tr("(tied vote)");
    return mark.chosen ? QStringLiteral("✗") : AnswerSheet::tr("(not answered)");
}

}  // namespace

bool hasVotes(const lesson::Answer& mark) {
    return std::ranges::any_of(mark.before, std::identity()) || std::ranges::any_of(mark.after, std::identity());
}

base::LocalizedText chosenText(const lesson::Step& step, const lesson::Answer& mark) {
    if (!mark.other.empty()) return lesson::pickedText(step.pick, mark.other);
    return mark.chosen ? mark.choices[*mark.chosen] : base::LocalizedText();
}

QString letterOf(const std::optional<std::size_t>& choice) {
    return choice ? QString(QChar(static_cast<char16_t>(u'A' + *choice))) : QString();
}

QString scoreText(std::span<const lesson::Answer> answers) {
    int correct = 0, answered = 0, unanswered = 0;
    for (const lesson::Answer& answer : answers) {
        if (!answer.actual) continue;  // not revealed yet
        ++(answer.chosen ? answered : unanswered);
        correct += answer.right() ? 1 : 0;
    }
    if (answered == 0) return {};
    const QString score = AnswerSheet::tr("%1 of %2 correct").arg(correct).arg(answered);
    return unanswered == 0 ? score : AnswerSheet::tr("%1 · %2 not answered").arg(score).arg(unanswered);
}

QString answerSheetText(const lesson::Run& run, std::string_view language, const QString& student,
                        const QDateTime& when) {
    const auto said = [language](const base::LocalizedText& words) {
        return QString::fromStdString(words.in(language));
    };
    const std::vector<lesson::Answer>& marks = run.answers();
    QStringList lines{said(run.lesson().title)};
    if (!student.isEmpty()) lines.append(AnswerSheet::tr("Name: %1").arg(student));
    lines.append(when.toString(QStringLiteral("yyyy-MM-dd HH:mm")));
    if (const QString score = scoreText(marks); !score.isEmpty()) lines.append(score);
    int number = 0;
    for (const lesson::Answer& mark : marks) {
        lines.append(QString());
        lines.append(QStringLiteral("%1. %2 %3").arg(++number).arg(verdictOf(mark), said(mark.question)));
        for (std::size_t i = 0; i < mark.choices.size(); ++i) lines.append(choiceLine(mark, i, said(mark.choices[i])));
        if (!mark.other.empty())
            lines.append(choiceLine(mark, mark.choices.size(), said(chosenText(run.lesson().steps[mark.step], mark))));
    }
    return lines.join(u'\n') + u'\n';
}

base::Result<QString> saveAnswerSheet(const QString& text, const std::string& lesson, const QDateTime& when) {
    const QString stem =
        offeredDocument(QStringLiteral("raftarium-%1-%2")
                            .arg(QString::fromStdString(lesson), when.toString(QStringLiteral("yyyy-MM-dd-HHmm"))));
    QString path = stem + QStringLiteral(".txt");
    for (int number = 2; QFileInfo::exists(path); ++number) path = QStringLiteral("%1-%2.txt").arg(stem).arg(number);
    makeOfferedFolder(path);
    QSaveFile out(path);
    const QByteArray bytes = text.toUtf8();
    if (out.open(QIODevice::WriteOnly) && out.write(bytes) == bytes.size() && out.commit()) return path;
    return base::sayError(base::Errc::ioError, {RAFTARIUM_TEXT("AnswerSheet", "cannot write {0}: {1}"),
                                                {path.toStdString(), out.errorString().toStdString()}});
}

}  // namespace raftarium::gui
