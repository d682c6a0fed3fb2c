// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/lessons/lesson_player.h"

#include "cluster/teaching/lesson/directed_task.h"
#include "cluster/teaching/lesson/etcd_support.h"
#include "cluster/teaching/lesson/library.h"
#include "cluster/teaching/lesson/pick.h"
#include "gui/session/models/text/say.h"
#include "gui/teaching/lessons/disturbance.h"
#include "gui/teaching/lessons/lesson_text.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {
namespace {

constexpr int kLessonPollMs = 100;
// A key press this soon after a change on screen was not a response to that change.
constexpr observe::TimeNs kReactionNs = 500'000'000;

ExtraWrite::Moment momentOf(const Session& session) {
    const observe::ClusterState& state = session.history().live();
    ExtraWrite::Moment now{session.clusterNow(), state.revision};
    for (const auto& [id, node] : state.nodes)
        if (const observe::LogEntry* last = node.log.find(node.log.lastIndex);
            last != nullptr && node.log.lastIndex > state.commitIndex && changesKeys(last->operation->kind))
            now.newestPendingWrite = std::max(now.newestPendingWrite, node.log.lastIndex);
    return now;
}

}  // namespace

LessonPlayer::LessonPlayer(Session& session, Session::Clock clock, std::unique_ptr<QSettings> store, QObject* parent)
    : QObject(parent),
      m_session(session),
      m_clock(std::move(clock)),
      m_catalog(std::move(store), this),
      m_question(this),
      m_view(session) {
    m_worker.setMaxThreadCount(1);  // commands run in order
    m_timer.setInterval(kLessonPollMs);
    connect(&m_timer, &QTimer::timeout, this, &LessonPlayer::poll);
    connect(&m_question, &QuestionModel::saveFailed, this,
            [this](const QString& message) { m_session.actions()->say(message, {}, true); });
    connect(&m_question, &QuestionModel::choicesChanged, this, [this] {
        if (std::exchange(m_playback.skipPromptNs, std::nullopt)) publish();
    });
    // Going live ends a review, so that an earlier caption never describes the present.
    connect(m_session.player(), &Player::jumped, this, [this] {
        if (!m_session.player()->following() || !m_playback.captions.reviewing()) return;
        while (m_playback.captions.reviewing()) m_playback.captions.goForward();
        publish();
    });
    m_session.actions()->setObjection(this, [this](const control::Action* action) {
        QString objection = whyNoAction(action);
        if (objection.isEmpty() && m_runner && state() != Task) noteDisturbance(disturbanceOf(action));
        return objection;
    });
    m_session.actions()->setCommandObjection([this](const QString& line) {
        constexpr qsizetype kMaxShown = 40;
        if (m_runner && state() != Task && !lesson::isReadOnlyCommand(line.toStdString()))
            noteDisturbance({RAFTARIUM_TEXT("Lesson", "You ran “{0}”."), {line.left(kMaxShown).toStdString()}});
        return whyNoCommand(line);
    });
    m_session.selection()->setPicker(
        [this](observe::NodeId node, const observe::Subject& subject) { return takeAsAnswer(node, subject); });
}

LessonPlayer::~LessonPlayer() {
    m_session.actions()->setObjection(this, {});
    m_session.actions()->setCommandObjection({});
    m_session.selection()->setPicker({});
    m_runner.reset();
    m_worker.waitForDone();
}

void LessonPlayer::setLanguage(const QString& name) {
    m_catalog.setLanguage(name.toStdString());
    if (m_runner) m_playback.row = m_catalog.describe(m_runner->run().lesson());
    publish();
}

void LessonPlayer::open(const QString& source, int step, bool onEtcd) {
    if (const base::Status opened = tryOpen(source, step, onEtcd); !opened)
        m_session.actions()->say(say(opened.error()), {}, true);
}

