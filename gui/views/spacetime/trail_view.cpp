// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/spacetime/trail_view.h"

#include "gui/session/models/text/time_text.h"

#include <QVariantMap>

#include <algorithm>

namespace raftarium::gui {

namespace {

using observe::ElectionStep;
using observe::PutStep;
using observe::TimeNs;
using observe::TrailInstant;

constexpr int kSteps = 6;

}  // namespace

void TrailView::followSession() {
    if (session()) {
        connect(session()->links(), &CrossLinks::changed, this, [this] {
            if (!m_held) find();
        });
    }
    find();
}

void TrailView::find() {
    m_write.reset();
    m_election.reset();
    if (session()) {
        m_write = session()->links()->write();
        if (!m_write)
            m_election = observe::electionTrail(session()->history(), session()->selection()->subject(),
                                                session()->player()->atNs());
    }
    m_hovered = -1;
    emit changed();
    emit hoveredChanged();
}

void TrailView::take(TrailView* other) {
    if (!other) return;
    m_write = other->m_write;
    m_election = other->m_election;
    m_held = true;
    emit heldChanged();
    emit changed();
}

const std::vector<TrailInstant>& TrailView::instants() const {
    static const std::vector<TrailInstant> none;
    return m_write ? m_write->instants : m_election ? m_election->instants : none;
}

TimeNs TrailView::wholeNs() const {
    return instants().size() < 2 ? 0 : instants().back().atNs() - instants().front().atNs();
}

QString TrailView::nameOf(observe::NodeId id) const { return session() ? session()->roster()->nameOf(id) : QString(); }

QString TrailView::heading() const {
    return m_election ? tr("One election in six stages") : tr("One write in six stages");
}

QString TrailView::title() const {
    if (m_election) return tr("%1 wins term %2").arg(nameOf(m_election->winner)).arg(m_election->term);
    return m_write ? QString::fromStdString(m_write->text) : QString();
}

QString TrailView::place() const {
    if (m_election)
        return tr("%n election attempts since the previous leader", "", static_cast<int>(m_election->candidacies));
    if (!m_write) return {};
    if (m_write->revision == 0) return tr("term %1, index %2").arg(m_write->term).arg(m_write->index);
    return tr("term %1, index %2 · revision %3").arg(m_write->term).arg(m_write->index).arg(m_write->revision);
}

QString TrailView::nameOfStep(int row) const {
    const QString write[kSteps] = {tr("received"),  tr("proposed"), tr("on disk"),
                                   tr("committed"), tr("applied"),  tr("event seen")};
    const QString election[kSteps] = {tr("last contact"), tr("votes requested"), tr("first vote"),
                                      tr("elected"),      tr("recognized"),      tr("first commit")};
    return m_election ? election[row] : write[row];
}

QString TrailView::textOf(const TrailInstant* instant, int row) const {
    if (instant) return m_election ? electionText(*instant) : writeText(*instant);
    const bool unseen = m_write && row == static_cast<int>(PutStep::eventSeen);
    return unseen ? tr("no watcher has received the event") : tr("unknown");
}

QString TrailView::writeText(const TrailInstant& instant) const {
    const QString node = nameOf(instant.node);
    switch (static_cast<PutStep>(instant.step)) {
        case PutStep::received:
            return tr("%1 receives the request from the client").arg(node);
        case PutStep::proposed:
            return tr("entry %1 is appended to %2’s log").arg(m_write->index).arg(node);
        case PutStep::onDisk:
            return tr("%1 has written the entry to disk").arg(node);
        case PutStep::committed: {
            QStringList stored;
            for (const observe::NodeId id : m_write->stored) stored.append(nameOf(id));
            return tr("the entry is on disk on %1").arg(stored.join(QStringLiteral(", ")));
        }
        case PutStep::applied:
            return m_write->answeredNs != 0
                       ? tr("the entry is applied to the store, and the client receives a response")
                       : tr("the entry is applied to the store");
        case PutStep::eventSeen:
            return tr("%1 sends the event to a watcher").arg(node);
    }
    return {};
}

QString TrailView::electionText(const TrailInstant& instant) const {
    const QString node = nameOf(instant.node);
    switch (static_cast<ElectionStep>(instant.step)) {
        case ElectionStep::lastSign:
            return tr("%1 hears from its leader for the last time").arg(node);
        case ElectionStep::campaign:
            return tr("the node’s election timeout elapses");
        case ElectionStep::firstVote:
            return tr("the first vote is granted");
        case ElectionStep::won:
            return tr("%1 has a majority of the votes").arg(node);
        case ElectionStep::followed:
            return tr("%1 is the last node to learn about the new leader").arg(node);
        case ElectionStep::firstCommit:
            return tr("the cluster can serve client requests again");
    }
    return {};
}

QVariantList TrailView::steps() const {
    QVariantList rows;
    if (!known()) return rows;
    const std::vector<TrailInstant>& all = instants();
    for (int row = 0; row < kSteps; ++row) {
        const TrailInstant* instant = observe::instantAt(all, static_cast<std::uint8_t>(row));
        QString at, share;
        if (instant) {
            const auto place = static_cast<std::size_t>(instant - all.data());
            at = place == 0 ? QStringLiteral("0") : durationText(instant->atNs() - all.front().atNs());
            if (place > 0) share = tr("+%1").arg(durationText(instant->atNs() - all[place - 1].atNs()));
        }
        rows.append(QVariantMap{{QStringLiteral("number"), row + 1},
                                {QStringLiteral("name"), nameOfStep(row)},
                                {QStringLiteral("text"), textOf(instant, row)},
                                {QStringLiteral("known"), instant != nullptr},
                                {QStringLiteral("at"), at},
                                {QStringLiteral("share"), share}});
    }
    return rows;
}

// What was waited for between two instants has a name by the later one.
QVariantList TrailView::parts() const {
    QVariantList bar;
    const TimeNs whole = wholeNs();
    if (whole <= 0) return bar;
    const QString write[kSteps] = {{}, tr("to the leader"), tr("disk"), tr("majority"), tr("apply"), tr("watch")};
    const QString election[kSteps] = {{},          tr("timeout"),      tr("vote request"),
                                      tr("votes"), tr("announcement"), tr("first entry")};
    const std::vector<TrailInstant>& all = instants();
    for (std::size_t i = 1; i < all.size(); ++i) {
        const TimeNs took = all[i].atNs() - all[i - 1].atNs();
        bar.append(QVariantMap{{QStringLiteral("name"), (m_election ? election : write)[all[i].step]},
                               {QStringLiteral("share"), static_cast<double>(took) / static_cast<double>(whole)},
                               {QStringLiteral("time"), durationText(took)}});
    }
    return bar;
}

QString TrailView::whole() const { return durationText(wholeNs()); }

QString TrailView::way() const {
    if (!m_write || !m_write->decisive) return {};
    const observe::PutTrail::Way& way = *m_write->decisive;
    return tr("%1’s acknowledgment completed the majority (send: %2, fsync: %3, response: %4)")
        .arg(nameOf(way.node), durationText(way.outNs), durationText(way.diskNs), durationText(way.backNs));
}

void TrailView::go(int row) {
    if (const TrailInstant* instant = observe::instantAt(instants(), static_cast<std::uint8_t>(row)))
        session()->player()->seek(instant->atNs());
}

}  // namespace raftarium::gui
