// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/startup/picture_run.h"

#include "gui/session/models/state_json.h"
#include "gui/session/models/text/say.h"

#include <QCoreApplication>
#include <QTimer>

#include <cstdio>

namespace raftarium::gui {

int complain(const base::Error& error) {
    std::fprintf(stderr, "raftarium: %s\n", qPrintable(say(error)));
    return 2;
}

PictureRun::PictureRun(const Options& options, WindowContent& content, const MainWindow& window)
    : m_options(options), m_content(content), m_window(window) {
    connect(&m_exporter, &Exporter::saved, this, [this] { finish(0); });
    connect(&m_exporter, &Exporter::failed, this, [this](const QString& text) {
        fail({base::Errc::ioError, text.toStdString()});
    });
}

void PictureRun::begin() {
    if (m_content.session()->offline()->state() == OfflineSource::Loading)
        return QTimer::singleShot(kLoadPollMs, this, &PictureRun::begin);
    const bool still = m_options.seek >= 0 || m_content.session()->phase() == Session::Offline;
    const double seconds = m_options.atSeconds >= 0 ? m_options.atSeconds : still ? 1 : 10;
    QTimer::singleShot(static_cast<int>(seconds * 1000), this, &PictureRun::take);
}

void PictureRun::take() {
    if (m_content.session()->phase() == Session::Offline && m_window.isLoading())
        return QTimer::singleShot(kLoadPollMs, this, &PictureRun::take);
    if (!m_options.film.isEmpty()) {
        auto* scene = m_window.window()->property("scenery").value<QQuickItem*>();
        m_window.window()->setProperty("bare", true);
        m_exporter.setProperty("session", QVariant::fromValue(m_content.session()));
        m_exporter.film(scene, m_options.film, m_options.filmSeconds, m_options.filmSpeed, 1);
        return;
    }
    m_content.session()->player()->setExportSpeed(0);
    const base::Status saved = m_window.save(m_options.screenshot);
    finish(saved.ok() ? 0 : complain(saved.error()));
}

void PictureRun::fail(const base::Error& error) { finish(complain(error)); }

void PictureRun::finish(int code) {
    m_done = true;
    std::printf("%s\n", stateJson(*m_content.session(), m_window.shown()).constData());
    std::fflush(stdout);
    QCoreApplication::exit(code);
}

}  // namespace raftarium::gui