base::Status LessonPlayer::tryOpen(const QString& source, int step, bool onEtcd) {
    auto found = lesson::findLesson(source.toStdString());
    if (!found) return found.error();
    if (onEtcd || found->usesEtcd())
        if (auto usable = lesson::useEtcd(*found, m_etcdProgram.toStdString()); !usable) return usable;
    drop();
    m_view.reset();
    m_playback.source = source;
    m_playback.row = m_catalog.describe(*found);
    if (step == 0) step = m_catalog.positionIn(*found).step;  // where the user left off
    const auto resumeStep = static_cast<std::size_t>(std::clamp(step, 1, m_playback.row.steps) - 1);
    std::vector<lesson::Answer> answers = m_catalog.positionIn(*found).answers;
    m_runner = std::make_unique<LessonRunner>(std::move(*found), resumeStep, std::move(answers), m_worker);
    m_runner->run().setChecker(m_session.invariants()->checker());
    connect(m_runner.get(), &LessonRunner::commandFinished, this, &LessonPlayer::poll);
    m_catalog.declineOffer();
    publish();
    emit clusterRequested(m_runner->clusterOptions());
    return {};
}

std::optional<control::CreateOptions> LessonPlayer::besideCluster() const {
    if (!m_runner || !m_runner->run().lesson().besideEtcd) return std::nullopt;
    return lesson::etcdClusterBeside(m_runner->clusterOptions());
}

void LessonPlayer::start(Session* beside) {
    if (!m_runner || m_runner->connected()) return;
    m_playback.beside = beside;
    if (const base::Status connected = m_runner->connectToCluster(m_session, beside); !connected) {
        m_session.fail(say(connected.error()));
        return;
    }
    m_timer.start();
}

void LessonPlayer::leave() {
    if (!m_runner) return;
    drop();
    emit left();
}

void LessonPlayer::drop() {
    if (!m_runner) return;
    saveProgress();
    m_timer.stop();
    const auto runner = std::move(m_runner);  // the question model points to its run until publish()
    m_playback = {};
    m_view.reset();
    m_question.setProperty("counting", false);
    publish();
}

void LessonPlayer::suspend() {
    if (!m_runner || std::exchange(m_playback.suspended, true)) return;
    m_playback.settled = false;
    m_playback.queue.clear();
    m_playback.skipPromptNs.reset();
    m_playback.pictureMoved = true;  // a review question's replay goes to its last frame
    if (m_session.player()->past()) {
        m_session.player()->pause();
        m_session.player()->setSpeed(1);
    }
    publish();
    pollSuspended();
}

void LessonPlayer::resume() {
    if (std::exchange(m_playback.suspended, false)) publish();
}

// No window advances the session now, but a live class still follows it.
void LessonPlayer::pollSuspended() {
    m_session.advance(kLessonPollMs / 1000.0);
    publish();
    // On a paused cluster, a command in flight would never finish.
    if (m_runner->busy() && !m_session.time()->clusterPaused()) return;
    if (!std::exchange(m_playback.settled, true)) emit settled();
}

void LessonPlayer::saveProgress() {
    const lesson::Lesson& source = m_runner->run().lesson();
    if (source.experiment) return;
    lesson::Position position{.done = true, .step = 0, .answers = {}};
    if (m_runner->run().phase() != Phase::ended) {
        const bool started = m_runner->step() > 0 && (m_runner->resuming() || !m_runner->settingUp());
        const int reached = static_cast<int>(m_runner->step()) + 1;  // step() is lower after going back
        position = {m_catalog.positionIn(source).done, started ? reached : 0, m_runner->answers()};
    }
    m_catalog.saveProgress(source, position);
}

void LessonPlayer::poll() {
    if (!m_runner || !m_runner->connected()) return;
    if (m_playback.suspended) return pollSuspended();
    const bool paused = m_session.time()->clusterPaused();
    m_runner->setClusterPaused(paused, *m_session.time()->clock());
    m_runner->run().setStopsAtAnnouncements(m_stopsAtAnnouncements && !m_catalog.fewerStops());
    m_runner->update(m_session.history().live(), {m_clock(), m_session.clusterNow(), m_playback.completeNs},
                     m_playback.beside ? &m_playback.beside->history().live() : nullptr);
    if (m_runner->run().isAwaitingEvents() && !m_playback.catchingUp) catchUp();
    followRun();
    const lesson::Run& run = m_runner->run();
    const bool isIdle =
        run.phase() == Phase::caption || run.phase() == Phase::question || run.isStoppedAtAnnouncement();
    m_playback.extraWrite.update(momentOf(m_session), isIdle);
    publish();
    if (!m_runner) return;  // a receiver closed the lesson
    m_runner->replayStep();
    if (!paused && m_playback.queue.due(m_clock())) advance();
}

