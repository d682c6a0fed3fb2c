// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/lessons/lesson_player.h"

#include "cluster/control/controller.h"
#include "cluster/control/spec/pace.h"
#include "cluster/lesson/library.h"
#include "gui/models/text/say.h"

#include <QMetaObject>

#include <algorithm>
#include <utility>

namespace raftarium::gui {
namespace {

constexpr int kLookEveryMs = 100;

// What most hands went up for; nullopt: nobody counted, or there is no such choice.
std::optional<std::size_t> mostVoted(const lesson::Answer& mark) {
    for (const std::vector<int>& votes : {mark.after, mark.before}) {
        const auto most = std::max_element(votes.begin(), votes.end());
        if (most != votes.end() && *most > 0 && std::count(votes.begin(), votes.end(), *most) == 1)
            return static_cast<std::size_t>(most - votes.begin());
    }
    return std::nullopt;
}

}  // namespace

LessonPlayer::LessonPlayer(Session& session, Session::Clock clock, std::unique_ptr<QSettings> store, QObject* parent)
    : QObject(parent),
      m_session(session),
      m_clock(std::move(clock)),
      m_progress(std::move(store)),
      m_fewerStops(m_progress.fewerStops()) {
    m_worker.setMaxThreadCount(1);  // lines are done in their order
    m_timer.setInterval(kLookEveryMs);
    connect(&m_timer, &QTimer::timeout, this, &LessonPlayer::look);
    m_session.actions()->setObjection(this, [this] { return whyNoAction(); });
}

LessonPlayer::~LessonPlayer() {
    m_session.actions()->setObjection(this, {});
    m_performer.reset();
    m_worker.waitForDone();
}

void LessonPlayer::setLanguage(const QString& name) {
    m_language = name.toStdString();
    emit allChanged();
    emit changed();
}

QString LessonPlayer::inLanguage(const base::LocalizedText& words) const {
    // "x = 5" stays together at the end of a line.
    return QString::fromStdString(words.in(m_language)).replace(QLatin1String(" = "), QStringLiteral("\u00A0=\u00A0"));
}

void LessonPlayer::setFewerStops(bool on) {
    m_fewerStops = on;
    m_progress.setFewerStops(on);
    emit allChanged();
}

void LessonPlayer::declineOffer() {
    m_progress.setOffered();
    emit allChanged();
}

void LessonPlayer::open(const QString& wanted, int step) {
    if (const base::Status opened = tryOpen(wanted, step); !opened)
        m_session.actions()->say(say(opened.error()), {}, true);
}

base::Status LessonPlayer::tryOpen(const QString& wanted, int step) {
    auto found = lesson::findLesson(wanted.toStdString());
    if (!found) return found.error();
    drop();
    ++m_opened;
    m_wanted = wanted;
    m_earlier = m_progress.of(found->name).marks;
    m_hurryTo = static_cast<std::size_t>(std::clamp(step, 1, static_cast<int>(found->steps.size())) - 1);
    control::CreateOptions cluster = found->cluster;
    if (m_hurryTo > 0 && found->played.empty()) cluster.pace = control::PacePreset::etcd;
    m_run.emplace(std::move(*found));
    m_run->setFastForward(m_hurryTo > 0);
    m_progress.setOffered();
    emit allChanged();
    emit changed();
    emit clusterAsked(cluster);
    return {};
}

void LessonPlayer::start() {
    if (!m_run || m_performer) return;
    auto cluster = control::joinCluster(m_run->lesson().cluster.name);
    if (!cluster) {
        m_session.actions()->say(say(cluster.error()), {}, true);
        return;
    }
    m_performer = std::make_shared<lesson::CommandExecutor>(std::move(*cluster));
    m_timer.start();
}

void LessonPlayer::drop() {
    if (!m_run) return;
    keepPlace();
    m_timer.stop();
    m_run.reset();
    m_told.clear();
    m_log = {};
    m_said.clear();
    m_back = 0;
    m_joining = m_urged = m_arrived = m_lasting = false;
    m_movedNs = m_workNs = 0;
    m_seen = {0, Phase::starting};
    m_hint.reset();
    m_pointed = {};
    m_disc.clear();
    m_shownChoice = {};
    m_session.views()->clear();
    // It may wait for calls that end with the cluster.
    m_worker.start([performer = std::exchange(m_performer, nullptr)]() mutable { performer.reset(); });
    emit allChanged();
    emit changed();
}

// Where to go on, should the learner come back.
void LessonPlayer::keepPlace() {
    LessonProgress::Place place = m_progress.of(m_run->lesson().name);
    if (m_run->phase() == Phase::ended) {
        place = {true, 0, {}};
    } else {
        const std::size_t at = std::max(m_run->step(), m_hurryTo);
        place.step = at == 0 ? 0 : static_cast<int>(at) + 1;
        place.marks = m_run->answers();
        for (std::size_t i = place.marks.size(); i < m_earlier.size(); ++i) place.marks.push_back(m_earlier[i]);
    }
    m_progress.keep(m_run->lesson().name, place);
}

void LessonPlayer::leave() {
    if (!m_run) return;
    drop();
    emit left();
}

void LessonPlayer::restore() {
    if (m_run) open(QString(m_wanted), step());
}

void LessonPlayer::look() {
    if (!m_run || !m_performer) return;
    m_run->update(m_session.history().live(), m_clock());
    noteSaid();
    if (m_hurryTo > 0 && (m_run->step() >= m_hurryTo || m_run->phase() == Phase::failed)) {
        m_hurryTo = 0;
        m_run->setFastForward(false);
        // A schedule keeps the pace that it has set.
        if (m_run->lesson().played.empty())
            perform("pace " + std::string(control::paceName(m_run->lesson().cluster.pace)));
        emit changed();
    }
    work();
    noteChange();
    noteWork();
    hurry();
}

void LessonPlayer::work() {
    const auto deed = m_run->takeCommand();
    if (!deed) return;
    m_worker.start([this, performer = m_performer, deed = *deed, opened = m_opened]() mutable {
        const lesson::CommandResult outcome = performer->execute(deed);
        performer.reset();
        QMetaObject::invokeMethod(
            this,
            [this, outcome, opened] {
                if (!m_run || opened != m_opened) return;
                m_run->finishCommand(outcome);
                look();
            },
            Qt::QueuedConnection);
    });
}

// A line that is not the lesson's own.
void LessonPlayer::perform(const std::string& line) {
    m_worker.start([performer = m_performer, deed = *lesson::Command::parse(line)]() mutable {
        (void)performer->execute(deed);
        performer.reset();
    });
}

// Does what the learner did, until the step where the lesson was left.
void LessonPlayer::hurry() {
    if (m_hurryTo == 0) return;
    if (m_run->phase() == Phase::caption) {
        m_run->next();
    } else if (m_run->phase() == Phase::task) {
        m_run->showSolution();
    } else if (m_run->phase() == Phase::question) {
        const std::size_t question = m_run->answers().size() - 1;
        const lesson::Answer earlier = question < m_earlier.size() ? m_earlier[question] : lesson::Answer();
        for (std::size_t i = 0; i < earlier.before.size(); ++i) m_run->setVotes(i, false, earlier.before[i]);
        for (std::size_t i = 0; i < earlier.after.size(); ++i) m_run->setVotes(i, true, earlier.after[i]);
        if (earlier.chosen) m_run->answer(*earlier.chosen);
        m_run->revealAnyway();
    }
}

void LessonPlayer::goBack() {
    if (!canGoBack()) return;
    ++m_back;
    m_session.player()->pause();
    m_session.player()->seek(shownCaption()->atNs);
    showViewOptions();
    emit changed();
}

void LessonPlayer::goOn() {
    if (!canGoOn()) return;
    if (m_back > 1) {
        --m_back;
        m_session.player()->seek(shownCaption()->atNs);
    } else {
        m_session.player()->follow();
        if (m_back == 0) m_run->next();
        m_back = 0;
        if (m_run->phase() == Phase::ended) keepPlace();
        look();
    }
    if (m_run) showViewOptions();
    emit changed();
}

void LessonPlayer::answer(int choice) {
    if (standing() != Asking || choice < 0) return;
    m_urged = false;
    m_run->answer(static_cast<std::size_t>(choice));
    emit changed();
}

void LessonPlayer::count(int choice, bool afterTalking, int votes) {
    if (!m_run || choice < 0) return;
    m_run->setVotes(static_cast<std::size_t>(choice), afterTalking, votes);
    emit changed();
}

void LessonPlayer::reveal() {
    if (standing() != Asking) return;
    if (!m_run->currentAnswer()->chosen)
        if (const auto most = mostVoted(*m_run->currentAnswer())) m_run->answer(*most);
    if (!m_run->currentAnswer()->chosen && !std::exchange(m_urged, true)) {
        emit changed();
        return;
    }
    m_urged = false;
    m_session.player()->follow();
    m_run->revealAnyway();
    look();
}

void LessonPlayer::showSolution() {
    if (standing() != Doing) return;
    m_run->showSolution();
    look();
}

void LessonPlayer::again() {
    if (!m_run) return;
    m_run->retry();
    look();
}

// What is done while a question stands open would give the answer away, or make it wrong.
QString LessonPlayer::whyNoAction() const {
    if (!m_run) return {};
    if (m_hurryTo > 0) return tr("The lesson is still replaying up to the step where you left off.");
    if (!m_run->lesson().played.empty()) return tr("Nodes cannot be controlled while a schedule is playing.");
    if (m_run->phase() == Phase::question)
        return tr("Answer the question first. You can control the cluster once the answer is revealed.");
    return {};
}

}  // namespace raftarium::gui
