// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// QuestionModel presents the current question of a lesson and the results of all its questions, and records answers and
// votes. It is used on the GUI thread.
#pragma once

#include "cluster/teaching/lesson/run.h"
#include "gui/session/models/row_model.h"
#include "gui/teaching/lessons/lesson_rows.h"

#include <QObject>
#include <QtQml/qqmlregistration.h>

#include <string>
#include <vector>

namespace raftarium::gui {

class QuestionModel : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to the lesson player")
    // A question is shown from when it is asked until the lesson moves on, and again on going back. Otherwise this is
    // empty.
    Q_PROPERTY(QString text READ text NOTIFY questionChanged)
    Q_PROPERTY(int number READ number NOTIFY questionChanged)  // from 1
    // True if the cluster decides the answer, and false for a question of knowledge.
    Q_PROPERTY(bool prediction READ prediction NOTIFY questionChanged)
    // "node", "entry", "message" or "number" if the question is answered on the picture or typed, and otherwise empty.
    Q_PROPERTY(QString pick READ pick NOTIFY questionChanged)
    Q_PROPERTY(bool tested READ tested NOTIFY questionChanged)           // the student finds the answer by a task
    Q_PROPERTY(raftarium::gui::Rows* choices READ choiceModel CONSTANT)  // of choiceRow
    Q_PROPERTY(int listed READ listed NOTIFY choicesChanged)  // the rows, except one for an answer of another value
    Q_PROPERTY(bool hasButtons READ hasButtons NOTIFY choicesChanged)   // some choice is neither picked nor typed
    Q_PROPERTY(bool fractional READ fractional NOTIFY choicesChanged)   // an answer has a decimal point
    Q_PROPERTY(int chosen READ chosen NOTIFY choicesChanged)            // -1 if no choice is
    Q_PROPERTY(int totalBefore READ totalBefore NOTIFY choicesChanged)  // the votes in the first round
    Q_PROPERTY(int totalAfter READ totalAfter NOTIFY choicesChanged)
    Q_PROPERTY(QString voteSummary READ voteSummary NOTIFY choicesChanged)   // "A 9 → 4 · B 3 → 8", or empty
    Q_PROPERTY(bool chosenByClass READ chosenByClass NOTIFY choicesChanged)  // the chosen answer won the vote
    Q_PROPERTY(bool counting MEMBER m_counting NOTIFY countingChanged)       // the teacher is counting hands
    Q_PROPERTY(bool revealed READ revealed NOTIFY choicesChanged)
    Q_PROPERTY(QList<raftarium::gui::ResultRow> results READ results NOTIFY resultsChanged)
    Q_PROPERTY(QString score READ score NOTIFY resultsChanged)  // see scoreText()

public:
    using QObject::QObject;

    // `run` is null if no lesson is open, and must otherwise live until the next call. The question of `step` is
    // presented, if it has been asked.
    void refresh(lesson::Run* run, std::optional<std::size_t> step, const std::string& language);

    QString text() const { return m_question.text; }
    int number() const { return m_question.number; }
    bool prediction() const { return m_question.prediction; }
    QString pick() const { return m_question.pick; }
    bool tested() const { return m_question.tested; }
    Rows* choiceModel() { return &m_choices; }
    const std::vector<ChoiceRow>& choices() const { return m_choices.rows(); }
    int listed() const { return shownMark() != nullptr ? static_cast<int>(shownMark()->choices.size()) : 0; }
    bool hasButtons() const;
    bool fractional() const;
    int chosen() const;
    bool chosenByClass() const;
    int totalBefore() const { return total(&ChoiceRow::votesBefore); }
    int totalAfter() const { return total(&ChoiceRow::votesAfter); }
    QString voteSummary() const;
    bool revealed() const;
    QList<ResultRow> results() const { return m_results; }
    QString score() const { return m_score; }

    Q_INVOKABLE bool isPickable(int choice) const { return choices().at(static_cast<std::size_t>(choice)).pickable; }
    Q_INVOKABLE void choose(int choice);
    Q_INVOKABLE void pickValue(const QString& value);  // see cluster/teaching/lesson/pick.h
    Q_INVOKABLE void setVotes(int choice, bool afterDiscussion, int votes);
    // If nothing is chosen, chooses what most of the class voted for. Returns whether the question now has an answer.
    bool settleAnswer();

    // Returns the answer sheet as text, which is empty if no question has been asked.
    Q_INVOKABLE QString resultsText(const QString& student = {}) const;
    // Saves the answer sheet in the Documents folder and returns its path. On failure, emits saveFailed().
    Q_INVOKABLE QString saveResults(const QString& student);

signals:
    void questionChanged();
    void choicesChanged();
    void countingChanged();
    void resultsChanged();
    void saveFailed(const QString& message);

private:
    struct Question {
        QString text;
        int number = 0;
        bool prediction = false, tested = false;
        QString pick;
        friend bool operator==(const Question&, const Question&) = default;
    };

    const lesson::Answer* shownMark() const;
    int total(int ChoiceRow::* round) const;
    Question readQuestion() const;
    std::vector<ChoiceRow> readChoices() const;
    QList<ResultRow> readResults() const;
    void publish();

    lesson::Run* m_run = nullptr;
    std::optional<std::size_t> m_step;
    std::string m_language;
    Question m_question;
    RowModel<ChoiceRow> m_choices;
    bool m_counting = false;
    QList<ResultRow> m_results;
    QString m_score;
};

}  // namespace raftarium::gui