void LessonPlayer::catchUp() {
    m_playback.catchingUp = std::make_shared<bool>();
    const auto finish = [this, open = std::weak_ptr(m_playback.catchingUp), nowNs = m_clock()] {
        if (open.expired()) return;  // the lesson was closed
        m_playback.catchingUp.reset();
        m_playback.completeNs = nowNs;
        QMetaObject::invokeMethod(this, &LessonPlayer::poll, Qt::QueuedConnection);
    };
    m_session.actions()->afterEvents([finish, beside = m_playback.beside] {
        if (beside)
            beside->actions()->afterEvents(finish);
        else
            finish();
    });
}

void LessonPlayer::noteDisturbance(const base::Text& change) {
    m_playback.disturbance = change;
    m_playback.extraWrite.noteChange(change, momentOf(m_session));
}

// Brings the session up to date with the run.
void LessonPlayer::followRun() {
    const lesson::Run& run = m_runner->run();
    const auto position = std::pair(run.step(), run.phase());
    const auto previous = std::exchange(m_playback.position, position);
    const auto isBusy = [](Phase phase) { return phase == Phase::executing || phase == Phase::waiting; };
    const bool newStep = position.first != previous.first || previous.second == Phase::starting;
    const observe::TimeNs edgeNs = m_session.player()->edgeNs();
    if (!isBusy(previous.second) && (isBusy(run.phase()) || newStep)) m_playback.stepStartNs = edgeNs;
    if (!m_runner->settingUp() && !std::exchange(m_playback.setupEnded, true)) {
        m_session.beginAt(edgeNs);
        // Nodes without a rule may violate it during the setup already.
        if (run.lesson().experiment && m_session.invariants()->violation())
            m_session.invariants()->checkOn(m_session.history().live());
        if (m_playback.beside) m_playback.beside->beginAt(m_playback.beside->player()->edgeNs());
        m_playback.stepStartNs = run.phase() == Phase::caption ? 0 : edgeNs;
    }
    if (auto recorded = m_playback.setupEnded ? m_playback.log.look(run, m_session.clusterNow()) : std::nullopt) {
        m_playback.recorded.push_back(std::move(*recorded));
        m_session.views()->setCaptions(m_playback.recorded);
    }
    if (position == previous) return;
    if (previous.second == Phase::task) m_session.load()->stop();  // the following steps describe a quiet cluster
    if (previous.second == Phase::task || previous.second == Phase::question)
        emit m_session.actions()->errorsOutdated();
    // A step without text can begin and end within one update. Its view still applies to the steps after it.
    const std::size_t firstUnseen = previous.first + (previous.second == Phase::starting ? 0 : 1);
    if (run.phase() == Phase::starting ? run.step() > firstUnseen : newStep) beginStep();
    if (!newStep && run.phase() != Phase::starting && run.current().done &&
        (run.phase() == Phase::task) != (previous.second == Phase::task)) {
        emit viewRequested(QString::fromStdString(run.viewChoice().view), QString::fromStdString(run.view().tab), true);
        m_view.beginStep(run.view());
    }
    if (run.phase() == Phase::caption) addCaption();
    if (run.isStoppedAtAnnouncement()) {
        m_playback.captions.add(run, 0, edgeNs, m_view.disc());
        m_playback.queue.clear();
    }
}

void LessonPlayer::beginStep() {
    const lesson::View view = m_runner->run().view();
    const Phase phase = m_runner->run().phase();
    const bool task = phase != Phase::starting && phase != Phase::question && !m_runner->run().current().task.empty();
    const std::string tab = phase == Phase::question && m_runner->run().current().done ? "" : view.tab;  // the task's
    m_playback.solving = false;
    // A question closes an earlier step's tab, because it needs the room.
    if (!view.picture.empty() || !tab.empty() || phase == Phase::question)
        emit viewRequested(QString::fromStdString(view.picture), QString::fromStdString(tab), task);
    else if (task)  // the student may have switched to a view that has nothing to click
        emit viewRequested(QString::fromStdString(m_runner->run().viewChoice().view), {}, task);
    // An earlier step's selection would look like an answer.
    if (phase == Phase::question && m_runner->run().current().pick == lesson::Pick::node)
        m_session.roster()->select({});
    if (!m_runner->run().current().replay) m_view.beginStep(view);
}

