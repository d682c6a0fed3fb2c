// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/opening/etcd_choice.h"

#include "cluster/control/etcd_program.h"
#include "gui/session/models/on_pool.h"
#include "gui/session/models/text/say.h"
#include "gui/session/models/text/typed_path.h"

namespace raftarium::gui {

EtcdChoice::EtcdChoice(QObject* parent) : QObject(parent) {
    constexpr int kTypingPauseMs = 300;
    m_typingPause.setSingleShot(true);
    m_typingPause.setInterval(kTypingPauseMs);
    connect(&m_typingPause, &QTimer::timeout, this, &EtcdChoice::check);
}

void EtcdChoice::setTyped(const QString& typed) {
    if (typed == m_typed) return;
    m_typed = typed;
    m_version.clear();
    m_error.clear();
    ++m_checks;
    // A half-typed path may name some other program, which must not be run until the user confirms it.
    m_checking = typed.trimmed().isEmpty() || typed.section(u'/', -1).contains(u"etcd", Qt::CaseInsensitive);
    if (m_checking)
        m_typingPause.start();
    else
        m_typingPause.stop();
    emit changed();
}

std::string EtcdChoice::program() const {
    return (m_typed.contains(u'/') ? pathOfTyped(m_typed) : m_typed.trimmed()).toStdString();
}

QString EtcdChoice::whyNotReady() const {
    if (!m_version.isEmpty()) return {};
    if (m_checking) return tr("Checking the etcd program…");
    return m_error.isEmpty() ? tr("Press Enter in the etcd program field to check the program.")
                             : tr("Choose a working etcd program.");
}

void EtcdChoice::check() {
    m_typingPause.stop();
    m_checking = true;
    emit changed();
    onPool(
        this, [program = program()] { return control::etcdVersion(program); },
        [this, number = ++m_checks](const base::Result<std::string>& version) {
            if (number != m_checks) return;
            m_checking = false;
            m_version = version ? QString::fromStdString(*version) : QString();
            m_error = version ? QString() : say(version.error());
            emit changed();
        });
}

}  // namespace raftarium::gui
