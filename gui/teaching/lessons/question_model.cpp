// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/lessons/question_model.h"

#include "cluster/teaching/lesson/pick.h"
#include "gui/session/models/text/say.h"
#include "gui/teaching/lessons/answer_sheet.h"
#include "gui/teaching/lessons/lesson_text.h"

#include <QLocale>

#include <algorithm>
#include <utility>

namespace raftarium::gui {
namespace {

int votesFor(const std::vector<int>& votes, std::size_t choice) { return choice < votes.size() ? votes[choice] : -1; }

// Returns the winner of the latest vote that had a single winner.
std::optional<std::size_t> mostVotedChoice(const lesson::Answer& mark) {
    for (const std::vector<int>& votes : {mark.after, mark.before}) {
        const auto max = std::max_element(votes.begin(), votes.end());
        if (max != votes.end() && *max > 0 && std::count(votes.begin(), votes.end(), *max) == 1)
            return static_cast<std::size_t>(max - votes.begin());
    }
    return std::nullopt;
}

// The teacher may have chosen another answer than the class did.
bool isChosenByClass(const lesson::Answer& mark) { return mark.chosen && mark.chosen == mostVotedChoice(mark); }

}  // namespace

void QuestionModel::refresh(lesson::Run* run, std::optional<std::size_t> step, const std::string& language) {
    m_run = run;
    m_step = step;
    m_language = language;
    publish();
}

const lesson::Answer* QuestionModel::shownMark() const {
    if (!m_run || !m_step) return nullptr;
    const auto found = std::ranges::find(m_run->answers(), *m_step, &lesson::Answer::step);
    return found == m_run->answers().end() ? nullptr : &*found;
}

bool QuestionModel::hasButtons() const { return !std::ranges::all_of(choices(), &ChoiceRow::pickable); }

bool QuestionModel::fractional() const {
    return shownMark() != nullptr &&
           std::ranges::any_of(m_run->lesson().steps[*m_step].choices, [](const lesson::Choice& choice) {
               return choice.value.find('.') != std::string::npos;
           });
}

int QuestionModel::chosen() const {
    const auto found = std::ranges::find_if(choices(), &ChoiceRow::chosen);
    return found == choices().end() ? -1 : static_cast<int>(found - choices().begin());
}

bool QuestionModel::chosenByClass() const { return shownMark() != nullptr && isChosenByClass(*shownMark()); }

int QuestionModel::total(int ChoiceRow::* round) const {
    int sum = 0;
    for (const ChoiceRow& row : choices()) sum += std::max(0, row.*round);
    return sum;
}

QString QuestionModel::voteSummary() const {
    QStringList parts;
    for (const ChoiceRow& row : choices()) {
        QStringList rounds;
        for (const int votes : {row.votesBefore, row.votesAfter})
            if (votes >= 0) rounds << QString::number(votes);
        if (!rounds.isEmpty()) parts << row.letter + u' ' + rounds.join(u" → ");
    }
    return parts.join(u" · ");
}

bool QuestionModel::revealed() const {
    return std::ranges::any_of(choices(), [](const ChoiceRow& row) { return row.correct; });
}

void QuestionModel::choose(int choice) {
    if (!shownMark() || shownMark()->actual || choice < 0) return;
    m_run->answer(static_cast<std::size_t>(choice));
    publish();
}

void QuestionModel::pickValue(const QString& value) {
    if (!shownMark() || shownMark()->actual) return;
    bool isNumber = false;
    const double number = value.trimmed().toDouble(&isNumber);
    m_run->pick((isNumber ? QString::number(number, 'f', QLocale::FloatingPointShortest) : value).toStdString());
    publish();
}

void QuestionModel::setVotes(int choice, bool afterDiscussion, int votes) {
    if (!shownMark() || shownMark()->actual || choice < 0) return;
    m_run->setVotes(static_cast<std::size_t>(choice), afterDiscussion, votes);
    publish();
}

bool QuestionModel::settleAnswer() {
    const lesson::Answer* const mark = shownMark();
    if (!mark) return false;
    if (mark->chosen) return true;
    const auto winner = mostVotedChoice(*mark);
    if (winner) choose(static_cast<int>(*winner));
    return winner.has_value();
}

QString QuestionModel::resultsText(const QString& student) const {
    if (!m_run || m_run->answers().empty()) return {};
    return answerSheetText(*m_run, m_language, student.trimmed(), QDateTime::currentDateTime());
}

QString QuestionModel::saveResults(const QString& student) {
    if (!m_run) return {};
    const QDateTime now = QDateTime::currentDateTime();
    const QString sheet = answerSheetText(*m_run, m_language, student.trimmed(), now);
    const auto path = saveAnswerSheet(sheet, m_run->lesson().name, now);
    if (path) return *path;
    emit saveFailed(say(path.error()));
    return {};
}

QuestionModel::Question QuestionModel::readQuestion() const {
    const lesson::Answer* const mark = shownMark();
    if (!mark) return {};
    const auto isAlwaysCorrect = [](const lesson::Choice& choice) { return choice.right.text() == "1"; };
    const lesson::Step& step = m_run->lesson().steps[mark->step];
    const std::string_view pick =
        step.pick == lesson::Pick::none ? "" : lesson::kPickNames.at(static_cast<std::size_t>(step.pick) - 1);
    return {lessonText(mark->question, m_language), static_cast<int>(mark - m_run->answers().data()) + 1,
            std::ranges::none_of(step.choices, isAlwaysCorrect), step.done.has_value(),
            QString::fromUtf8(pick.data(), std::ssize(pick))};
}

std::vector<ChoiceRow> QuestionModel::readChoices() const {
    std::vector<ChoiceRow> rows;
    const lesson::Answer* const mark = shownMark();
    if (!mark) return rows;
    const lesson::Step& step = m_run->lesson().steps[mark->step];
    for (std::size_t i = 0; i < mark->choices.size(); ++i)
        rows.push_back({letterOf(i), lessonText(mark->choices[i], m_language), mark->chosen == i, mark->actual == i,
                        votesFor(mark->before, i), votesFor(mark->after, i), !step.choices[i].value.empty()});
    if (!mark->other.empty())
        rows.push_back(
            {letterOf(mark->chosen), lessonText(chosenText(step, *mark), m_language), true, false, -1, -1, true});
    return rows;
}

QList<ResultRow> QuestionModel::readResults() const {
    QList<ResultRow> rows;
    if (!m_run) return rows;
    for (const lesson::Answer& mark : m_run->answers()) {
        const lesson::Step& step = m_run->lesson().steps[mark.step];
        rows.append({lessonText(mark.question, m_language), letterOf(mark.chosen), letterOf(mark.actual),
                     mark.actual ? lessonText(mark.choices[*mark.actual], m_language) : QString(), mark.right(),
                     step.review, mark.chosen ? isChosenByClass(mark) : hasVotes(mark)});
        rows.back().picks = step.pick != lesson::Pick::none;
        if (rows.back().picks) rows.back().pickedText = lessonText(chosenText(step, mark), m_language);
    }
    return rows;
}

void QuestionModel::publish() {
    const Question question = std::exchange(m_question, readQuestion());
    const QList<ResultRow> results = std::exchange(m_results, readResults());
    m_score = m_run ? scoreText(m_run->answers()) : QString();
    if (std::vector<ChoiceRow> rows = readChoices(); rows != choices()) {
        m_choices.show(std::move(rows));
        emit choicesChanged();
    }
    if (question != m_question) emit questionChanged();
    if (results != m_results) emit resultsChanged();
}

}  // namespace raftarium::gui