void LessonPlayer::addCaption() {
    lesson::Run& run = m_runner->run();
    const observe::TimeNs edgeNs = m_session.player()->edgeNs();
    m_playback.captions.add(run, m_playback.stepStartNs, edgeNs, m_view.disc());
    if (run.current().done) m_view.endTask(run.view());
    if (!run.current().replay) m_view.showCaption(run);
    if (m_runner->resuming()) return;
    if (m_catalog.fewerStops() && m_playback.captions.mergeWithNext(run)) {
        run.next();
    } else if (run.view().pause && !m_playback.captions.reviewing()) {
        m_session.player()->pause();
        m_session.player()->seek(edgeNs);  // the playhead was a moment behind
    }
}

void LessonPlayer::next() {
    const bool justAppeared = m_playback.afterWait && m_clock() - m_playback.stateSinceNs < kReactionNs;
    if (m_live.joinScreenShown())
        m_live.setJoinScreenShown(false);
    else if (stoppedAtAnnouncement())
        startAnnouncedStep();
    else if (state() == Running || (state() == Task && m_playback.solving && !m_runner->run().current().typed) ||
             (state() == Reading && justAppeared))
        queueNext();
    else if (state() == Reading || state() == Reviewing)
        advance();
    else if (state() == Asking && (m_live.hasVotes() || m_question.settleAnswer() || skipConfirmed()))
        reveal();
    else if (state() == Task && (!action().isEmpty() || skipConfirmed()))
        showSolution();
}

void LessonPlayer::startAnnouncedStep() {
    m_playback.busySinceNs = m_clock();
    m_session.time()->resume();
    if (replayedCaption() == nullptr) m_session.player()->follow();
    m_playback.stepStartNs = m_session.player()->edgeNs();
    m_runner->run().skipReadingTime();
    poll();
}

void LessonPlayer::queueNext() {
    m_session.time()->resume();
    m_playback.queue.push();
    m_runner->run().skipReadingTime();
    poll();
}

// The first call shows a prompt. A later call confirms, unless it comes too soon for the prompt to have been seen.
bool LessonPlayer::skipConfirmed() {
    if (m_playback.skipPromptNs && m_clock() - *m_playback.skipPromptNs >= kReactionNs) return true;
    m_playback.skipPromptNs = m_clock();
    publish();
    return false;
}

void LessonPlayer::advance() {
    if (state() != Reading && state() != Reviewing) return;
    m_playback.queue.clear();
    if (state() == Reading) {
        m_session.time()->resume();
        m_runner->run().next();
    }
    m_playback.captions.goForward();
    m_playback.pictureMoved = true;
    if (m_playback.captions.reviewing())
        m_session.player()->seek(m_playback.captions.shown()->endNs);
    else
        m_session.player()->follow();
    publish();
    poll();
}

void LessonPlayer::goBack() {
    if (!canGoBack()) return;
    if (m_playback.queue.queued()) {
        m_playback.queue.clear();
    } else {
        m_playback.captions.goBack(isPrompt(state()));
        m_playback.pictureMoved = true;
        m_session.player()->pause();
        m_session.player()->seek(m_playback.captions.shown()->endNs);
    }
    publish();
}

void LessonPlayer::reveal() {
    if (state() != Asking) return;
    if (!m_live.hasVotes() && !m_question.settleAnswer() && !m_playback.skipPromptNs) {
        m_playback.skipPromptNs = m_clock();
        publish();
        return;
    }
    if (replayedCaption() == nullptr) m_session.player()->follow();
    m_session.time()->resume();
    m_live.closeVoting(m_runner->run());
    m_question.settleAnswer();
    m_runner->run().revealAnyway();
    poll();
}

void LessonPlayer::showSolution() {
    if (state() != Task) return;
    m_session.time()->resume();
    if (!std::exchange(m_playback.solving, true)) m_playback.busySinceNs = m_clock();
    m_playback.skipPromptNs.reset();
    if (m_runner->run().current().typed)
        emit consoleRequested(action());
    else
        m_runner->run().showSolution();
    poll();
}

