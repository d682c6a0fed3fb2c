// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A visit to a running cluster of others (--join): asks the person whether a learner may be added to it, and adds it.
// An earlier visit that ended without leaving is offered to be gone on with or to be ended. ClusterLink leaves a
// cluster that was joined when it closes it.
#pragma once

#include "cluster/control/join/join.h"

#include <QObject>
#include <QString>
#include <QtQml/qqmlregistration.h>

#include <functional>
#include <optional>
#include <thread>
#include <vector>

namespace raftarium::gui {

class ClusterVisit : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("made by the application")
    Q_PROPERTY(QString title READ title NOTIFY asked)
    Q_PROPERTY(QString body READ body NOTIFY asked)
    Q_PROPERTY(QString yes READ yes NOTIFY asked)
    Q_PROPERTY(QString other READ other NOTIFY asked)  // a second way to say yes; empty: there is none

public:
    using QObject::QObject;
    ~ClusterVisit() override;

    // `agreed`: the person said so on the command line, and is not asked.
    void begin(const control::JoinRequest& request, bool agreed) { begin(std::vector{request}, agreed); }
    // Of one cluster, at least one: the first member that answers is asked.
    void begin(std::vector<control::JoinRequest> requests, bool agreed);
    // Asks about an earlier visit, if one was left behind.
    void lookBehind();

    QString title() const { return m_title; }
    QString body() const { return m_body; }
    QString yes() const { return m_yes; }
    QString other() const { return m_other; }
    Q_INVOKABLE void accept();
    Q_INVOKABLE void acceptOther();
    Q_INVOKABLE void decline();

signals:
    void asked();
    void working(const QString& cluster, const QString& text);
    void ready(const QString& cluster);  // to be opened: the learner is a member
    void left();                         // what had been left behind is gone
    void failed(const QString& text);

private:
    void run(std::function<void()> work);
    void plan();
    void join(const control::JoinPlan& plan);
    void remove(const std::string& cluster);
    void askAbout(const control::ClusterSpec& abandoned);

    std::vector<control::JoinRequest> m_requests;
    bool m_agreed = false;
    QString m_title, m_body, m_yes, m_other;
    std::optional<control::JoinPlan> m_plan;          // that the person is asked about
    std::optional<control::ClusterSpec> m_abandoned;  // or this
    std::thread m_thread;
};

}  // namespace raftarium::gui
