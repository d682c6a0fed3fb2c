// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// PuzzlePlayer takes a student through a puzzle. The game plays each turn at once on a worker thread, and the window
// then replays that turn at a speed that can be followed. Use it on the GUI thread.
#pragma once

#include "cluster/teaching/exercise/puzzle/game.h"
#include "gui/session/models/control/move_source.h"
#include "gui/teaching/exercises/file_saver.h"
#include "gui/teaching/exercises/student/student_profile.h"

#include <QObject>
#include <QThreadPool>
#include <QTimer>

#include <functional>
#include <memory>

namespace raftarium::gui {

class Session;

class PuzzlePlayer : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to the exercise runner")
    Q_PROPERTY(bool active READ active NOTIFY changed)
    Q_PROPERTY(bool ready READ ready NOTIFY changed)  // the cluster is prepared
    Q_PROPERTY(QString name READ name NOTIFY changed)
    Q_PROPERTY(QString title READ title NOTIFY changed)
    Q_PROPERTY(bool ruleDisabled READ ruleDisabled NOTIFY changed)
    Q_PROPERTY(QString task READ task NOTIFY changed)
    Q_PROPERTY(QStringList hints READ hints NOTIFY changed)  // those that the student has asked for
    Q_PROPERTY(bool hasMoreHints READ hasMoreHints NOTIFY changed)
    Q_PROPERTY(QStringList played READ played NOTIFY changed)
    Q_PROPERTY(int best READ best NOTIFY changed)  // the moves of the best solution, or 0 if the file has none
    Q_PROPERTY(bool showsSolution READ showsSolution NOTIFY changed)  // some of the moves are not the student's
    // These change only once the turn has been shown.
    Q_PROPERTY(QVariantList goals READ goals NOTIFY changed)      // {text, reached}; the text is empty if it is hidden
    Q_PROPERTY(QVariantList answers READ answers NOTIFY changed)  // {line, text}
    Q_PROPERTY(bool solved READ solved NOTIFY changed)
    Q_PROPERTY(QString failure READ failure NOTIFY changed)
    Q_PROPERTY(QString point READ point NOTIFY changed)
    Q_PROPERTY(QString lesson READ lesson NOTIFY changed)  // a name; may be empty
    Q_PROPERTY(raftarium::gui::MoveSource* moves READ moves CONSTANT)
    Q_PROPERTY(raftarium::gui::FileSaver* submission READ submission CONSTANT)

public:
    // The profile and the session must outlive this object. Call showIn() before a puzzle is opened.
    explicit PuzzlePlayer(StudentProfile& profile);
    ~PuzzlePlayer() override;
    void showIn(Session& session);

    void open(exercise::Exercise exercise);  // the session must be opening already
    void close();
    void awaitCleanup();  // until the clusters of closed puzzles are deleted
    void retranslate();

    Q_INVOKABLE void play(const QString& line);
    Q_INVOKABLE void undo();
    Q_INVOKABLE void undoTo(int moves);  // keeps that many
    Q_INVOKABLE void showHint();
    Q_INVOKABLE void showSolution();
    Q_INVOKABLE void nameSubmission();  // suggests a file for the student's current name
    Q_INVOKABLE QString firstUnsolved() const;

    bool active() const { return m_table != nullptr; }
    bool ready() const { return !m_position.goals.empty(); }
    QString name() const { return QString::fromStdString(m_exercise.name); }
    QString title() const;
    bool ruleDisabled() const { return !m_exercise.cluster.missingRule.empty(); }
    QString task() const;
    QStringList hints() const;
    bool hasMoreHints() const { return m_hintsShown < m_position.hints.size(); }
    QStringList played() const;
    int best() const { return static_cast<int>(m_puzzle.bestSolution().size()); }
    bool showsSolution() const { return m_position.isScripted(); }
    QVariantList goals() const;
    QVariantList answers() const;
    bool solved() const { return m_isTurnShown && m_position.isSolved(); }
    QString failure() const;
    QString point() const;
    QString lesson() const { return QString::fromStdString(m_puzzle.lesson); }
    MoveSource* moves() { return &m_moves; }
    FileSaver* submission() { return &m_submission; }

signals:
    void changed();
    void opened();                     // the prepared state is shown
    void completed();                  // the student has solved a puzzle, and the profile has it
    void failed(const QString& text);  // the puzzle could not be prepared

private:
    struct Table;
    using Job = std::function<base::Status(Table&)>;

    void startGame();  // and repeats the saved moves
    void endGame();
    void run(Job job, bool savesMoves = true);
    void finishJob(const base::Status& status, exercise::Position position);
    void showTurn(const exercise::PlayedMove& move, std::vector<observe::Event> events);
    void showPresent();
    void followPlayhead();
    void notePlayhead();
    void finishTurn();
    void continueSolution();
    void stopSolution();
    void offerMoves();

    FileSaver::Content submissionContent() const;

    Session* m_session = nullptr;
    StudentProfile& m_profile;
    exercise::Exercise m_exercise;
    exercise::Puzzle m_puzzle;
    std::shared_ptr<Table> m_table;
    exercise::Position m_position;  // without its events, which the session has
    std::size_t m_shownGoals = 0;   // that are checked off on the screen
    bool m_isTurnShown = true;
    bool m_showsPast = false;
    int m_jobs = 0;
    std::size_t m_hintsShown = 0;
    exercise::Moves m_script;  // the rest of the solution that is being shown
    QTimer m_scriptTimer;
    MoveSource m_moves;
    FileSaver m_submission;
    QThreadPool m_worker;  // last, because its jobs post to this object
};

}  // namespace raftarium::gui
