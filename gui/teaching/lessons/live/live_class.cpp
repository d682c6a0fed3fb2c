// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/lessons/live/live_class.h"

#include "cluster/observe/trace/state_events.h"
#include "cluster/teaching/lesson/caption_log.h"
#include "cluster/web/classroom/local_addresses.h"
#include "gui/session/models/platform.h"
#include "gui/session/models/text/say.h"
#include "gui/teaching/lessons/answer_sheet.h"

#include <QUrl>

namespace raftarium::gui {

namespace {

// An open question stays on the phones while the teacher goes back.
std::optional<classroom::Question> sharedQuestion(const lesson::Run& run, std::size_t step, std::uint64_t idBase) {
    const bool open = run.phase() == lesson::Run::Phase::question;
    const auto number = static_cast<std::size_t>(
        std::ranges::count_if(run.answers(), [&](const lesson::Answer& each) { return open || each.step <= step; }));
    if (number == 0) return std::nullopt;
    const lesson::Answer& answer = run.answers()[number - 1];
    if (!open && answer.step != step && !hasVotes(answer)) return std::nullopt;  // the class may never have seen it
    return classroom::Question{.id = idBase + number,
                               .number = number,
                               .count = run.lesson().questions(),
                               .text = answer.question,
                               .choices = answer.choices,
                               .open = open,
                               .earlier = !open && answer.step != step,
                               .totals = {answer.before, answer.after},
                               .right = answer.actual};
}

classroom::RevealedLesson revealedLesson(const lesson::Run& run, std::uint64_t idBase) {
    classroom::RevealedLesson revealed{idBase, run.lesson().title};
    std::size_t number = 0;
    for (const lesson::Answer& answer : run.answers()) {
        ++number;
        if (answer.actual)
            revealed.questions.push_back({number, answer.question, answer.choices, *answer.actual, answer.explanation});
    }
    return revealed;
}

std::vector<observe::Event> eventsSoFar(const observe::History& history) {
    constexpr std::size_t kMaxEvents = 150'000;  // older ones would have to be read from a file
    const std::size_t first = history.size() - std::min(history.size(), kMaxEvents);
    std::vector<observe::Event> events;
    if (first > 0) {
        const observe::TimeNs firstNs = history.at(first).atNs;
        events = observe::eventsOf(history.stateBefore(first), firstNs, history.flights(firstNs, firstNs));
    }
    events.reserve(events.size() + history.size() - first);
    for (std::size_t i = first; i < history.size(); ++i) events.push_back(history.at(i));
    return events;
}

}  // namespace

LiveClass::LiveClass(Session& session, QObject* parent) : QObject(parent), m_session(session) {
    connect(&m_tallyTimer, &QTimer::timeout, this, &LiveClass::readTally);
    connect(&m_networkTimer, &QTimer::timeout, this, &LiveClass::checkNetwork);
    connect(&m_joinTimer, &QTimer::timeout, this, [this] {
        m_nobodyJoined = true;
        emit problemChanged();
    });
    connect(&session, &Session::eventsArriving, this, [this](const std::vector<observe::Event>& events) {
        if (showsCluster(m_cluster)) m_events.insert(m_events.end(), events.begin(), events.end());
    });
}

QVariantList LiveClass::addresses() const {
    const auto entry = [](const std::string& address, const QString& description) {
        return QVariantMap{{"address", QString::fromStdString(address)}, {"description", description}};
    };
    if (Platform::inContainer()) {
        const QUrl url(QString::fromStdString(m_options.publicUrl));
        if (url.isEmpty()) return {};
        return {entry(url.host().toStdString(), tr("Forwarded to the container"))};
    }
    if (!m_options.publicUrl.empty())
        return {entry(m_options.address, tr("Port %1, for %2")
                                             .arg(m_options.port != 0 ? m_options.port : classroom::kDefaultPort)
                                             .arg(QString::fromStdString(m_options.publicUrl)))};
    const QStringList kinds{tr("Wi-Fi"), tr("Wired"), tr("VPN or virtual network"),
                            tr("This computer only, not phones")};
    QVariantList list;
    for (const classroom::LocalAddress& each : classroom::localAddresses())
        list << entry(each.address,
                      kinds[static_cast<int>(each.kind)] + QString::fromStdString(" · " + each.interfaceName));
    return list;
}

void LiveClass::showControls() {
    if (sharing())
        setJoinScreenShown(true);
    else
        emit setupRequested();
}

QString LiveClass::start(const QString& address) {
    using namespace std::chrono_literals;
    if (sharing()) return {};
    if (m_options.publicUrl.empty()) m_options.address = address.toStdString();
    auto ballots = std::make_unique<classroom::BallotBox>();
    auto server = classroom::ClassServer::start(m_options, *ballots);
    if (!server) return say(server.error());
    m_ballots = std::move(ballots);
    m_server = std::move(*server);
    m_tallyTimer.start(500ms);
    if (m_options.publicUrl.empty()) m_networkTimer.start(5s);
    m_joinTimer.start(1min);
    readTally();
    emit sharingChanged();
    setJoinScreenShown(true);
    return {};
}

// The votes on an open question stay, and count at its reveal.
void LiveClass::stop() {
    m_server.reset();
    m_cluster.clear();
    m_revealed = {};
    for (QTimer* timer : {&m_tallyTimer, &m_networkTimer, &m_joinTimer}) timer->stop();
    m_nobodyJoined = m_addressLost = false;
    setJoinScreenShown(false);
    emit sharingChanged();
    emit problemChanged();
    emit tallyChanged();
}

void LiveClass::setJoinScreenShown(bool shown) {
    if (std::exchange(m_joinScreenShown, shown) != shown) emit joinScreenChanged();
}

void LiveClass::voteAgain() {
    m_ballots->openSecondRound();
    readTally();
}

bool LiveClass::showsCluster(const std::string& name) const {
    return !name.empty() && m_session.phase() == Session::Live && m_session.clusterName().toStdString() == name;
}

void LiveClass::shareCluster(const std::string& name) {
    std::vector<observe::Event> events = std::exchange(m_events, {});
    if (std::exchange(m_cluster, name) != name)
        m_server->restartStage(name.empty() ? std::vector<observe::Event>() : eventsSoFar(m_session.history()));
    else if (!name.empty() && !events.empty())
        m_server->appendEvents(std::move(events));
}

void LiveClass::refresh(const lesson::Run* run, std::size_t step, const base::LocalizedText& caption, bool reviewing) {
    if (!run) {
        m_ballots->close();
        m_idBase = m_lastId;
    }
    if (!sharing()) return;
    const std::string cluster = m_session.clusterName().toStdString();
    shareCluster(run && showsCluster(cluster) ? cluster : std::string());
    if (!run) return m_server->show({}, {});

    classroom::Screen screen{
        .title = run->lesson().title,
        .caption = caption,
        .question = sharedQuestion(*run, step, m_idBase),
        .view = lesson::viewWithLook(m_session.views()->shownChoice(), *run),
        .finished = !reviewing && run->phase() == lesson::Run::Phase::ended,
        .reviewing = reviewing,
        .task = !reviewing && run->phase() == lesson::Run::Phase::task,
        .besideEtcd = run->lesson().besideEtcd,
        .noPicture = step < run->lesson().steps.size() && run->lesson().steps[step].hasNoPicture()};
    m_lastId = m_idBase + run->answers().size();
    if (screen.question && screen.question->open) {
        m_ballots->open(screen.question->id, screen.question->choices.size());
        if (round() == 0) readTally();
    }
    if (auto revealed = revealedLesson(*run, m_idBase); !revealed.questions.empty() && revealed != m_revealed)
        m_server->reveal(m_revealed = std::move(revealed));
    const Player& player = *m_session.player();
    m_server->show(std::move(screen), {player.atNs(), player.moving() ? player.shownSpeed() : 0});
}

bool LiveClass::hasVotes() const { return m_ballots->tally(0).totals != classroom::Totals(); }

void LiveClass::closeVoting(lesson::Run& run) {
    const classroom::Totals totals = m_ballots->close();
    for (const bool second : {false, true}) {
        std::vector<int> hands = second ? run.currentAnswer()->after : run.currentAnswer()->before;
        const std::vector<int>& votes = totals[second ? 1 : 0];
        hands.resize(votes.size());
        for (std::size_t choice = 0; choice < votes.size(); ++choice)
            run.setVotes(choice, second, hands[choice] + votes[choice]);
    }
    readTally();
}

void LiveClass::readTally() {
    classroom::BallotBox::Tally tally = m_ballots->tally(base::SystemClock().monotonicNow());
    if (tally == m_tally) return;
    m_tally = std::move(tally);
    emit tallyChanged();
    if (students() == 0) return;
    m_joinTimer.stop();
    if (std::exchange(m_nobodyJoined, false)) emit problemChanged();
}

void LiveClass::checkNetwork() {
    const bool lost =
        std::ranges::count(classroom::localAddresses(), m_options.address, &classroom::LocalAddress::address) == 0;
    if (std::exchange(m_addressLost, lost) != lost) emit problemChanged();
}

}  // namespace raftarium::gui
