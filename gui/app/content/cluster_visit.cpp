// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/content/cluster_visit.h"

#include "gui/session/models/text/say.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {

namespace {

// Of the first member that answers, whatever it says; if none does, why the first one did not.
base::Result<control::JoinPlan> planFirst(const std::vector<control::JoinRequest>& requests) {
    auto first = control::planJoin(requests.front());
    const auto silent = [](const base::Result<control::JoinPlan>& plan) {
        return !plan && (plan.error().code == base::Errc::unavailable || plan.error().code == base::Errc::timeout);
    };
    if (!silent(first)) return first;
    for (std::size_t i = 1; i < requests.size(); ++i)
        if (auto plan = control::planJoin(requests[i]); !silent(plan)) return plan;
    return first;
}

}  // namespace

ClusterVisit::~ClusterVisit() {
    if (m_thread.joinable()) m_thread.join();
}

void ClusterVisit::run(std::function<void()> work) {
    if (m_thread.joinable()) m_thread.join();
    m_thread = std::thread(std::move(work));
}

void ClusterVisit::begin(std::vector<control::JoinRequest> requests, bool agreed) {
    m_requests = std::move(requests);
    m_agreed = agreed;
    for (const control::ClusterSpec& abandoned : control::abandonedJoins()) {
        const auto isHere = [&](const control::JoinRequest& one) { return control::isAmong(abandoned, one.url); };
        if (std::none_of(m_requests.begin(), m_requests.end(), isHere)) continue;
        if (agreed) {
            emit ready(QString::fromStdString(abandoned.name));
            return;
        }
        askAbout(abandoned);
        return;
    }
    plan();
}

void ClusterVisit::lookBehind() {
    const auto abandoned = control::abandonedJoins();
    if (!abandoned.empty()) askAbout(abandoned.front());
}

void ClusterVisit::askAbout(const control::ClusterSpec& abandoned) {
    m_abandoned = abandoned;
    m_title = tr("A learner was left behind in a remote cluster");
    m_body =
        tr("Raftarium exited without cleaning up, so %1. That cluster’s leader is still trying to reach the learner.")
            .arg(gui::say(control::abandonedText(abandoned)));
    m_yes = tr("Remove learner");
    m_other = tr("Resume");
    emit asked();
}

void ClusterVisit::plan() {
    emit working(QString::fromStdString(m_requests.front().url), tr("Fetching members"));
    run([this, requests = m_requests] {
        auto plan = planFirst(requests);
        QMetaObject::invokeMethod(
            this,
            [this, plan = std::move(plan)] {
                if (!plan) {
                    emit failed(gui::say(plan.error()));
                } else if (m_agreed) {
                    join(*plan);
                } else {
                    m_plan = *plan;
                    m_title = tr("Join this cluster as a learner?");
                    m_body = gui::say(plan->whatItMeans());
                    m_yes = tr("Join");
                    m_other.clear();
                    emit asked();
                }
            },
            Qt::QueuedConnection);
    });
}

void ClusterVisit::join(const control::JoinPlan& plan) {
    emit working(QString::fromStdString(plan.request.url),
                 tr("Adding the learner %1").arg(QString::fromStdString(plan.learner)));
    run([this, plan] {
        auto spec = control::join(plan);
        QMetaObject::invokeMethod(
            this,
            [this, spec = std::move(spec)] {
                if (spec)
                    emit ready(QString::fromStdString(spec->name));
                else
                    emit failed(gui::say(spec.error()));
            },
            Qt::QueuedConnection);
    });
}

void ClusterVisit::remove(const std::string& cluster) {
    run([this, cluster] {
        auto done = control::leave(cluster);
        QMetaObject::invokeMethod(
            this,
            [this, done = std::move(done)] {
                if (!done)
                    emit failed(gui::say(done.error()));
                else if (m_requests.empty())
                    emit left();
                else
                    plan();
            },
            Qt::QueuedConnection);
    });
}

void ClusterVisit::accept() {
    if (const auto abandoned = std::exchange(m_abandoned, std::nullopt))
        remove(abandoned->name);
    else if (const auto plan = std::exchange(m_plan, std::nullopt))
        join(*plan);
}

void ClusterVisit::acceptOther() {
    if (const auto abandoned = std::exchange(m_abandoned, std::nullopt))
        emit ready(QString::fromStdString(abandoned->name));
}

void ClusterVisit::decline() {
    m_abandoned.reset();
    if (std::exchange(m_plan, std::nullopt)) emit failed(tr("No changes were made to the remote cluster."));
}

}  // namespace raftarium::gui