void LessonPlayer::retry() {
    if (state() != Failed) return;
    m_runner->run().retry();
    poll();
}

void LessonPlayer::restartStep() {
    if (!m_runner) return;
    const QString source = m_playback.source;  // open() resets m_playback
    open(source, step(), m_runner->run().lesson().usesEtcd());
}

double LessonPlayer::replayStart() const { return canReplay() ? static_cast<double>(describedPeriod()->startNs) : 0; }

double LessonPlayer::replayEnd() const { return canReplay() ? static_cast<double>(describedPeriod()->endNs) : 0; }

// An action during a question could give the answer away or change it.
QString LessonPlayer::whyNoAction(const control::Action* action) const {
    if (!m_runner) return {};
    if (state() == Preparing) return tr("The lesson is still preparing the cluster.");
    if (state() == Resuming) return tr("The lesson is still replaying up to the step where you left off.");
    const lesson::Run& run = m_runner->run();
    if (!run.lesson().played.empty() && run.phase() != Phase::task)
        return tr("Nodes cannot be controlled while a schedule is playing.");
    if (run.phase() == Phase::question)
        return tr("Answer the question first. You can control the cluster once the answer is revealed.");
    const std::optional<control::Action> release = asLinkRelease(action);
    if (!run.allows(release ? &*release : action))
        return tr("This step needs another action: %1").arg(lessonText(run.action(), m_catalog.language()));
    return {};
}

// A lesson cannot know a message's number, so it names the link whose messages are to be delivered.
std::optional<control::Action> LessonPlayer::asLinkRelease(const control::Action* action) const {
    const auto* const held = std::get_if<control::ResolveHeld>(action);
    if (held == nullptr || held->action != control::HeldAction::deliver) return std::nullopt;
    const observe::ClusterState& shown = m_session.view();
    const observe::TimeNs atNs = m_session.player()->atNs();
    for (const observe::Flight& flight : m_session.history().flights(atNs, atNs))
        if (flight.message.key.counter == held->message.counter &&
            shown.nameOf(flight.message.from) == held->message.node)
            return control::HoldLink{.from = held->message.node, .to = shown.nameOf(flight.message.to), .hold = false};
    return std::nullopt;
}

// Later steps count on exactly the writes that a directed task asks for.
QString LessonPlayer::whyNoCommand(const QString& line) const {
    if (state() != Task || !m_runner->run().current().isDirected()) return {};
    const lesson::Run& run = m_runner->run();
    if (lesson::mayTypeInstead(line.toStdString(), run.action().en)) return {};
    const QString text = tr("That was not run. This step needs: %1").arg(action());
    const auto foreign = std::ranges::find_if(
        line, [this](QChar letter) { return letter.unicode() > 0x7f && !action().contains(letter); });
    if (foreign == line.end()) return text;
    return text + u'\n' +
           tr("Your line has “%1”. Switch your input method to English, and type it again.").arg(*foreign);
}

bool LessonPlayer::takeAsAnswer(observe::NodeId node, const observe::Subject& subject) {
    if (state() != Asking || suspended() || m_live.round() != 0) return false;
    const lesson::Pick pick = m_runner->run().current().pick;
    const observe::ClusterState& shown = m_session.view();
    const auto* const entry = std::get_if<observe::EntryRef>(&subject);
    const auto* const message = std::get_if<telemetry::MessageKey>(&subject);
    std::string value;
    if (pick == lesson::Pick::node && node != 0 && message == nullptr) value = shown.nameOf(node);
    if (pick == lesson::Pick::entry && entry != nullptr) value = std::to_string(entry->index);
    if (pick == lesson::Pick::message && message != nullptr) {
        const observe::TimeNs atNs = m_session.player()->atNs();
        for (const observe::Flight& flight : m_session.history().flights(atNs, atNs))
            if (flight.message.key == *message)
                value = lesson::linkValue(shown.nameOf(flight.message.from), shown.nameOf(flight.message.to));
    }
    if (value.empty()) return false;
    m_question.pickValue(QString::fromStdString(value));
    publish();
    return true;
}

}  // namespace raftarium::gui
